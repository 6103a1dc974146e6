import { blocksToText } from "./blocks-to-text.ts";
import { blocksToMarkdown } from "./markdown.ts";
import type { Block } from "./output-block-types.ts";
import type { Style } from "./style.ts";

/**
 * Renders blocks as Markdown, which ignores the style, or as terminal text. Some commands call the text format "table".
 */
export function renderBlocks(blocks: readonly Block[], format: string, style: Style): string {
  return format === "markdown" ? blocksToMarkdown(blocks) : blocksToText(blocks, style);
}
