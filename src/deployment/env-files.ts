/** Files with variables beside a docker-compose file: `.env`, which fills it in, and what `env_file` names. */
import { fieldsOf } from "../parsers/plain-data.ts";

/** Texts by their names, as the docker-compose file has them. */
export type EnvFiles = ReadonlyMap<string, string>;

/** Names that may be of such files. */
export function findEnvFileNames(text: string): string[] {
  const named = text.match(/(?<![\w./-])(?:\.\/)?(?:[\w-][\w.-]*\/)*[\w.-]*\.env(?:\.[\w-]+)?(?![\w/])/g) ?? [];
  return [...new Set([".env", ...named.map(plain)])];
}

function plain(name: string): string {
  return name.replace(/^\.\//, "");
}

function variablesIn(text = ""): Map<string, string> {
  const pairs = text.split(/\r\n|\r|\n/).flatMap((line): [string, string][] => {
    const [, name, value = ""] = /^\s*(?:export +)?(\w+)=(.*?)\s*$/.exec(line) ?? [];
    return name === undefined ? [] : [[name, value.replace(/^(["'])(.*)\1$/, "$2")]];
  });
  return new Map(pairs);
}

/** With what `.env` sets in place of `${NAME}` and `$NAME`; each line stays where it is. */
export function substituteEnvVariables(text: string, files: EnvFiles): string {
  const known = variablesIn(files.get(".env"));
  if (known.size === 0) return text;
  return text.replace(
    /(?<!\$)\$(?:\{(\w+)(?::?[-?][^{}]*)?\}|(\w+))/g,
    (written, inner?: string, name?: string) => known.get(inner ?? name ?? "") ?? written,
  );
}

/** A service with the variables of its files among its own, which count for more; as it is where one of the files is not here. */
export function mergeEnvFiles(service: Record<string, unknown>, files: EnvFiles): Record<string, unknown> {
  const { env_file: named, environment, ...others } = service;
  if (named === undefined) return service;
  const names = (Array.isArray(named) ? named : [named]).map((one) => plain(String(fieldsOf(one)["path"] ?? one)));
  if (!names.every((name) => files.has(name))) return service;
  const set = Object.fromEntries(names.flatMap((name) => [...variablesIn(files.get(name))]));
  if (!Array.isArray(environment)) return { ...others, environment: { ...set, ...fieldsOf(environment) } };
  const own = new Set(environment.map((one) => String(one).replace(/=.*$/s, "")));
  const more = Object.entries(set).flatMap(([name, value]) => (own.has(name) ? [] : [`${name}=${value}`]));
  return { ...others, environment: [...environment, ...more] };
}
