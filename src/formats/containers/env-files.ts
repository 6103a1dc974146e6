/** The contents, by the file name that the Compose file uses. */
export type EnvFiles = ReadonlyMap<string, string>;

/** `.env`, and names such as `zk.env` or `.env.prod`. */
export function findEnvFileNames(text: string): string[] {
  const named = text.match(/(?<![\w./-])(?:\.\/)?(?:[\w-][\w.-]*\/)*[\w.-]*\.env(?:\.[\w-]+)?(?![\w/])/g) ?? [];
  return [...new Set([".env", ...named.map(stripDotSlash)])];
}

export function stripDotSlash(name: string): string {
  return name.replace(/^\.\//, "");
}

/** `NAME=value`, `NAME: value` or only `NAME`. A quoted value may span several lines. */
const entry =
  /^[ \t]*(?:export +)?([\w.-]+)[ \t]*(?:[=:][ \t]*(?:"((?:[^"\\]|\\[\s\S])*)"|'((?:[^'\\]|\\[\s\S])*)'|(.*))|$)/gm;

const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", $: "$$" };

/** Compose Specification, "Env_file format". The file can use the `outer` variables. */
export function parseEnvFile(text: string, outer: ReadonlyMap<string, string> = new Map()): Map<string, string> {
  const own = new Map<string, string>();
  const known = new Map(outer);
  for (const [, name = "", doubleQuoted, singleQuoted, unquoted] of text.replace(/^\ufeff/, "").matchAll(entry)) {
    const template =
      doubleQuoted?.replace(/\\([nrt"\\$])/g, (_, char: string) => escapes[char] ?? char) ??
      unquoted?.replace(/\s#.*/, "").trim() ??
      `\${${name}}`;
    const value = singleQuoted?.replaceAll("\\'", "'") ?? interpolate(template, known);
    own.set(name, value);
    known.set(name, value);
  }
  return own;
}

/** Compose Specification, "Interpolation". */

/** `$$`, `$NAME`, `${NAME}` and `${NAME:-default}`. The default may itself be `${OTHER}`. */
const expression = /\$(?:(\$)|([A-Za-z_]\w*)|\{(\w+)(?:(:?)([-+?])((?:[^{}]|\{[^{}]*\})*))?\})/g;

/** Lines such as `B=$A$A` could double the size again and again. */
const maxLength = 100_000;

/** An unknown variable without a default stays `${NAME}`, because the shell that runs Compose may set it. */
export function interpolate(text: string, known: ReadonlyMap<string, string>): string {
  let length = text.length;
  // A whole value of `${NAME:-}` is unknown rather than empty: the user probably sets NAME in the shell.
  const required = text.replace(/^(\$\{\w+):?-\}$/, "$1}");
  return required.replace(expression, (_, dollar, bare, braced, colon, operator, argument = "") => {
    if (dollar) return "$";
    const name: string = bare ?? braced;
    const value = known.get(name);
    const isSet = value !== undefined && (value !== "" || !colon);
    if (operator === "-" && !isSet) return interpolate(argument, known);
    length += value?.length ?? 0;
    if (value === undefined || length > maxLength) return `\${${name}}`;
    return operator === "+" && isSet ? interpolate(argument, known) : value;
  });
}
