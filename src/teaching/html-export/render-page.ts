import { type Language, languages } from "../../core/messages/languages.ts";
import type { Animations } from "../../core/render/animation.ts";
import { darkStyle } from "../../core/render/picture/colours.ts";
import { escapeXml } from "../../core/render/picture/svg.ts";
import type { PageData } from "./page-data.ts";
import { pageMessagesOf } from "./translations.ts";

/**
 * Renders a self-contained page. If `more` has a scenario (`description` or `scenarios`), the simulator is included
 * too.
 */
export type PageRenderer = (
  animations: Animations,
  language: Language,
  more?: Pick<PageData, "description" | "scenarios" | "topics" | "why" | "elections" | "lessons" | "first">,
) => string;

export async function loadPageRenderer(): Promise<PageRenderer> {
  const [files, { crc32, gzipSync }] = await Promise.all([import("./html-page-assets.ts"), import("node:zlib")]);
  const pack = (text: string) => gzipSync(text).toString("base64");
  return (animations, language, more = {}) => {
    if (more.scenarios) return pageHtml({ ...files, pack }, animations, language, more);
    // A link names a single run by its checksum, so that the page of another run can tell that the link is not its own.
    const checksum = crc32(JSON.stringify(more.description ?? animations["en"]?.rows ?? []));
    return pageHtml({ ...files, pack }, animations, language, { ...more, first: `run-${checksum.toString(16)}` });
  };
}

/** Longer JSON data is compressed. */
const maxPlainDataLength = 60_000;

interface Files extends Readonly<Record<"player" | "engine" | "style", string>> {
  readonly pack: (text: string) => string;
}

function pageHtml(
  { player, engine, style, pack }: Files,
  ...[animations, language, more = {}]: Parameters<PageRenderer>
): string {
  const messages = Object.fromEntries(languages.map((code) => [code, pageMessagesOf(code)]));
  const data: PageData = { language, animations, messages, ...more };
  const text = JSON.stringify(data);
  const isLong = text.length > maxPlainDataLength;
  const canRun = more.description !== undefined || more.scenarios !== undefined;
  const title = more.scenarios ? pageMessagesOf(language).pageTitle : (animations[language]?.subject ?? "zk-elect");
  // Block all network access from the page, even if the trace contains malicious text.
  const policy = "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:";
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeXml(title)}</title>
<style>${style}${darkStyle()}</style>
</head>
<body>
<div id="page"><noscript>${escapeXml(animations[language]?.scenes.map(({ caption }) => caption).join(" ") ?? "")}</noscript></div>
<script type="application/json" id="data"${isLong ? " data-packed" : ""}>${isLong ? pack(text) : escapeScript(text)}</script>
${canRun ? `<script type="text/plain" id="engine" data-packed>${engine}</script>\n` : ""}<script>${browserCheck(language)}</script>
<script>${escapeScript(player)}</script>
</body>
</html>
`;
}

/**
 * The oldest supported browsers are the first with `Iterator`. An older one may fail to parse the player, so this check
 * is a script of its own. It removes the elements that the player needs.
 */
function browserCheck(language: Language): string {
  const sentence = JSON.stringify(pageMessagesOf(language).oldBrowser);
  return `if (typeof Iterator === "undefined") document.body.textContent = ${sentence};`;
}

/** Escapes a string so that it cannot close or break the `<script>` element that contains it. */
function escapeScript(text: string): string {
  return text.replace(/<(?=\/|!--|script)/gi, "\\u003c");
}
