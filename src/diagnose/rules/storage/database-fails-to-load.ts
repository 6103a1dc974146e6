import { groupBy } from "../../../trace/lists.ts";
import { epochOf, hexZxid } from "../../../zxid.ts";
import { classifyExits } from "../../analysis/process-exits.ts";
import { findLoadFailures } from "../../analysis/storage-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import type { DataFile, EpochFile } from "../../evidence/data-dir.ts";
import { type Facts, findingFromFiles, findingsOf } from "../../facts/facts.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";
import type { DatabaseProblem } from "../../model/finding-types/startup-problems.ts";

export const databaseRule: Rule<"database"> = {
  kind: "database",
  summary: "A server cannot load its data, or its epoch files disagree.",
  severities: ["error", "warning"],
  needs: ["server logs", "data files"],
  basis: "observed",
  tags: ["process-down", "ensemble-wide"],
  recovery: ["restarted", "later-status", "closing-status"],
  check: (facts) => [
    ...findingsOf("database", findLoadFailures, facts),
    ...findingsOf("database", classifyExits, facts),
    ...checkDataDirectories(facts),
  ],
  isSameFault: (logged, inFile) =>
    logged.problem === inFile.problem ||
    !(unmergedProblems.has(logged.problem) || unmergedProblems.has(inFile.problem)),
  merge: mergeEmptyLogs,
};

/** An empty transaction log can be found twice: in the server's log and in a directory listing. */
function mergeEmptyLogs(
  finding: FindingOf<"database">,
  all: readonly FindingOf<"database">[],
  { dataFiles }: Facts,
): FindingOf<"database"> | undefined {
  const logged = all.filter(({ problem, first }) => problem === "cut-short" && first !== null);
  const listed = all.filter(({ empty, first }) => empty !== undefined && first === null);
  if (logged.length !== 1 || listed.length === 0 || dataFiles.length === 0) return finding;
  if (listed.includes(finding)) return undefined;
  if (!logged.includes(finding)) return finding;
  const evidence = [finding, ...listed].flatMap((one) => one.evidence).slice(0, 4);
  return { ...finding, evidence, empty: listed.flatMap((one) => one.empty ?? []) };
}

/** Other problems in a server's log and in its data files count as one fault, even if they differ. */
const unmergedProblems: ReadonlySet<DatabaseProblem> = new Set([
  "current-epoch",
  "accepted-epoch",
  "no-snapshot",
] as const);

interface DataProblem {
  readonly problem: DatabaseProblem;
  readonly reason: string;
  readonly evidence: readonly Evidence[];
  readonly empty?: readonly string[];
}

/** The highest epoch that fits in a signed 64-bit zxid. One more election would overflow it. */
const maxEpoch = 2 ** 31 - 1;

/** Follows QuorumPeer.loadDataBase and FileTxnSnapLog.restore. */
function checkDataDirectories({ epochs, dataFiles, myids }: Facts): FindingOf<"database">[] {
  return groupBy([...epochs, ...dataFiles], ({ evidence }) => folderOf(evidence.file)).flatMap(
    (group): FindingOf<"database">[] => {
      const epochFiles = group.filter((one): one is EpochFile => "epoch" in one);
      const files = group.filter((one): one is DataFile => "zxid" in one);
      const dataProblem = findDataProblem(epochFiles, files);
      if (!dataProblem) return [];
      const data = folderOf(folderOf(group[0].evidence.file));
      const owner = myids.find((myid) => folderOf(myid.file) === data)?.id;
      const { evidence, ...detail } = dataProblem;
      return [findingFromFiles("error", owner === undefined ? [] : [owner], evidence, { kind: "database", ...detail })];
    },
  );
}

function findDataProblem(epochs: readonly EpochFile[], files: readonly DataFile[]): DataProblem | undefined {
  const findEpochFile = (which: EpochFile["which"]) => epochs.find((one) => one.which === which);
  const [current, accepted] = [findEpochFile("currentEpoch"), findEpochFile("acceptedEpoch")];
  // QuorumPeer.readLongFromFile rejects an epoch file that does not contain a number.
  const unreadable = epochs.find(({ evidence }) => !/^[+-]?\d+$/.test(evidence.text));
  if (unreadable) return { problem: "epoch-file", reason: unreadable.evidence.text, evidence: [unreadable.evidence] };
  const large = epochs.filter(({ epoch }) => epoch >= maxEpoch);
  if (large[0]) {
    const reason = `${large[0].which} ${large[0].epoch}`;
    return { problem: "epoch-large", reason, evidence: large.map(({ evidence }) => evidence) };
  }
  // Valid data satisfies: epoch of the newest data file <= currentEpoch <= acceptedEpoch.
  if (current && accepted && current.epoch > accepted.epoch) {
    const reason = `currentEpoch ${current.epoch} > acceptedEpoch ${accepted.epoch}`;
    return { problem: "accepted-epoch", reason, evidence: [current.evidence, accepted.evidence] };
  }
  const [newest] = [...files].sort((a, b) => (a.zxid < b.zxid ? 1 : -1));
  if (!newest) return undefined;
  if (current && epochOf(newest.zxid) > current.epoch) {
    const reason = `currentEpoch ${current.epoch} < zxid ${hexZxid(newest.zxid)}`;
    return { problem: "current-epoch", reason, evidence: [current.evidence, newest.evidence] };
  }
  const inNewest = { reason: newest.evidence.file, evidence: [newest.evidence] };
  if (newest.isEmpty)
    return { problem: "cut-short", ...inNewest, ...(newest.which === "log" && { empty: [newest.name] }) };
  // The user may have passed only some files. With the epoch files there too, assume that the folder is complete.
  const isSnapshotMissing = epochs.length > 0 && files.every(({ which }) => which === "log");
  return isSnapshotMissing ? { problem: "no-snapshot", ...inNewest } : undefined;
}

function folderOf(file: string): string {
  return file.replace(/(?:^|[/\\])[^/\\]*$/, "");
}
