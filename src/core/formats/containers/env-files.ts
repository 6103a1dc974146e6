import { interpolate } from "./interpolate.ts";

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
