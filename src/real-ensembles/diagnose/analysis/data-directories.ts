import { sidsOf } from "../../../core/lists.ts";
import { emptyStartup, type Startup } from "../../data-directories/data-files/startup.ts";
import type { Member, StoppedServers } from "../../data-directories/disk.ts";
import { adviseFirstQuorum, type QuorumAdvice } from "../../data-directories/quorums.ts";
import { sidFromName } from "../../logs/sid-from-name.ts";
import { isMyidFile, type MyidFile, type ReadDirectory } from "../evidence/data-dir.ts";
import type { Facts } from "../facts/facts.ts";
import type { Evidence, Finding } from "../model/finding.ts";

export interface OwnedDirectory extends ReadDirectory {
  /** Empty if the directory's myid file was not given. */
  readonly sids: readonly number[];
}

export function listDirectories({ dataFiles, myids }: Facts): OwnedDirectory[] {
  const directories = new Set(dataFiles.flatMap(({ directory }) => directory ?? []));
  return [...directories].map((directory) => {
    const sid = myids.find(({ file }) => file === directory.myidFile)?.id;
    return { ...directory, sids: sid === undefined ? [] : [sid] };
  });
}

/** Without a myid file, only the quoted files show which directory a finding is about. */
export function isDirectoryOf({ sids, evidence }: Finding, directory: OwnedDirectory): boolean {
  if (directory.sids.length > 0 && sids.length > 0) return directory.sids.some((sid) => sids.includes(sid));
  return evidence.some(({ file }) => directory.folders.includes(file.replace(/(?:^|[/\\])[^/\\]*$/, "") || "."));
}

/** The myid files next to which no data was read. */
export function listMyidsWithoutData(facts: Facts): MyidFile[] {
  const directories = listDirectories(facts);
  return facts.myids.filter(({ file }) => isMyidFile(file) && directories.every(({ myidFile }) => myidFile !== file));
}

export function hasDisksToCompare(facts: Facts): boolean {
  const { length } = listDirectories(facts);
  return length > 0 && length + listMyidsWithoutData(facts).length > 1;
}

/**
 * Asks what `explain` would say about the data directories. Undefined if none was read, or if it is unclear whose they
 * are.
 */
export function adviseOnDisks(facts: Facts): QuorumAdvice | undefined {
  const disks = listDisks(facts);
  if (!disks) return undefined;
  const unlisted = sidsOf(disks).filter((sid) => !facts.members.has(sid));
  const members = [...facts.members.all, ...unlisted.map((sid): Member => ({ sid, role: "participant" }))];
  return adviseFirstQuorum({ members, areMembersAssumed: unlisted.length > 0, disks, down: [] });
}

export function listEmptyServers(facts: Facts): number[] {
  const hasNoWrites = (startup: Startup) =>
    startup.kind === "abstains" || (startup.kind === "votes" && startup.zxid === 0n);
  return sidsOf((listDisks(facts) ?? []).filter(({ startup }) => hasNoWrites(startup)));
}

/** Undefined if no directory was read, or if it is unclear whose they are. */
export function listDisks(facts: Facts): StoppedServers["disks"] | undefined {
  const directories = listDirectories(facts);
  if (directories.length === 0) return undefined;
  const mayNotVote = facts.configs.some(({ settings }) => settings.get("db.autocreate")?.value === "false");
  const withoutData: Startup = mayNotVote ? { kind: "abstains" } : emptyStartup;
  const found = [
    ...directories.map(({ sids, path, startup }) => ({ sid: sids[0] ?? sidFromName(path, false), startup })),
    ...listMyidsWithoutData(facts).map(({ id }) => ({ sid: id, startup: withoutData })),
  ];
  const disks = found.flatMap(({ sid, startup }) => (sid === undefined ? [] : [{ sid, startup }]));
  // Directories with the same id are copies, or belong to different ensembles.
  return new Set(sidsOf(disks)).size === found.length ? disks : undefined;
}

/** Never quotes a snapshot or a transaction log, because they hold the users' data. */
export function citeFile(file: string, { epochs }: Facts): Evidence {
  const quoted = epochs.find(({ evidence }) => evidence.file === file)?.evidence;
  return quoted ?? { file, line: 1, at: null, ms: null, text: "" };
}
