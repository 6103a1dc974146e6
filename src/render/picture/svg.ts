type Value = string | number | undefined;

export function svgElement(name: string, attributes: Readonly<Record<string, Value>>, ...children: string[]): string {
  const written = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [` ${key}="${escapeXml(typeof value === "number" ? rounded(value) : value)}"`],
  );
  const start = `<${name}${written.join("")}`;
  return children.length === 0 ? `${start}/>` : `${start}>${children.join("")}</${name}>`;
}

/** Control characters become spaces, because most of them are not valid XML. */
export function escapeXml(text: string): string {
  return text
    .replace(/[\p{Cc}\p{Cs}\u200e\u200f\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu, " ")
    .replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

function rounded(value: number): string {
  return String(Math.round(value * 10) / 10);
}

/** The estimate is generous, because the viewer's font may be wide. */
export function emWidth(text: string, bold = false): number {
  let width = 0;
  for (const character of text) {
    if (
      /[\u1100-\u115f\u2e80-\u9fff\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]|\p{Extended_Pictographic}/u.test(character)
    )
      width += 1;
    else if (/[ ilI.,:;'|()!]/.test(character)) width += 0.36;
    else width += /[A-Z%@mwMW]/.test(character) ? 0.76 : 0.62;
  }
  return bold ? width * 1.08 : width;
}

/** Excess text and overlong words are truncated with "…". */
export function wrapToEmWidth(text: string, em: number, maxLines: number, bold = false): string[] {
  const found: string[] = [];
  // Chinese may break between any two characters, except before a punctuation mark.
  const words = text.match(/[\u2e80-\u9fff](?:[，。、：；）」！？]*)|[^\s\u2e80-\u9fff]+[、。]*\s*|\s+/gu) ?? [];
  let line = "";
  for (const word of words) {
    if (line !== "" && emWidth((line + word).trimEnd(), bold) > em) {
      found.push(line.trimEnd());
      line = "";
    }
    line += word;
  }
  if (line.trim() !== "") found.push(line.trimEnd());
  const shown = found.slice(0, maxLines);
  return shown
    .map((one, at) => (at === maxLines - 1 && found.length > maxLines ? `${one}…` : one))
    .map((one) => truncateToEmWidth(one, em, bold));
}

function truncateToEmWidth(text: string, em: number, bold: boolean): string {
  if (emWidth(text, bold) <= em * 1.1) return text;
  let short = text;
  while (short.length > 1 && emWidth(`${short}…`, bold) > em) short = short.slice(0, -1);
  return `${short}…`;
}
