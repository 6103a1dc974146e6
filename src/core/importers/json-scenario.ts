import { type Path, pathToLocation } from "../errors/field-path.ts";
import { InputError, type LocatedError } from "../errors/input-error.ts";
import { quote } from "../errors/quote-value.ts";
import { JsonSyntaxError, type ParsedJson, readJson } from "../formats/json.ts";
import type { Description } from "../scenario/model/description.ts";
import { inexactZxidErrorCode } from "../scenario/schema/cluster-schema.ts";
import { positionAt } from "../text/line-and-column.ts";
import { maxZxid } from "../zxid.ts";

const zxidFields: readonly unknown[] = ["zxid", "zxids", "log", "history", "snapshot", "committed"];

/** `{ servers: 5 }`, with unquoted keys, is left to the YAML parser unless the file name ends in `.json`. */
export function isJson(text: string, file: string): boolean {
  const begin = text.slice(0, 10_000).replace(/(?:\/\/[^\n]*|\/\*[\s\S]*?\*\/)\s*/g, "");
  if (/^\s*(?:(?:\[\s*)?\{\s*["}]|\[\s*[[\]])/.test(begin)) return true;
  return /^\s*(?:\[\s*)?\{/.test(text) && /\.json$/i.test(file);
}

export function readJsonScenario(text: string, file: string): Description {
  const json = parseJson(text, file);
  const at = (offset: number, path: Path) => ({ file, ...positionAt(text, offset), ...pathToLocation(path) });
  const repeated = json.repeated.map(({ path, key, offset }): LocatedError => {
    return { ...at(offset, path), fault: ["givenTwice", quote(key)] };
  });
  // This parser keeps numbers above 2^53 exact, but most JSON readers round them.
  const rounded = json.bigints
    .filter(({ path, value }) => zxidFields.includes(fieldOf(path)) && value >= 0n && value <= maxZxid)
    .map(({ path, value, offset }) => ({ ...at(offset, path), fault: inexactZxidErrorCode(value) }));
  return {
    data: json.data,
    faults: [...repeated, ...rounded],
    place: (path, key) => at(json.offset(path, key), path),
  };
}

function fieldOf(path: Path): string | number | undefined {
  return path.findLast((part) => typeof part === "string");
}

function parseJson(text: string, file: string): ParsedJson {
  try {
    return readJson(text);
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    throw new InputError([{ file, ...positionAt(text, error.offset), fault: error.fault }]);
  }
}
