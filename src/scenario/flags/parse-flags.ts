/** Checks the syntax of the scenario flags and parses their values. */
import type { ErrorCode, MessagePart } from "../../errors/error-codes.ts";
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { maxServers } from "../model/limits.ts";
import { replaceNamesWithSids } from "../model/server-names.ts";
import { parseNumberWithUnit } from "../parse-values/quantities.ts";

/**
 * The names of the flags that add steps to a scenario. Their values are:
 * - `start`: the sids in start order, with `+` between servers that start together, as in `1+2,3`
 * - `partition`: the sides of the partition, as in `1,2,3/4,5`
 * - `write`: the number of transactions
 * - `heal`: no value
 * - all others: the affected sids, as in `3,5`
 */
export const stepFlags = ["start", "fail", "restart", "pause", "resume", "wipe", "partition", "heal", "write"] as const;

/** A flag that adds a scenario step, with its unparsed value. Example: `--fail 3,5`. */
export interface StepFlag {
  readonly flag: (typeof stepFlags)[number];
  readonly text: string;
}

/** The unparsed values of the command-line flags that describe a scenario. */
export interface ScenarioFlags {
  /** `--servers`: the number of servers (`5`), or their sids (`1,2,4`). */
  servers?: string | undefined;
  /**
   * The `--zxid` value: one zxid for all servers (`8`), or one per server (`0x100000008,1:8,8`). `-` stands for an
   * unknown zxid.
   */
  zxid?: string | undefined;
  /** `--epoch`: one epoch for all servers (`1`), or one per server (`1,1,2`). */
  epoch?: string | undefined;
  /** `--observers`: the sids of the non-voting servers, such as `4,5`. */
  observers?: string | undefined;
  /** `--leader`: the sid of the server that already leads when the scenario begins. */
  leader?: string | undefined;
  /** `--down`: the sids of the servers that are down from the start, such as `3,5`. */
  down?: string | undefined;
  /** The flags that add scenario steps, such as `--start` and `--fail`, in command-line order. */
  steps?: readonly StepFlag[] | undefined;
  seed?: string | undefined;
  /** `--latency`: the message latency in ms, either fixed (`1`) or a range (`1-20`). */
  latency?: string | undefined;
  /** `--loss`: the probability that a message is lost, such as `0.1`. */
  loss?: string | undefined;
}

/**
 * A parsed flag that adds scenario steps. `stepArguments` holds one argument per step.
 * For example, `--start 1+2,3` gives `[[1, 2], [3]]`.
 */
export interface StepValue {
  readonly flag: StepFlag["flag"];
  readonly stepArguments: readonly unknown[];
}

/** The parsed values of the flags that describe a scenario. Only their syntax has been checked so far. */
export interface FlagValues {
  /**
   * The value of `--servers`. A single number is a count: [3] means three servers. Several numbers are server ids: [1,
   * 2, 4].
   */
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

type FlagSyntax = { readonly pattern: RegExp; readonly expected: MessagePart };
type SingleFlag = Exclude<keyof ScenarioFlags, "steps">;

/** Pattern for one comma-separated item of `--zxid`. Numbers in brackets, such as `(1,8)`, count as one item. */
const zxidItem = String.raw`(?:[(<⟨][^()<>⟨⟩\s]+[)>⟩]|[^,\s()<>⟨⟩]+)`;

const sidListSyntax: FlagSyntax = { pattern: /^\d+([+,]\d+)*$/, expected: ["sids", "3,5"] };

const flagSyntax: Readonly<Record<SingleFlag | StepFlag["flag"], FlagSyntax>> = {
  servers: { pattern: /^\d+(,\d+)*$/, expected: ["countOrSids"] },
  zxid: { pattern: new RegExp(`^${zxidItem}(,${zxidItem})*$`, "u"), expected: ["zxidForAll"] },
  epoch: { pattern: /^\d+(,\d+)*$/, expected: ["epochForAll"] },
  observers: sidListSyntax,
  down: sidListSyntax,
  leader: { pattern: /^\d+$/, expected: ["anySid"] },
  start: { pattern: /^\d+([+,]\d+)*$/, expected: ["startOrder"] },
  ...{ fail: sidListSyntax, restart: sidListSyntax, pause: sidListSyntax, resume: sidListSyntax, wipe: sidListSyntax },
  partition: { pattern: /^\d+([+,]\d+)*(\/\d+([+,]\d+)*)*$/, expected: ["sides", "1,2,3/4,5"] },
  heal: { pattern: /^$/, expected: ["end"] },
  write: { pattern: /^\d+$/, expected: ["anyInteger"] },
  seed: { pattern: /^\d+$/, expected: ["anyInteger"] },
  latency: { pattern: /^\d+(-\d+)?$/, expected: ["latencyFlag"] },
  loss: { pattern: /^(\d+(\.\d*)?|\.\d+)(e-?\d+)?$/i, expected: ["probability"] },
};

/** The flags in which a server name such as `S3` or `zk3` is replaced with its sid. */
const sidFlags: readonly string[] = ["servers", "observers", "leader", "down", ...stepFlags];

/** Whether the flag takes a count here. A count is not a sid, so `S3` must not become 3. */
function takesCount(name: string, text: string): boolean {
  return name === "write" || (name === "servers" && /^\p{L}+-?(?!1$)\d+$/u.test(text));
}

/**
 * Parses the scenario flags.
 *
 * @throws {InputError} with one error for each malformed flag
 */
export function parseFlags(flags: ScenarioFlags): FlagValues {
  const faults: LocatedError[] = [];
  const parse = <Name extends SingleFlag>(
    name: Name,
    read: (text: string) => NonNullable<FlagValues[Name]>,
  ): Pick<FlagValues, Name> => {
    const written = flags[name];
    if (written === undefined) return {} as Pick<FlagValues, Name>;
    const text = checkSyntax(name, written);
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
    const plain = checkSyntax(flag, text);
    return plain === undefined ? [] : [{ flag, stepArguments: parseStepArguments(flag, plain) }];
  });
  if (faults.length > 0) throw new InputError(faults);
  return { ...values, ...(steps.length > 0 && { steps }) };

  /** Returns the flag's normalized value. If it is malformed, records an error and returns undefined. */
  function checkSyntax(name: keyof typeof flagSyntax, written: string): string | undefined {
    const text = normalizeFlagValue(name, written);
    const { pattern, expected } = flagSyntax[name];
    if (pattern.test(text)) return text;
    const fault: ErrorCode = ["expected", expected, ["written", quote(written)]];
    faults.push({ path: `--${name}`, fault });
    return undefined;
  }
}

/**
 * Parses the value of a flag such as `--start` into one item per scenario step: `1+2,3` gives `[[1, 2], [3]]`. Returns
 * undefined if the value is malformed.
 */
export function parseStepFlag(flag: StepFlag["flag"], written: string): unknown[] | undefined {
  const text = normalizeFlagValue(flag, written);
  return flagSyntax[flag].pattern.test(text) ? parseStepArguments(flag, text) : undefined;
}

/** Converts the full-width punctuation of Chinese keyboards to ASCII, and trims the result. */
export function toAsciiPunctuation(written: string): string {
  return written.normalize("NFKC").replaceAll("、", ",").trim();
}

/** Rewrites a flag's value in its standard form. For example, `[S3, S5]` becomes `3,5`. */
function normalizeFlagValue(name: string, written: string): string {
  const text = toAsciiPunctuation(written)
    // Remove the brackets of a YAML or JSON list, so that `[3, 5]` is accepted.
    .replace(/^\[(.*)\]$/, "$1")
    .trim()
    .replace(/\s*([,+/])\s*/g, "$1")
    .replace(/(?<=\d)\s*-\s*(?=\d)/g, "-");
  // Accept votes pasted from an article, such as `(1,8) (2,9)`, by inserting the missing commas.
  if (name === "zxid") {
    const apart = text.replace(/(?<=[)>⟩])\s*(?=[(<⟨])/g, ",");
    const whole = apart.replace(/[(<⟨][^()<>⟨⟩]*[)>⟩]/g, (numbers) => numbers.replace(/[\s,]+/g, ","));
    // Accept space-separated numbers: 8 8 7.
    return whole.replace(/(?<=[\da-f)>⟩-])\s+(?=[\d(<⟨-])/gi, ",");
  }
  if (name === "loss") return String(parseNumberWithUnit(name, text));
  if (name === "latency") {
    return text
      .split("-")
      .map((part) => parseNumberWithUnit(name, part))
      .join("-");
  }
  // Accept an epoch with the prefix "e", as in `e1`, because the program's own output uses that form.
  if (name === "epoch") return text.replace(/(?<!\w)e(?=\d)/gi, "").replace(/\s+/g, ",");
  if (!sidFlags.includes(name) || takesCount(name, text)) return text;
  const sids = replaceNamesWithSids(text)
    // Accept a network partition written as `S1 S2 | S3`, because zk-elect prints it that way.
    .replace(/\s*\|\s*/g, "/")
    .replace(/\s+/g, ",");
  // Expand ranges such as `1-3`, except for `--start`, where a range would leave the start order unclear.
  return name === "start" ? sids : expandRanges(sids);
}

/** Converts a list of server names or ranges, such as `S1-S3` or `A、B`, to comma-separated sids. */
export function normalizeSidList(written: string): string {
  return expandRanges(replaceNamesWithSids(toAsciiPunctuation(written)));
}

/** Expands sid ranges: `1-4` becomes `1,2,3,4`. */
function expandRanges(sids: string): string {
  return sids.replace(/(?<![\d-])(\d{1,16})-(\d{1,16})(?![\d-])/g, (range, first: string, last: string) => {
    const count = Number(last) - Number(first) + 1;
    if (!(count > 1 && count <= maxServers)) return range;
    return Array.from({ length: count }, (_, at) => Number(first) + at).join(",");
  });
}

function parseStepArguments(flag: StepFlag["flag"], text: string): unknown[] {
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

/**
 * Parses one value of `--zxid`. A decimal value becomes a number, or a bigint if it is large. Other notations, such as
 * `0x8` or `1:8`, stay strings and are parsed later.
 */
function zxid(text: string): number | bigint | string {
  if (!/^-?\d+$/.test(text)) return text.replace(/^(\d+)(?:-|\.(?!0+$))(\d+)$/, "$1:$2");
  const number = Number(text);
  return Number.isSafeInteger(number) ? number : BigInt(text);
}
