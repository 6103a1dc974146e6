/** The numbers in `--partition 3/2` and `--observers 2` are sids, but people also type them as counts. */

import { type Description, fieldsOf, sidsIn } from "../model/description.ts";
import { NameResolver } from "../model/given-names.ts";
import type { ImportNotice, PartitionNumbers } from "../model/import-notice.ts";
import { inferServerCount } from "./apply-servers.ts";
import { type FlagValues, parseFlags, type ScenarioFlags, type StepFlag, toAsciiPunctuation } from "./parse-flags.ts";

/** Rewrites the numbers that can only be counts as sids. Notices tell that, and name the numbers that could be either. */
export function resolveCounts(
  written: Description | undefined,
  typed: ScenarioFlags,
): { flags: ScenarioFlags; notices: ImportNotice[] } {
  const values = parseFlags(typed, new NameResolver(written?.names));
  const sids = listSids(written, values).toSorted((a, b) => a - b);
  const partitions = new Map<string, PartitionNumbers>();
  const resolve = (step: StepFlag): StepFlag => {
    const partition = step.flag === "partition" ? readPartition(step.text, sids) : undefined;
    if (partition) partitions.set(partition.typed, partition);
    return partition?.reading === "sizes" ? { ...step, text: partition.sides.join("/") } : step;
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

/** A stored file must keep its meaning, so its numbers stay sids even if they repeat. */
function findSizesInFile(texts: Description["partitionTexts"], sids: readonly number[]): PartitionNumbers[] {
  return [...new Set(texts)].flatMap((text) => {
    const partition = readPartition(text, sids);
    return partition && "sides" in partition ? { ...partition, reading: "sids-in-file" } : [];
  });
}

function listSids(written: Description | undefined, values: FlagValues): number[] {
  if (written && !values.servers) return sidsIn(fieldsOf(written));
  const servers = values.servers ?? inferServerCount(values) ?? [];
  return servers.length === 1 ? sidsIn({ servers: servers[0] }) : servers;
}

/** Undefined if the sides are plainly servers, as in `1,2/3` and `S3/S2`. */
function readPartition(text: string, sids: readonly number[]): PartitionNumbers | undefined {
  const parts = toAsciiPunctuation(text).split(/[/|]/);
  if (parts.length < 2 || !parts.every((part) => /^[1-9]\d*$/.test(part.trim()))) return undefined;
  const sizes = parts.map(Number);
  const typed = sizes.join("/");
  const hasRepeat = new Set(sizes).size < sizes.length;
  const addsUp = sizes.reduce((sum, size) => sum + size) === sids.length;
  if (!addsUp) return hasRepeat ? { typed, reading: "wrong-sum", serverCount: sids.length } : undefined;
  const unplaced = [...sids];
  return { typed, reading: hasRepeat ? "sizes" : "sids", sides: sizes.map((size) => unplaced.splice(0, size)) };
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
