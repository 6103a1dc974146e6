import type { Block } from "../../core/render/document.ts";
import { escapeMarkdown } from "../../core/render/markdown.ts";
import { renderBlocks } from "../../core/render/print.ts";
import type { Style } from "../../core/render/style.ts";
import { splitAtCommands, toPlainText } from "../paragraph.ts";
import type { LessonScreen, ScreenFigure } from "./build-screens.ts";

export interface ScreenFormat {
  /** "markdown", or else terminal text. */
  readonly format: string;
  readonly style: Style;
}

export function formatScreen(heading: string, screen: LessonScreen, output: ScreenFormat): string {
  const { paragraphs, figure } = screen;
  const { format, style } = output;
  const print = (block: Block) => renderBlocks([block], format, style);
  const parts = [
    print({ kind: "heading", text: heading }),
    ...paragraphs.map((paragraph) => formatParagraph(paragraph, output)),
    formatFigure(figure, output),
  ];
  return parts.join("\n");
}

function formatParagraph(paragraph: string, { format, style }: ScreenFormat): string {
  const parts = splitAtCommands(paragraph);
  if (format === "markdown") {
    const texts = parts.map(({ text, isCommand }) => (isCommand ? `\`${text}\`` : escapeMarkdown(text)));
    return `${texts.join("")}\n`;
  }
  const commands = parts.filter(({ isCommand }) => isCommand).map(({ text }) => text);
  return renderBlocks([{ kind: "line", text: toPlainText(paragraph), commands }], format, style);
}

function formatFigure(figure: ScreenFigure, { format, style }: ScreenFormat): string {
  switch (figure.kind) {
    case "run":
      return renderBlocks([figure.table], format, style);
    case "source": {
      const stops = figure.stops.map(({ line, text }): Block => ({ kind: "entry", label: String(line), text }));
      return renderBlocks([{ kind: "subheading", text: figure.caption }, ...stops], format, style);
    }
    case "excerpt":
      return renderBlocks([figure], format, style);
  }
}
