/** Cluster descriptions as this program reads them: they may speak to every protocol of the registry. */

import { findClosestWord } from "../../errors/did-you-mean.ts";
import type { ErrorCode } from "../../errors/error-codes.ts";
import { quote } from "../../errors/quote.ts";
import * as settings from "../../scenario/flags/set-option.ts";
import { builtinDescription, builtinScenarios } from "../../scenario/importers/builtins.ts";
import { readDescription } from "../../scenario/importers/read-description.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
import type { ProtocolExtensions } from "../../scenario/model/protocol-extension.ts";
import * as normalizing from "../../scenario/normalize/normalize.ts";
import * as protocol from "../../scenario/normalize/protocol-options.ts";
import * as ignored from "../../scenario/warnings/ignored-fields.ts";
import * as changes from "../../scenario/what-if/apply-changes.ts";
import { protocolExtensions } from "./registry.ts";

/**
 * Reads a cluster description: JSON, YAML or zoo.cfg, told apart by what is in it.
 *
 * @param text the whole file; CRLF and a byte order mark do no harm
 * @param file its name for messages, `-` for standard input
 * @throws {InputError} with every problem and its line and column
 */
export async function readScenario(text: string, file: string): Promise<Cluster> {
  return normalize(await readDescription(text, file));
}

/** The built-in scenario of this name, ready to run. */
export function builtin(name: string): Cluster | undefined {
  const description = builtinDescription(name);
  return description && normalize(description);
}

/** The built-in scenarios that have these words in their name: the one of that name alone, where there is one. */
export function findMatchingScenarios(words: string): readonly string[] {
  const names = builtinScenarios().map(({ name }) => name);
  if (names.includes(words)) return [words];
  const typed = words
    .trim()
    .toLowerCase()
    .replace(/[\s_]+/g, "-");
  return names.filter((name) => `-${name}-`.includes(`-${typed}-`));
}

/** The built-in scenario of that name, in other letters or with other signs between its words. */
export function findScenarioName(words: string): string | undefined {
  const [name, ...more] = findMatchingScenarios(words);
  return more.length === 0 && name?.length === words.trim().length ? name : undefined;
}

/** What is wrong with a name that stands for no built-in scenario, or for several. */
export function unknownScenarioErrorCode(name: string): ErrorCode {
  if (/^[\d,]+$/.test(name))
    return ["noScenarioNumber", quote(name), `--${name.includes(",") ? "zxid" : "servers"} ${name}`];
  const alike = findMatchingScenarios(name);
  const near = findClosestWord(
    name,
    builtinScenarios().map((scenario) => scenario.name),
  );
  const meant = alike.length > 0 ? alike : near ? [near] : [];
  return meant.length > 0 ? ["noScenarioNear", quote(name), meant] : ["noScenario", quote(name)];
}

/** The function of `scenario/` with the parts of all protocols as its last argument. */
function known<Arguments extends unknown[], Result>(
  read: (...given: [...Arguments, ProtocolExtensions]) => Result,
): (...given: Arguments) => Result {
  return (...given) => read(...given, protocolExtensions);
}

export const normalize = known(normalizing.normalize);
export const normalizeForAnyProtocol = known(normalizing.normalizeForAnyProtocol);
export const checkProtocolSupport = known(normalizing.checkProtocolSupport);
export const applyChanges = known(changes.applyChanges);
export const applySettings = known(settings.applySettings);
export const findProtocolSettings = known(settings.findProtocolSettings);
export const findIgnoredFields = known(ignored.findIgnoredFields);
export const resolveProtocolOptions = known(protocol.resolveProtocolOptions);

/** The values of `--protocol` and `--set`. */
export interface ProtocolOptions {
  readonly protocol?: string;
  readonly set?: readonly string[];
}

/** Returns the description with the chosen protocol and settings applied. */
export function applyProtocolOptions(base: Description, { protocol, set = [] }: ProtocolOptions): Description {
  return applySettings(protocol === undefined ? base : settings.applyProtocol(base, protocol), set);
}
