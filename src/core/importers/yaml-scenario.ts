import { findClosestWord } from "../errors/did-you-mean.ts";
import { pathToLocation } from "../errors/field-path.ts";
import { InputError, type LocatedError, orRefusal } from "../errors/input-error.ts";
import { isMapping, mappingsIn } from "../formats/object-type-guards.ts";
import { readYaml } from "../formats/yaml.ts";
import { findPunctuationTypo } from "../formats/yaml-errors.ts";
import { blankLongList } from "../formats/yaml-long-list.ts";
import { type Description, fieldsOf } from "../scenario/model/description.ts";
import { maxReportedErrors, maxSteps } from "../scenario/model/limits.ts";
import { isHexHeading } from "../text/hex-heading.ts";
import { positionAt } from "../text/line-and-column.ts";
import { stepKinds } from "../trace/parse-step.ts";
import { chineseFieldNames } from "./aliases/chinese-fields.ts";
import { looksLikeServer } from "./aliases/server-shorthand.ts";
import { canonicalize } from "./aliases/shorthand.ts";
import { isSentence } from "./prose/is-sentence.ts";
import { readProseOnly } from "./prose/prose-only.ts";

import { mentionsField } from "./unsupported-input.ts";

/** These help to recognise broken YAML, and typos such as `servers:5`. */
const knownFields: ReadonlySet<string> = new Set([
  ...chineseFieldNames,
  ...stepKinds.filter((kind) => kind !== "command"),
  "stop",
  ...`title source protocol servers epoch leader committed commitLogCount release until steps network timing expect sid zxid
  sids zxids epochs observers failed crashed
  electionEpoch acceptedEpoch role group weight log snapshot
  for at n reach latency loss seed slow from to between ms tickTime initLimit syncLimit`.split(/\s+/),
]);

/** YAML takes such a sentence for `key: value`. */
function isSentenceWithColon(data: unknown, text: string): boolean {
  const isField = (name: string) =>
    knownFields.has(name) ||
    isHexHeading(name) ||
    (!/\s/.test(name) && findClosestWord(name, [...knownFields]) !== undefined);
  if (!isMapping(data) || Object.keys(data).some(isField)) return false;
  // As under `nodes:` or `cluster:`, next to a `description`.
  const hasNestedFields = Object.values(data).some((value) =>
    mappingsIn([value].flat()).some(
      (nested) => "servers" in nested || [nested, ...Object.values(nested)].some(looksLikeServer),
    ),
  );
  return !hasNestedFields && isSentence(text);
}

/** Input that turns out to be plain sentences goes to the sentence parser. */
export async function readYamlScenario(text: string, file: string): Promise<Description> {
  const { description, errors, isBroken } = await parseYamlScenario(text, file);
  if (isBroken && !mentionsField(text, knownFields)) return readProseOnly(text, file);
  if (errors.length > 0) {
    const listed = errors.slice(0, maxReportedErrors);
    const faults: LocatedError[] = listed.map(({ offset, fault }) => ({ file, ...positionAt(text, offset), fault }));
    if (errors.length > listed.length) faults.push({ fault: ["moreProblems", String(errors.length - listed.length)] });
    throw new InputError(faults);
  }
  const { data } = description;
  if (typeof data === "string" || isSentenceWithColon(data, text)) return readProseOnly(text, file);
  return readLabelledSentences(description, text, file) ?? description;
}

/** A short label, as in `注: 共5个节点` or `Q: …`, looks like a mistyped field. It is one if no servers are described. */
function readLabelledSentences(yaml: Description, text: string, file: string): Description | undefined {
  const hasOnlyTexts = isMapping(yaml.data) && Object.values(yaml.data).every((value) => typeof value === "string");
  if (!hasOnlyTexts || Object.keys(fieldsOf(canonicalize(yaml))).some((name) => knownFields.has(name)))
    return undefined;
  const prose = orRefusal(() => readProseOnly(text, file));
  if (!(prose instanceof InputError)) return prose;
  if (prose.faults.some(({ fault }) => fault[0] === "noDescription" || fault[0] === "sizeMissing")) return undefined;
  throw prose;
}

/** The description has no data if there are `errors`. */
export async function parseYamlScenario(text: string, file: string) {
  const longList = blankLongList(text, "steps", maxSteps);
  const parsed = longList?.text ?? text;
  const typo = findPunctuationTypo(parsed, knownFields);
  const broken = { data: undefined, errors: typo ? [typo] : [], isBroken: true, offset: () => 0 };
  const { data, errors, isBroken, offset } = typo ? broken : await readYaml(parsed);
  const description: Description = {
    // Too many `steps` were removed before parsing. A dummy list of that length makes validation report them.
    data: longList && isMapping(data) ? { ...data, steps: new Array(longList.count).fill(null) } : data,
    faults: [],
    place: (path, key) => ({ file, ...positionAt(text, offset(path, key)), ...pathToLocation(path) }),
  };
  return { description, errors, isBroken };
}
