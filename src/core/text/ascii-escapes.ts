/** Rewrites the program's own JSON and YAML in ASCII, without changing their values. */

const nonAscii = /[\u0080-\uffff]/g;

/** JSON has such characters only in strings. A character above U+FFFF becomes two escapes. */
export function toAsciiJson(json: string): string {
  return json.replace(nonAscii, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** The value of a line such as `title: text`, if it has no quotes, brackets or comment. */
const plainValue = /(?<=^ *[\w-]+: )[^"'[{\n][^#\n]*$/gm;

/** YAML reads escapes only between double quotes. */
export function toAsciiYaml(yaml: string): string {
  const quoted = yaml.replace(plainValue, (value) => (value.search(nonAscii) === -1 ? value : JSON.stringify(value)));
  return toAsciiJson(quoted);
}
