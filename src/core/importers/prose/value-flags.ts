/** Turns the zxids or epochs that sentences give into the value of `--zxid` or `--epoch`. */
import type { ScenarioFlags } from "../../scenario/flags/parse-flags.ts";
import { unknownZxid } from "../../scenario/model/defaults.ts";
import { type Description, serversIn } from "../../scenario/model/description.ts";
import type { Fact } from "./sentence/parser-state.ts";

export type ValueFact = Extract<Fact, { readonly says: "zxid" | "epoch" }>;

/** From a list or table in the same input. Unparsed, in the order of its servers. */
export interface ListedValues {
  readonly zxids: readonly unknown[];
  readonly epochs: readonly unknown[];
}

interface ValueFlag {
  /** One number per server, or one for all. Absent if the facts add nothing. */
  readonly text?: string;
  readonly unused: readonly Fact[];
}

/** @param facts only about zxids, or only about epochs */
export function toValueFlag(facts: readonly ValueFact[], sids: readonly number[], listed?: ListedValues): ValueFlag {
  const [first] = facts;
  if (!first) return { unused: [] };
  const { values, unused } = collectValues(facts, sids);
  const all = sids.map((sid) => values.get(sid));
  const relation = listed ? compareWithList(first.says, all, listed) : "adds";
  if (relation === "contradicts") return { unused: [...unused, first] };
  if (relation === "repeats" || values.size === 0) return { unused };
  if (first.says === "epoch" && all.includes(undefined)) return { unused: [...unused, ...facts] };
  const isShared = facts.length === 1 && first.values.length === 1 && values.size === sids.length;
  return { text: isShared ? String(all[0]) : all.map((value) => value ?? "-").join(","), unused };
}

export const isUnknownZxid = (zxid: unknown) => zxid === undefined || zxid === unknownZxid;

/** Puts `-` back in `--zxid`, for the servers whose zxid the text does not give. */
export function hideAssumedZxids(
  flags: ScenarioFlags,
  list: Description,
  isAssumed: (zxid: unknown) => boolean,
): ScenarioFlags {
  const bySid = serversIn(list.data).toSorted((a, b) => Number(a.sid) - Number(b.sid));
  if (flags.zxid === undefined || !bySid.some(({ zxid }) => isAssumed(zxid))) return flags;
  const values = flags.zxid.split(",");
  const shown = bySid.map(({ zxid }, index) => (isAssumed(zxid) ? unknownZxid : (values[index] ?? flags.zxid)));
  return { ...flags, zxid: shown.join(",") };
}

/** Returns the values by sid. */
function collectValues(facts: readonly ValueFact[], sids: readonly number[]) {
  const values = new Map<number, number>();
  const unused: Fact[] = [];
  for (const [index, fact] of facts.entries()) {
    const of = fact.of.length > 0 ? fact.of : sids;
    const isOne = fact.values.length === 1;
    const valueAt = (at: number) => fact.values[isOne ? 0 : at];
    const isKnown = of.every((sid) => sids.includes(sid)) && (isOne || fact.values.length === of.length);
    // As in "All zxids are 8. S3 has zxid 9."
    const isSharedOrUnrelated = (other: ValueFact) =>
      other.of.length === 0 ? other.values.length === 1 : !other.of.some((sid) => of.includes(sid));
    const overridesSharedValue = fact.of.length > 0 && facts.slice(0, index).every(isSharedOrUnrelated);
    const isChanged = of.some((sid, at) => values.has(sid) && values.get(sid) !== valueAt(at));
    // JavaScript rounds numbers above 2^53, which can make different zxids equal.
    const isRounded = !fact.values.every(Number.isSafeInteger);
    if (!isKnown || isRounded || (isChanged && !overridesSharedValue)) unused.push(fact);
    else for (const [at, sid] of of.entries()) values.set(sid, valueAt(at) ?? 0);
  }
  return { values, unused };
}

/** A sentence may repeat a zxid from the list, but must not give a different one. */
function compareWithList(
  says: ValueFact["says"],
  values: readonly (number | undefined)[],
  { zxids, epochs }: ListedValues,
): "adds" | "repeats" | "contradicts" {
  const contradicts = values.some(
    (value, at) => value !== undefined && !isUnknownZxid(zxids[at]) && String(zxids[at]) !== String(value),
  );
  const hasEpochs = epochs.some((epoch) => epoch !== undefined);
  const isMissing = says === "epoch" ? !hasEpochs : !contradicts && zxids.some(isUnknownZxid);
  if (isMissing && !values.includes(undefined)) return "adds";
  return contradicts ? "contradicts" : "repeats";
}
