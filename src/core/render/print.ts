import type { Block } from "./document.ts";
import { blocksToMarkdown } from "./markdown.ts";
import { buildSlide, slideToSvg } from "./picture/slide.ts";
import type { Style } from "./style.ts";
import { blocksToText } from "./terminal-text.ts";

export const pictureFormats = ["svg", "mermaid"] as const;
export type PictureFormat = (typeof pictureFormats)[number];

export function isPicture(format: string): format is PictureFormat {
  return (pictureFormats as readonly string[]).includes(format);
}

export interface PrintOptions {
  readonly format: "table" | "markdown" | "svg";
  /** The command that produces this output. SVG pictures show it at the bottom. */
  readonly command?: string | undefined;
  /** Receives the content before its layout, for a caller that draws the table itself. */
  readonly onBlocks?: (blocks: readonly Block[]) => void;
}

export function printElectionTable(blocks: readonly Block[], options: PrintOptions, style: Style): string {
  const { format, command, onBlocks } = options;
  onBlocks?.(blocks);
  if (format === "markdown") return blocksToMarkdown(blocks);
  const slide = format === "svg" ? buildSlide(blocks) : undefined;
  return slide ? slideToSvg(slide, command, style.messages.language) : blocksToText(blocks, style);
}

/**
 * Renders output as Markdown if `format` is "markdown", and otherwise as terminal text. Only terminal text uses
 * `style`.
 */
export function renderBlocks(blocks: readonly Block[], format: string, style: Style): string {
  return format === "markdown" ? blocksToMarkdown(blocks) : blocksToText(blocks, style);
}
