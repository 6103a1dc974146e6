import { protocolMessagesOf } from "../../locales/index.ts";
import { languages } from "../../locales/languages.ts";
import { type Film, filmOf } from "../../render/film/film.ts";
import { blocksToMarkdown } from "../../render/markdown.ts";
import { isPicture, printBoard } from "../../render/picture/picture.ts";
import { eventsToCsv } from "../../render/protocol/csv.ts";
import { protocolBlocks } from "../../render/protocol/tables.ts";
import { type Style, signsOf } from "../../render/style.ts";
import { blocksToText } from "../../render/text.ts";
import { toJson } from "../../trace/format/encode.ts";
import type { Header } from "../../trace/format/events.ts";
import {
  isHeader,
  isResult,
  type ProtocolEvent,
  type ProtocolResult,
  type ProtocolTrace,
} from "../../trace/format/protocol-events.ts";
import { type Segment, viewOf } from "../../trace/view/trace-view.ts";
import { checkStep } from "../api/check-step.ts";
import type { Loaded } from "../api/protocol-module.ts";
import type { TableOptions, Tables } from "../api/protocol-service.ts";

/** The board of a trace, or tables with every message. */
export function tablesOf(presenter: Loaded["presenter"], options: TableOptions, style: () => Style): Tables {
  let header: Header | undefined;
  const events: ProtocolEvent[] = [];
  return {
    add: (line) => {
      if (isHeader(line)) header = line;
      else if (!isResult(line)) events.push(line as ProtocolEvent);
      else if (header) return print({ header, events, result: line as ProtocolResult });
      return undefined;
    },
  };

  function print(trace: ProtocolTrace): string {
    const { format } = options;
    if (format === "csv")
      return eventsToCsv(
        trace.events.map((event) => toJson(event)),
        presenter.columns,
      );
    if (format === "film") return JSON.stringify(filmsOf(presenter, trace));
    const look = style();
    const { messages } = look;
    const { language } = messages;
    const signs = signsOf(look.ascii);
    const { full = false, step } = options;
    if (presenter.board && (isPicture(format) || !options.messages)) {
      checkStep(step, viewOf(trace));
      const board = presenter.board(trace, { language, signs, full, step, isSlide: isPicture(format) });
      return printBoard(board, { format, command: options.command }, look);
    }
    const tell = (segment: Segment<ProtocolEvent>) => presenter.section(segment, trace, language, signs);
    const words = protocolMessagesOf(language);
    const blocks = protocolBlocks(trace, tell, { messages, words, signs, office: presenter.leaderTitle(language) });
    return format === "markdown" ? blocksToMarkdown(blocks) : blocksToText(blocks, look);
  }
}

/** In every language. */
function filmsOf({ board }: Loaded["presenter"], trace: ProtocolTrace): Record<string, Film | undefined> {
  const options = { signs: signsOf(false), full: true, step: undefined };
  return Object.fromEntries(
    languages.map((language) => [language, filmOf(board?.(trace, { ...options, language }) ?? [])]),
  );
}
