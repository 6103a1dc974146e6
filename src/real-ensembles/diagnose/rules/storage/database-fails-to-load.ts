import { groupBy } from "../../../../core/lists.ts";
import type { Refusal, RefusalReason } from "../../../data-directories/data-files/startup.ts";
import { citeFile, listDirectories } from "../../analysis/data-directories.ts";
import { classifyExits } from "../../analysis/process-exits.ts";
import { findLoadFailures } from "../../analysis/storage-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import type { DataFile, EpochFile } from "../../evidence/data-dir.ts";
import { type Facts, findingFromFiles, findingsOf, loggedReleases } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";
import type { DatabaseProblem } from "../../model/finding-types/storage.ts";
import { mayHaveDefect } from "../../model/releases.ts";

export const databaseRule: Rule<"database"> = {
  kind: "database",
  summary: "A server cannot load its data, or its epoch files (`currentEpoch` and `acceptedEpoch`) are inconsistent.",
  severities: ["error", "warning", "note"],
  needs: ["server logs", "data files"],
  basis: ({ assumesLayout }) => (assumesLayout ? "inferred" : "observed"),
  tags: ["process-down", "failed-start", "ensemble-wide"],
  endsBy: ["restart", "later-status", "closing-status"],
  check: (facts) => [
    ...findingsOf("database", findLoadFailures, facts),
    ...findingsOf("database", classifyExits, facts),
    ...[...findRefusals(facts), ...checkLooseFiles(facts)].filter((finding) => mayStopStart(finding, facts)),
  ],
  isSameFault: (logged, inFile) =>
    logged.problem === inFile.problem ||
    !(unmergedProblems.has(logged.problem) || unmergedProblems.has(inFile.problem)),
  merge: mergeEmptyLogs,
};

function mayStopStart({ isLastLog }: FindingOf<"database">, facts: Facts): boolean {
  return !isLastLog || mayHaveDefect(loggedReleases(facts), "refuses-empty-last-log");
}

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
  readonly isLastLog?: true;
  readonly assumesLayout?: true;
}

/** The highest epoch that fits in a signed 64-bit zxid. One more election would overflow it. */
const maxEpoch = 2 ** 31 - 1;

const problemOfRefusal: Record<RefusalReason, DatabaseProblem> = {
  "mixed-up": "mixed-up",
  snapshot: "snapshot",
  "no-snapshot": "no-snapshot",
  log: "log",
  "empty-log": "cut-short",
  "empty-last-log": "cut-short",
  "epoch-file": "epoch-file",
  "current-epoch": "current-epoch",
  "accepted-epoch": "accepted-epoch",
};

function findRefusals(facts: Facts): FindingOf<"database">[] {
  return listDirectories(facts).flatMap(({ startup, sids, folders }) => {
    const epochs = facts.epochs.filter(({ evidence }) => folders.includes(folderOf(evidence.file) || "."));
    const problem = startup.kind === "refuses" ? describeRefusal(startup, facts) : findLargeEpoch(epochs);
    if (!problem) return [];
    const finding = toFinding(sids, problem);
    // A server that serves has loaded its data, so the copy or the zoo.cfg differs from what it started with.
    return problem.assumesLayout && isServing(sids, facts) ? { ...finding, severity: "note" } : finding;
  });
}

function isServing(sids: readonly number[], facts: Facts): boolean {
  const { leader, following } = determineLeadership(facts);
  return sids.some((sid) => sid === leader || following.includes(sid));
}

function describeRefusal({ reason, file, values }: Refusal, facts: Facts): DataProblem {
  const problem = problemOfRefusal[reason];
  const evidence = citeFile(file, facts);
  const name = file.replace(/^.*\//s, "");
  return {
    problem,
    reason: values ?? (problem === "epoch-file" ? evidence.text : file),
    evidence: [evidence],
    ...(problem === "cut-short" && { empty: [name] }),
    ...(reason === "empty-last-log" && { isLastLog: true }),
    ...(problem === "mixed-up" && { assumesLayout: true }),
  };
}

function toFinding(sids: readonly number[], { evidence, ...detail }: DataProblem): FindingOf<"database"> {
  return findingFromFiles("error", sids, evidence, { kind: "database", ...detail });
}

/** Checks epoch files without their data, and the rows of a pasted listing. */
function checkLooseFiles(facts: Facts): FindingOf<"database">[] {
  const { epochs, dataFiles, myids } = facts;
  const read = new Set(listDirectories(facts).flatMap(({ folders }) => folders));
  return groupBy([...epochs, ...dataFiles], ({ evidence }) => folderOf(evidence.file)).flatMap((group) => {
    const folder = folderOf(group[0].evidence.file);
    if (read.has(folder || ".")) return [];
    const epochFiles = group.filter((one): one is EpochFile => "epoch" in one);
    const files = group.filter((one): one is DataFile => "zxid" in one);
    const problem = findEpochProblem(epochFiles) ?? findEmptyLog(files);
    const owner = myids.find((myid) => folderOf(myid.file) === folderOf(folder))?.id;
    return problem ? [toFinding(owner === undefined ? [] : [owner], problem)] : [];
  });
}

function findEpochProblem(epochs: readonly EpochFile[]): DataProblem | undefined {
  // QuorumPeer.readLongFromFile rejects an epoch file that does not contain a number.
  const unreadable = epochs.find(({ evidence }) => !/^[+-]?\d+$/.test(evidence.text));
  if (unreadable) return { problem: "epoch-file", reason: unreadable.evidence.text, evidence: [unreadable.evidence] };
  const large = findLargeEpoch(epochs);
  const current = epochs.find(({ which }) => which === "currentEpoch");
  const accepted = epochs.find(({ which }) => which === "acceptedEpoch");
  if (large || !current || !accepted || current.epoch <= accepted.epoch) return large;
  const reason = `currentEpoch ${current.epoch} > acceptedEpoch ${accepted.epoch}`;
  return { problem: "accepted-epoch", reason, evidence: [current.evidence, accepted.evidence] };
}

function findLargeEpoch(epochs: readonly EpochFile[]): DataProblem | undefined {
  const large = epochs.filter(({ epoch }) => epoch >= maxEpoch);
  const [first] = large;
  const evidence = large.map((file) => file.evidence);
  return first && { problem: "epoch-large", reason: `${first.which} ${first.epoch}`, evidence };
}

function findEmptyLog(files: readonly DataFile[]): DataProblem | undefined {
  const [newest] = files.filter(({ which }) => which === "log").sort((a, b) => (a.zxid < b.zxid ? 1 : -1));
  if (!newest?.isEmpty) return undefined;
  return {
    problem: "cut-short",
    reason: newest.evidence.file,
    evidence: [newest.evidence],
    empty: [newest.name],
    isLastLog: true,
  };
}

function folderOf(file: string): string {
  return file.replace(/(?:^|[/\\])[^/\\]*$/, "");
}
