/** People type the numbers in `--partition 3/2` and `--observers 2` as sids, and also as counts. */

import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError } from "../../errors/input-error.ts";
import { type Description, fieldsOf, sidsIn } from "../model/description.ts";
import { NameResolver } from "../model/given-names.ts";
import type { ImportNotice, PartitionNumbers } from "../model/import-notice.ts";
import { spellOutSids } from "../model/server-names.ts";
import { inferServerCount } from "./apply-servers.ts";
import { type FlagValues, parseFlags, type ScenarioFlags, type StepFlag, toAsciiPunctuation } from "./parse-flags.ts";

/** Rewrites a partition that can only be sizes, and refuses one that may be sizes or sids. */
export function resolveCounts(
  written: Description | undefined,
  typed: ScenarioFlags,
): { flags: ScenarioFlags; notices: ImportNotice[] } {
  const values = parseFlags(typed, new NameResolver(written?.names));
  const sids = listSids(written, values).toSorted((a, b) => a - b);
  const partitions = new Map<string, PartitionNumbers>();
  const resolve = (step: StepFlag): StepFlag => {
    const numbers = step.flag === "partition" ? readLoneNumbers(step.text) : undefined;
    const sides = numbers && sids.length > 0 && readAsSizes(numbers, sids);
    if (!sides) return step;
    partitions.set(step.text, { typed: numbers.join("/"), reading: "sizes", sides });
    return { ...step, text: sides.join("/") };
  };
  const flags = { ...typed, steps: typed.steps?.map(resolve), laterSteps: typed.laterSteps?.map(resolve) };

  // The author of a list of servers knows them by their sids.
  const areListed = written ? Array.isArray(fieldsOf(written).servers) : (values.servers?.length ?? 0) > 1;
  const notices = areListed ? [] : findObserverCount(typed.observers ?? "", sids, values);
  const replacesSteps = typed.steps?.some(({ flag }) => flag !== "members");
  const inFile = replacesSteps ? [] : findSizesInFile(written?.partitionTexts, sids);
  const unclear = [...inFile, ...partitions.values()];
  if (unclear.length > 0) notices.push({ kind: "partition-numbers", partitions: unclear });
  return { flags, notices };
}

/** Returns the sides, or undefined if the numbers can only be sids. */
function readAsSizes(numbers: readonly number[], sids: readonly number[]): number[][] | undefined {
  const typed = numbers.join("/");
  const sides = splitBySizes(numbers, sids);
  const refuse = (fault: ErrorCode) => new InputError([{ path: "--partition", fault }]);
  if (!sides && hasRepeat(numbers)) throw refuse(["sizesDoNotAddUp", typed, sids.length]);
  const mayBeSids = !hasRepeat(numbers) && numbers.every((sid) => sids.includes(sid));
  if (sides && mayBeSids) throw refuse(["sizesOrSids", typed, sides.join("/"), spellOutSids(typed)]);
  return sides;
}

/** A stored file must keep its meaning, so its numbers stay sids even if they repeat. */
function findSizesInFile(texts: Description["partitionTexts"], sids: readonly number[]): PartitionNumbers[] {
  return [...new Set(texts)].flatMap((text) => {
    const numbers = readLoneNumbers(text);
    const sides = numbers && splitBySizes(numbers, sids);
    return sides ? { typed: numbers.join("/"), reading: "sids-in-file", sides } : [];
  });
}

function listSids(written: Description | undefined, values: FlagValues): number[] {
  if (written && !values.servers) return sidsIn(fieldsOf(written));
  const servers = values.servers ?? inferServerCount(values) ?? [];
  return servers.length === 1 ? sidsIn({ servers: servers[0] }) : servers;
}

/** Undefined if the sides are plainly servers, as in `1,2/3` and `S3/S2`. */
function readLoneNumbers(partition: string): number[] | undefined {
  const parts = toAsciiPunctuation(partition).split(/[/|]/);
  return parts.length > 1 && parts.every((part) => /^[1-9]\d*$/.test(part.trim())) ? parts.map(Number) : undefined;
}

function hasRepeat(numbers: readonly number[]): boolean {
  return new Set(numbers).size < numbers.length;
}

/** Undefined if the sizes do not add up. */
function splitBySizes(sizes: readonly number[], sids: readonly number[]): number[][] | undefined {
  if (sizes.reduce((sum, size) => sum + size) !== sids.length) return undefined;
  const unplaced = [...sids];
  return sizes.map((size) => unplaced.splice(0, size));
}

/** Fewer voters survive no failure. */
const minUsualVoters = 3;

function findObserverCount(
  text: string,
  sids: readonly number[],
  { zxid = [], epoch = [], leader }: FlagValues,
): ImportNotice[] {
  const count = Number(toAsciiPunctuation(text));
  if (!sids.includes(count)) return [];
  if (sids.length - count >= minUsualVoters) {
    const observers = sids.filter((sid) => sid !== leader).slice(-count);
    return [{ kind: "observer-count", count, asCount: `--observers ${observers}` }];
  }

  const isAboutHalfOrLess = sids.length >= minUsualVoters && count <= Math.ceil(sids.length / 2);
  const hasValuePerServer = zxid.length > 1 || epoch.length > 1;
  if (!isAboutHalfOrLess || hasValuePerServer) return [];
  // `--servers 3 --observers 2` would mean three voters, and two more servers.
  const added = Array.from({ length: count }, (_, index) => sids.length + index + 1);
  return [{ kind: "observer-count", count, asCount: `--servers ${sids.length + count} --observers ${added}` }];
}
