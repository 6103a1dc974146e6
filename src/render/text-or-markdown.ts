import type { Block } from "./document.ts";
import { blocksToMarkdown } from "./markdown.ts";
import type { Style } from "./style.ts";
import { blocksToText } from "./terminal-text.ts";

/**
 * Renders output as Markdown if `format` is "markdown", and otherwise as terminal text. Only terminal text uses
 * `style`.
 */
export function renderBlocks(blocks: readonly Block[], format: string, style: Style): string {
  return format === "markdown" ? blocksToMarkdown(blocks) : blocksToText(blocks, style);
}
