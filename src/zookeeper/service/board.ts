import { boardWordsOf } from "../../locales/index.ts";
import { checkStep } from "../../protocols/api/check-step.ts";
import type { TableOptions, Tables } from "../../protocols/api/protocol-service.ts";
import { titleOf } from "../../render/headings.ts";
import { isPicture, printBoard } from "../../render/picture/picture.ts";
import { type Style, signsOf } from "../../render/style.ts";
import { boardBlocks } from "../views/board/index.ts";
import { viewed } from "./collect-view.ts";

/** The board of a trace. Of the notifications only what came of them is kept. */
export function boardOf(
  options: TableOptions,
  format: Exclude<TableOptions["format"], "csv" | "film">,
  style: () => Style,
): Tables {
  return viewed(
    (type) => type !== "send" && type !== "receive" && type !== "timeout",
    (view) => {
      checkStep(options.step, view);
      const look = style();
      const { language } = look.messages;
      const blocks = boardBlocks(view, {
        words: boardWordsOf(language),
        signs: signsOf(look.ascii),
        title: titleOf(view.trace.header, language),
        full: options.full === true,
        step: options.step,
        isSlide: isPicture(format),
      });
      return printBoard(blocks, { format, command: options.command }, look);
    },
  );
}
