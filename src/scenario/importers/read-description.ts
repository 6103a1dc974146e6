/** From the text of a file to what it describes. */

import { findClosestWord } from "../../errors/did-you-mean.ts";
import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import { maskFaultsBySource } from "../../errors/mask-errors.ts";
import { type Path, pathToLocation } from "../../errors/path.ts";
import { quote } from "../../errors/quote.ts";
import { htmlTablesToText } from "../../parsers/html-table.ts";
import { JsonSyntaxError, type ParsedJson, readJson } from "../../parsers/json.ts";
import { joinQuotedLines } from "../../parsers/quoted-cells.ts";
import { readYaml } from "../../parsers/yaml.ts";
import { findPunctuationTypo } from "../../parsers/yaml-errors.ts";
import { positionAt } from "../../text/lines.ts";
import { maxZxid } from "../../zxid.ts";
import type { Description } from "../model/description.ts";
import { isMapping } from "../schema/builders.ts";
import { inexactZxidErrorCode } from "../schema/zxid-errors.ts";
import { canonicalize } from "./aliases/canonicalize.ts";
import { chineseFieldNames } from "./aliases/chinese-fields.ts";
import { cleanText } from "./clean-text.ts";
import { readContainers } from "./config/containers.ts";
import { detectKraftConfig } from "./config/detect-kraft.ts";
import { looksLikeZooCfg, readZooCfg } from "./config/zoo-cfg.ts";
import { readServerList } from "./list/server-list.ts";
import { readVoteList } from "./list/vote-list.ts";
import { extractObjectLiteral } from "./object-literal.ts";
import { isSentence, readProseOnly } from "./prose/prose-only.ts";
import { readProseWithList } from "./prose/prose-with-list.ts";
import { rejectUnparsedProse } from "./prose/split-prose-from-list.ts";
import { readTable } from "./table/find-table.ts";
import { detectUnsupportedInput, mentionsField } from "./unsupported-input.ts";

/** The fields that hold zxids, or lists of them. */
const zxidFields: readonly unknown[] = ["zxid", "log", "snapshot", "committed"];

/** A colon right behind one of these was meant to end it. */
const knownFields: ReadonlySet<string> = new Set([
  ...chineseFieldNames,
  ...`title source protocol servers epoch leader committed commitLogCount release until steps network timing expect sid zxid
  electionEpoch acceptedEpoch role group weight log snapshot start fail restart pause resume wipe partition cut heal write
  wait for at n reach latency loss seed slow from to between ms tickTime initLimit syncLimit`.split(/\s+/),
]);

/** In UTF-16 units; two thousand servers written out at length take a twentieth. */
export const maxLength = 5_000_000;

/**
 * Reads a cluster description: JSON, YAML or zoo.cfg, told apart by what is in it. Only the text is checked, so that
 * flags can change what it says.
 *
 * @param text the whole file; CRLF and a byte order mark do no harm
 * @param file its name for messages, `-` for standard input
 * @throws {InputError} when the text is in none of the formats
 */
export async function readDescription(text: string, file: string): Promise<Description> {
  if (text.length > maxLength) refuseLong(text, file);
  try {
    const description = await parseDescription(text, file);
    return { ...description, faults: maskFaultsBySource(description.faults, text) };
  } catch (error) {
    throw error instanceof InputError ? new InputError(maskFaultsBySource(error.faults, text)) : error;
  }
}

async function parseDescription(text: string, file: string): Promise<Description> {
  const content = cleanText(text.replace(/^\ufeff/, ""));
  const page = htmlTablesToText(content);
  const onPage = page === undefined ? undefined : readTable(page, file);
  if (onPage) return onPage;
  refuseOthers(content, file);
  const containers = await readContainers(content, file);
  if (containers) return containers;
  const kraft = detectKraftConfig(content);
  if (kraft) throw new InputError([{ file, fault: kraft }]);
  if (isJson(content, file)) return canonicalize(fromJson(content, file));
  if (looksLikeZooCfg(content, file)) return readZooCfg(content, file);
  const readList = (list: string) => readVoteList(list, file) ?? tableIn(list, file) ?? readServerList(list, file);
  const exercise = readProseWithList(withWholeRows(content, file), file, readList);
  if (!exercise) return canonicalize(await fromYaml(extractObjectLiteral(content), file));
  // What stands around a block of Markdown may be said of its servers.
  const whole = text.replace(fences, (line) => " ".repeat(line.length));
  return whole === text
    ? exercise
    : (readProseWithList(withWholeRows(cleanText(whole), file), file, readList) ?? exercise);
}

const fences = /^[^\S\n]*(?:```|~~~).*/gm;

/** Returns a table with each row on one line, and any other text unchanged. */
function withWholeRows(text: string, file: string): string {
  const joined = joinQuotedLines(text);
  return joined !== text && readTable(joined, file) ? joined : text;
}

/** A table passes over what stands around it. */
function tableIn(text: string, file: string): Description | undefined {
  const table = readTable(text, file);
  if (table) rejectUnparsedProse(text, file, table.tableLines);
  return table;
}

/** What a text is that is too long for a description tells its beginning: expressions may fail on all of it. */
function refuseLong(text: string, file: string): never {
  const fault = detectUnsupportedInput(cleanText(text.slice(0, 10_000))) ?? (["tooLong", maxLength] as const);
  throw new InputError([{ file, fault }]);
}

/** Turns away what is no description in any format. */
function refuseOthers(text: string, file: string): void {
  const refuse = (...fault: ErrorCode): never => {
    throw new InputError([{ file, fault }]);
  };
  const other = detectUnsupportedInput(text);
  if (other) refuse(...other);
  const unreadable = text.indexOf("\ufffd");
  // A program, say: texts have no zeros, whatever their encoding.
  if (unreadable !== -1 && text.slice(0, 1000).includes("\0")) refuse("notText");
  if (unreadable !== -1) {
    throw new InputError([{ file, ...positionAt(text, unreadable), fault: ["notUtf8"] }]);
  }
}

/** `{ servers: 5 }` is YAML, unless the file says that it is JSON. */
function isJson(text: string, file: string): boolean {
  const begin = text.slice(0, 10_000).replace(/(?:\/\/[^\n]*|\/\*[\s\S]*?\*\/)\s*/g, "");
  return /^\s*(?:\{\s*["}]|\[\s*[{[\]])/.test(begin) || (/^\s*\{/.test(text) && /\.json$/i.test(file));
}

function fromJson(text: string, file: string): Description {
  const json = parseJson(text, file);
  const at = (offset: number, path: Path) => ({ file, ...positionAt(text, offset), ...pathToLocation(path) });
  const repeated = json.repeated.map(({ path, key, offset }): LocatedError => {
    return { ...at(offset, path), fault: ["givenTwice", quote(key)] };
  });
  // Exact here, but not in most programs that read JSON: the file would mean different things to different readers.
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

/** Whether a colon in a sentence has made a field of what stands before it. */
function isQuestion(data: unknown, text: string): boolean {
  const isField = (name: string) =>
    knownFields.has(name) || (!/\s/.test(name) && findClosestWord(name, [...knownFields]) !== undefined);
  return isMapping(data) && !Object.keys(data).some(isField) && isSentence(text);
}

async function fromYaml(text: string, file: string): Promise<Description> {
  const slip = findPunctuationTypo(text, knownFields);
  const broken = { data: undefined, errors: slip ? [slip] : [], isBroken: true, offset: () => 0 };
  const { data, errors, isBroken, offset } = slip ? broken : await readYaml(text);
  // What is wrong with its YAML matters only to who wrote a description.
  if (isBroken && !mentionsField(text, knownFields)) return readProseOnly(text, file);
  if (errors.length > 0) {
    throw new InputError(errors.map((error) => ({ file, ...positionAt(text, error.offset), fault: error.fault })));
  }
  // A sentence is a text of YAML.
  if (typeof data === "string" || isQuestion(data, text)) return readProseOnly(text, file);
  return {
    data,
    faults: [],
    place: (path, key) => ({ file, ...positionAt(text, offset(path, key)), ...pathToLocation(path) }),
  };
}
