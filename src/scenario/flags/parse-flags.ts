/** The flags of the command line as values: what each must look like, and what it says. */
import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import { quote } from "../../errors/quote.ts";
import { maxServers } from "../model/limits.ts";
import { replaceNamesWithSids } from "../model/server-names.ts";
import { parseNumberWithUnit } from "../values/units.ts";

/**
 * The flags that make steps. `start`: one after another, `+` for together: `1+2,3`. `partition`: the sides between which
 * nothing gets through: `1,2,3/4,5`. `write`: how many transactions. `heal` says nothing more. All others: who, together: `3,5`.
 */
export const stepFlags = ["start", "fail", "restart", "pause", "resume", "wipe", "partition", "heal", "write"] as const;

/** One of them, with its text. */
export interface StepFlag {
  readonly flag: (typeof stepFlags)[number];
  readonly text: string;
}

/** As they stand on the command line. */
export interface ScenarioFlags {
  /** A count, or sids: `5`, `1,2,4`. */
  servers?: string | undefined;
  /** One for all or one per server: `8`, `0x100000008,1:8,8`; `-` for a server of which it is not known. */
  zxid?: string | undefined;
  /** One for all or one per server: `1`, `1,1,2`. */
  epoch?: string | undefined;
  /** Who has no vote: `4,5`. */
  observers?: string | undefined;
  /** The sid of the leader before the first step. */
  leader?: string | undefined;
  /** Servers that are down from the start: `3,5`. */
  down?: string | undefined;
  /** In the order in which they were given. */
  steps?: readonly StepFlag[] | undefined;
  seed?: string | undefined;
  /** Milliseconds: `1`, `1-20`. */
  latency?: string | undefined;
  /** A probability: `0.1`. */
  loss?: string | undefined;
}

/** What a flag says that makes steps: what each of them is given. */
export interface StepValue {
  readonly flag: StepFlag["flag"];
  readonly given: readonly unknown[];
}

/** What they say. Whether a value is in its range is for the schema. */
export interface FlagValues {
  /** One number is a count. */
  servers?: number[];
  zxid?: (number | bigint | string)[];
  epoch?: number[];
  observers?: number[];
  leader?: number;
  down?: number[];
  steps?: StepValue[];
  seed?: number;
  latency?: number | number[];
  loss?: number;
}

type Form = { readonly pattern: RegExp; readonly expected: MessagePart };
type SingleFlag = Exclude<keyof ScenarioFlags, "steps">;

/** What stands in brackets is one: a vote, or an epoch and a counter. */
const zxidItem = String.raw`(?:[(<⟨][^()<>⟨⟩\s]+[)>⟩]|[^,\s()<>⟨⟩]+)`;

const together: Form = { pattern: /^\d+([+,]\d+)*$/, expected: ["sids", "3,5"] };

const forms: Readonly<Record<SingleFlag | StepFlag["flag"], Form>> = {
  servers: { pattern: /^\d+(,\d+)*$/, expected: ["countOrSids"] },
  zxid: { pattern: new RegExp(`^${zxidItem}(,${zxidItem})*$`, "u"), expected: ["zxidForAll"] },
  epoch: { pattern: /^\d+(,\d+)*$/, expected: ["epochForAll"] },
  observers: together,
  down: together,
  leader: { pattern: /^\d+$/, expected: ["anySid"] },
  start: { pattern: /^\d+([+,]\d+)*$/, expected: ["startOrder"] },
  ...{ fail: together, restart: together, pause: together, resume: together, wipe: together },
  partition: { pattern: /^\d+([+,]\d+)*(\/\d+([+,]\d+)*)*$/, expected: ["sides", "1,2,3/4,5"] },
  heal: { pattern: /^$/, expected: ["end"] },
  write: { pattern: /^\d+$/, expected: ["anyInteger"] },
  seed: { pattern: /^\d+$/, expected: ["anyInteger"] },
  latency: { pattern: /^\d+(-\d+)?$/, expected: ["latencyFlag"] },
  loss: { pattern: /^(\d+(\.\d*)?|\.\d+)(e-?\d+)?$/i, expected: ["probability"] },
};

/** Flags whose values are server ids, which may be written as servers are named: `S3`, `zk3`. */
const ofSids: readonly string[] = ["servers", "observers", "leader", "down", ...stepFlags];

/** @throws {InputError} naming each flag that is malformed, as `--zxid` */
export function parseFlags(flags: ScenarioFlags): FlagValues {
  const faults: LocatedError[] = [];
  const parse = <Name extends SingleFlag>(
    name: Name,
    read: (text: string) => NonNullable<FlagValues[Name]>,
  ): Pick<FlagValues, Name> => {
    const written = flags[name];
    if (written === undefined) return {} as Pick<FlagValues, Name>;
    const text = checked(name, written);
    return (text === undefined ? {} : { [name]: read(text) }) as Pick<FlagValues, Name>;
  };
  const values: FlagValues = {
    ...parse("servers", integers),
    ...parse("zxid", (text) => (text.match(new RegExp(zxidItem, "gu")) ?? []).map(zxid)),
    ...parse("epoch", integers),
    ...parse("observers", integers),
    ...parse("leader", Number),
    ...parse("down", integers),
    ...parse("seed", Number),
    ...parse("latency", (text) => (text.includes("-") ? integers(text) : Number(text))),
    ...parse("loss", Number),
  };
  const steps = (flags.steps ?? []).flatMap(({ flag, text }) => {
    const plain = checked(flag, text);
    return plain === undefined ? [] : [{ flag, given: givenTo(flag, plain) }];
  });
  if (faults.length > 0) throw new InputError(faults);
  return { ...values, ...(steps.length > 0 && { steps }) };

  /** The text without what does not matter; undefined, and a fault, where it has not the form. */
  function checked(name: keyof typeof forms, written: string): string | undefined {
    const text = plainText(name, written);
    const { pattern, expected } = forms[name];
    if (pattern.test(text)) return text;
    const fault: ErrorCode = ["expected", expected, ["written", quote(written)]];
    faults.push({ path: `--${name}`, fault });
    return undefined;
  }
}

/** What a flag makes steps of when it is given that text, an item for each; undefined where the text has not its form. */
export function parseStepFlag(flag: StepFlag["flag"], written: string): unknown[] | undefined {
  const text = plainText(flag, written);
  return forms[flag].pattern.test(text) ? givenTo(flag, text) : undefined;
}

/** With the full-width signs of Chinese keyboards as the plain ones they stand for. */
export function toAsciiPunctuation(written: string): string {
  return written.normalize("NFKC").replaceAll("、", ",").trim();
}

/** Without blanks between values. */
function plainText(name: string, written: string): string {
  const text = toAsciiPunctuation(written)
    // As a list of YAML or JSON.
    .replace(/^\[(.*)\]$/, "$1")
    .trim()
    .replace(/\s*([,+/])\s*/g, "$1")
    .replace(/(?<=\d)\s*-\s*(?=\d)/g, "-");
  // Between votes that are copied a comma may be missing.
  if (name === "zxid") {
    const apart = text.replace(/(?<=[)>⟩])\s*(?=[(<⟨])/g, ",");
    const whole = apart.replace(/[(<⟨][^()<>⟨⟩]*[)>⟩]/g, (numbers) => numbers.replace(/[\s,]+/g, ","));
    // Numbers that only blanks part: 8 8 7.
    return whole.replace(/(?<=[\da-f)>⟩-])\s+(?=[\d(<⟨-])/gi, ",");
  }
  if (name === "loss") return String(parseNumberWithUnit(name, text));
  if (name === "latency") {
    return text
      .split("-")
      .map((part) => parseNumberWithUnit(name, part))
      .join("-");
  }
  // As the output has an epoch: e1.
  if (name === "epoch") return text.replace(/(?<!\w)e(?=\d)/gi, "").replace(/\s+/g, ",");
  if (!ofSids.includes(name)) return text;
  const sids = replaceNamesWithSids(text)
    // As the output has the sides of a network: S1 S2 | S3.
    .replace(/\s*\|\s*/g, "/")
    .replace(/\s+/g, ",");
  // Together, or one after another: of those that start a range does not say.
  return name === "start" ? sids : withRanges(sids);
}

/** Sids as they are typed where nothing else can be: `S1-S3`, `A、B`. */
export function normalizeSidList(written: string): string {
  return withRanges(replaceNamesWithSids(toAsciiPunctuation(written)));
}

/** `1-4`, as the output sums up servers, written out. */
function withRanges(sids: string): string {
  return sids.replace(/(?<![\d-])(\d{1,16})-(\d{1,16})(?![\d-])/g, (range, first: string, last: string) => {
    const count = Number(last) - Number(first) + 1;
    if (!(count > 1 && count <= maxServers)) return range;
    return Array.from({ length: count }, (_, at) => Number(first) + at).join(",");
  });
}

function givenTo(flag: StepFlag["flag"], text: string): unknown[] {
  switch (flag) {
    case "start":
      return text.split(",").map(integers);
    case "partition":
      return [text.split("/").map(integers)];
    case "heal":
      return [true];
    case "write":
      return [Number(text)];
    default:
      return [integers(text)];
  }
}

function integers(text: string): number[] {
  return text.split(/[,+-]/).map(Number);
}

/** A decimal number of any length, or one of the forms that are text in a file too. */
function zxid(text: string): number | bigint | string {
  if (!/^-?\d+$/.test(text)) return text.replace(/^(\d+)(?:-|\.(?!0+$))(\d+)$/, "$1:$2");
  const number = Number(text);
  return Number.isSafeInteger(number) ? number : BigInt(text);
}
