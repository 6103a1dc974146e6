/** Reads a scenario that is written in YAML. */

import { findClosestWord } from "../../errors/did-you-mean.ts";
import { pathToLocation } from "../../errors/field-path.ts";
import { InputError } from "../../errors/input-error.ts";
import { blankLongList } from "../../parsers/long-yaml-list.ts";
import { isMapping } from "../../parsers/plain-data.ts";
import { readYaml } from "../../parsers/yaml.ts";
import { findPunctuationTypo } from "../../parsers/yaml-errors.ts";
import { positionAt } from "../../text/lines.ts";
import type { Description } from "../model/description.ts";
import { maxSteps } from "../model/limits.ts";
import { chineseFieldNames } from "./aliases/chinese-fields.ts";
import { isSentence } from "./prose/is-sentence.ts";
import { readProseOnly } from "./prose/scenario-from-sentences.ts";

import { mentionsField } from "./unsupported-input.ts";

/** Field names. A colon directly after one of them is meant as the separator of a mapping. */
const knownFields: ReadonlySet<string> = new Set([
  ...chineseFieldNames,
  ...`title source protocol servers epoch leader committed commitLogCount release until steps network timing expect sid zxid
  electionEpoch acceptedEpoch role group weight log snapshot start fail restart pause resume wipe partition cut heal write
  wait for at n reach latency loss seed slow from to between ms tickTime initLimit syncLimit`.split(/\s+/),
]);

/** Detects a sentence that YAML parsed as a mapping because it contains a colon. */
function isQuestion(data: unknown, text: string): boolean {
  const isField = (name: string) =>
    knownFields.has(name) || (!/\s/.test(name) && findClosestWord(name, [...knownFields]) !== undefined);
  return isMapping(data) && !Object.keys(data).some(isField) && isSentence(text);
}

/** Parses YAML into a description. Input that turns out to be plain sentences goes to the sentence parser. */
export async function readYamlScenario(text: string, file: string): Promise<Description> {
  const longList = blankLongList(text, "steps", maxSteps);
  const parsed = longList?.text ?? text;
  const typo = findPunctuationTypo(parsed, knownFields);
  const broken = { data: undefined, errors: typo ? [typo] : [], isBroken: true, offset: () => 0 };
  const { data, errors, isBroken, offset } = typo ? broken : await readYaml(parsed);
  // YAML syntax errors help only a user who meant to write YAML.
  if (isBroken && !mentionsField(text, knownFields)) return readProseOnly(text, file);
  if (errors.length > 0) {
    throw new InputError(errors.map((error) => ({ file, ...positionAt(text, error.offset), fault: error.fault })));
  }
  // YAML parses a sentence as a string.
  if (typeof data === "string" || isQuestion(data, text)) return readProseOnly(text, file);
  return {
    // Only the number of steps matters: they will be refused, or replaced by flags.
    data: longList && isMapping(data) ? { ...data, steps: new Array(longList.count).fill(null) } : data,
    faults: [],
    place: (path, key) => ({ file, ...positionAt(text, offset(path, key)), ...pathToLocation(path) }),
  };
}
