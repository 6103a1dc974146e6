/** Files with variables beside a docker-compose file: `.env`, which fills it in, and what `env_file` names. */
import { fieldsOf } from "../parsers/plain-data.ts";
import { expandVariables } from "../parsers/shell.ts";
import { splitLines } from "../text/lines.ts";

/** File contents, by the name that the Compose file uses. */
export type EnvFiles = ReadonlyMap<string, string>;

/** Returns `.env` and the names of env files that a Compose file mentions. */
export function findEnvFileNames(text: string): string[] {
  const named = text.match(/(?<![\w./-])(?:\.\/)?(?:[\w-][\w.-]*\/)*[\w.-]*\.env(?:\.[\w-]+)?(?![\w/])/g) ?? [];
  return [...new Set([".env", ...named.map(stripDotSlash)])];
}

function stripDotSlash(name: string): string {
  return name.replace(/^\.\//, "");
}

function parseEnvFile(text = ""): Map<string, string> {
  const pairs = splitLines(text).flatMap((line): [string, string][] => {
    const [, name, value = ""] = /^\s*(?:export +)?(\w+)=(.*?)\s*$/.exec(line) ?? [];
    return name === undefined ? [] : [[name, value.replace(/^(["'])(.*)\1$/, "$2")]];
  });
  return new Map(pairs);
}

/** Replaces `${NAME}` and `$NAME` with the values in `.env`. Line numbers do not change. */
export function substituteEnvVariables(text: string, files: EnvFiles): string {
  const known = parseEnvFile(files.get(".env"));
  return known.size === 0 ? text : expandVariables(text, known, "compose");
}

/** Adds the variables of `env_file` to a service; its own take precedence. Changes nothing if one of the files is missing. */
export function mergeEnvFiles(service: Record<string, unknown>, files: EnvFiles): Record<string, unknown> {
  const { env_file: named, environment, ...others } = service;
  if (named === undefined) return service;
  const names = (Array.isArray(named) ? named : [named]).map((one) =>
    stripDotSlash(String(fieldsOf(one)["path"] ?? one)),
  );
  if (!names.every((name) => files.has(name))) return service;
  const set = Object.fromEntries(names.flatMap((name) => [...parseEnvFile(files.get(name))]));
  if (!Array.isArray(environment)) return { ...others, environment: { ...set, ...fieldsOf(environment) } };
  const own = new Set(environment.map((one) => String(one).replace(/=.*$/s, "")));
  const more = Object.entries(set).flatMap(([name, value]) => (own.has(name) ? [] : [`${name}=${value}`]));
  return { ...others, environment: [...environment, ...more] };
}
