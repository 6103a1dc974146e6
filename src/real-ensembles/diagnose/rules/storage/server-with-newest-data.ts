import { hexZxid } from "../../../../core/zxid.ts";
import { lacksWritesOf, mayLackWritesOf } from "../../../data-directories/data-files/compare-data.ts";
import { hasUnreadRecords, lacksLogs } from "../../../data-directories/data-files/startup.ts";
import {
  adviseOnDisks,
  citeFile,
  listDirectories,
  listMyidsWithoutData,
  type OwnedDirectory,
} from "../../analysis/data-directories.ts";
import { hasOtherWrites } from "../../analysis/only-copies.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const newestDataRule: Rule<"newest-data"> = {
  kind: "newest-data",
  summary:
    "The input has the data directories of several servers, and this finding says which directory has the newest " +
    "data. Directories in which writes are missing do not count.",
  severities: ["warning", "note"],
  needs: ["data files"],
  basis: "observed",
  concernsNextStart: true,
  check: findNewestData,
};

function findNewestData(facts: Facts): FindingOf<"newest-data">[] {
  const directories = listDirectories(facts);
  const sids = directories.flatMap((directory) => directory.sids);
  const withoutData = listMyidsWithoutData(facts).map(({ file }) => file);
  // Directories with the same id are copies, or belong to different ensembles.
  if (directories.length + withoutData.length < 2 || new Set(sids).size < sids.length) return [];
  const sound = directories.flatMap(({ startup, ...directory }) =>
    startup.kind === "votes" && startup.holes.length === 0 ? [{ ...directory, startup }] : [],
  );
  const zxid = sound.reduce((highest, { startup }) => (startup.zxid > highest ? startup.zxid : highest), 0n);
  const alwaysLoses = adviseOnDisks(facts)?.alwaysLoses;
  // Snapshots alone do not show which server wrote last.
  const hasOnlySnapshots = sound.length > 1 && sound.every(({ startup }) => lacksLogs(startup));
  if (zxid === 0n || (hasOnlySnapshots && !alwaysLoses)) return [];
  const highest = sound.filter(({ startup }) => startup.zxid === zxid);
  const whole = highest.filter((one) => !highest.some((other) => lacksWritesOf(one.startup, other.startup)));
  const newest = whole.length > 0 ? whole : highest;
  const diverged = sound.filter((other) => newest.some((one) => mayLackWritesOf(one.startup, other.startup)));
  const unloaded = directories.filter(({ startup }) => startup.kind === "refuses");
  const unrelated = unloaded.filter((other) => newest.some((one) => hasOtherWrites(one, other)));
  const isComplete = (path: string) =>
    sound.some((one) => one.path === path && !lacksLogs(one.startup) && !hasUnreadRecords(one.startup));
  const evidence = newest.map(({ startup, path }) => citeFile(startup.lastFile ?? path, facts));
  const newestSids = newest.every((one) => one.sids.length > 0) ? newest.flatMap((one) => one.sids) : [];
  return [
    findingFromFiles(alwaysLoses ? "warning" : "note", newestSids, evidence, {
      kind: "newest-data",
      zxid: hexZxid(zxid),
      directories: newest.map(({ path }) => path),
      incomplete: directories.map(({ path }) => path).filter((path) => !isComplete(path)),
      diverged: [...diverged, ...unrelated].map(({ path }) => path),
      withoutData: withoutData.map((file) => file.replace(/[/\\]?myid$/, "") || "."),
      inputs: listExplainInputs(directories, withoutData),
    }),
  ];
}

/** Given a folder that has logs too, `explain` would read those. So the data and the configurations are then named. */
function listExplainInputs(directories: readonly OwnedDirectory[], myidFiles: readonly string[]): readonly string[] {
  const { diskArguments, configFiles = [] } = directories[0] ?? {};
  return diskArguments ?? [...directories.flatMap(({ folders }) => folders), ...myidFiles, ...configFiles];
}
