/** Judges the steps that remove data, from the printed fix and the raw input. It shares no code with the program. */
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { type RawDisk, readDisks } from "./raw-disks.ts";

type Files = Readonly<Record<string, string>>;

const damage = new RegExp(
  [
    "CRC (?:check failed|corruption)|magic (?:number|headers)|valid snapshots|ZipException|FAILED_TO_UNCOMPRESS",
    "(?:current|accepted) epoch|Found .* in \\S*Epoch|No snapshot found|EOFException|partial|Unreasonable length",
    "Invalid (?:type of op|Datatree)|Failed to (?:fetch acls|process transaction)|NegativeArraySize|missing acls",
    "[Tt]runcat|cached out of order|[Dd]igest|Got zxid \\S+ expected|without seeing txn|but (?:got no|next) proposal",
    "version-2.*(?:No such file|cannot find the path)",
  ].join("|"),
);

/** Returns a line for each way in which the input does not justify the steps of `fix`. */
export function findUnjustifiedSteps(fix: string, finding: Finding, files: Files): string[] {
  const faults: string[] = [];
  if (/^\d+\. On (?!all ).*, remove those version-2 folders/m.test(fix))
    faults.push(...judgeReplacement(finding, files));
  const kept = /^\d+\. Copy the files from the saved folders of (.*?) into/m.exec(fix)?.[1];
  if (kept !== undefined && !isChosen(fix)) {
    const source = Number(/^S(\d+)$/.exec(kept)?.[1]);
    const doubts = finding.kind === "database" ? judgeByDisks(source, files) : judgeByLogs(source, fix, finding, files);
    faults.push(...doubts.map((doubt) => `keeps only ${kept}, although ${doubt}`));
  }
  return faults.map((fault) => `${fault}: ${fix}`);
}

function judgeReplacement(finding: Finding, files: Files): string[] {
  const { sids, evidence } = finding;
  const quoted = [...new Set(evidence.map(({ file }) => file))];
  const logs = sids.length > 0 ? sids.map((sid) => logOf(sid, files)) : quoted.map((file) => files[file] ?? "");
  const isDamaged = quoted.some((file) => /version-2|Epoch$/.test(file) || damage.test(files[file] ?? ""));
  const odd = finding.kind === "znodes-differ" ? readCounts(files, finding.nodes) : undefined;
  const faults = {
    "replaces data that is not shown to be wrong": odd ? !odd.isOutvoted : !isDamaged,
    "replaces the leader's data": odd?.leads || logs.some((log) => lastStateOf(log) === "LEADING"),
    "replaces a standalone server's data": logs.some((log) => log.includes("in standalone mode")),
    "replaces data that the quorum needs": isNeeded(sids, files),
    "replaces the only copy of a write that a quorum may have had": hasOnlyCopy(sids, files),
  };
  return listFaults(faults);
}

function listFaults(faults: Readonly<Record<string, boolean>>): string[] {
  return Object.entries(faults).flatMap(([fault, applies]) => (applies ? [fault] : []));
}

function logOf(sid: number, files: Files): string {
  const isOwn = ([file, text]: readonly [string, string]) =>
    text.includes(`[myid:${sid}]`) || file.endsWith(`zookeeper-${sid}.log`);
  return Object.entries(files)
    .flatMap((entry) => (isOwn(entry) ? [entry[1]] : []))
    .join("\n");
}

function lastStateOf(log: string): string | undefined {
  const states = log.matchAll(/ - (LOOKING|FOLLOWING|LEADING)$|(Unable to load database)|(Exiting JVM)/gm);
  return [...states].at(-1)?.slice(1).find(Boolean);
}

function readCounts(files: Files, oddCount: number): { isOutvoted: boolean; leads: boolean } {
  const answers = [
    ...Object.values(files)
      .join("\n")
      .matchAll(/Mode: (\w+)\s+(?:Zxid: \w+\s+)?Node count: (\d+)/g),
  ];
  const counts = answers.map(([, , count]) => Number(count));
  const voters = Math.max(counts.length, listVoters(files).length);
  const isMajority = (count: number) => counts.filter((other) => other === count).length > voters / 2;
  return {
    isOutvoted: counts.some((count) => count !== oddCount && isMajority(count)),
    leads: answers.some(([, mode, count]) => mode === "leader" && Number(count) === oddCount),
  };
}

function listVoters(files: Files): number[] {
  const texts = Object.entries(files).flatMap(([file, text]) => (file.includes("version-2") ? [] : [text]));
  const lines = texts.flatMap((text) => [...text.matchAll(/^server\.(\d+)=(?!.*observer)/gm)]);
  return [...new Set(lines.map(([, sid]) => Number(sid)))];
}

function isNeeded(sids: readonly number[], files: Files): boolean {
  const voters = listVoters(files);
  const mayServe = (sid: number) => /^(?:FOLLOWING|LEADING|)$/.test(lastStateOf(logOf(sid, files)) ?? "");
  const others = voters.filter((sid) => !sids.includes(sid) && mayServe(sid));
  return voters.length > 0 && others.length <= voters.length / 2;
}

/** Whether the user chooses the source, or first checks that it has every write. */
function isChosen(fix: string): boolean {
  return /^1\. (?:Choose the server|Look for the lost data)|First decide whose|Check whether the newest sound/m.test(
    fix,
  );
}

function hasOnlyCopy(sids: readonly number[], files: Files): boolean {
  const disks = readDisks(files);
  const others = disks.filter(({ sid, isWhole }) => isWhole && !sids.includes(sid));
  const isDropped = (zxid: bigint) => !others.some(({ has }) => has(zxid)) && mayBeAcknowledged(zxid, disks, files);
  return disks.some(({ sid, shown }) => sids.includes(sid) && shown.some(isDropped));
}

/** A disk without any write may have been emptied. */
function mayBeAcknowledged(zxid: bigint, disks: readonly RawDisk[], files: Files): boolean {
  const holders = disks.filter(({ shown }) => shown.length === 0 || shown.includes(zxid));
  return holders.length > Math.max(listVoters(files).length, disks.length, 3) / 2;
}

/** The disks name the source only if all of them can be read, and none has a write that the source lacks. */
function judgeByDisks(source: number, files: Files): string[] {
  const disks = readDisks(files);
  const own = disks.find(({ sid }) => sid === source);
  if (!own) return ["its disk was not given"];
  return listFaults({
    "a voter's disk was not given": listVoters(files).some((voter) => !disks.some(({ sid }) => sid === voter)),
    "a disk cannot be read to its end": disks.some(({ isWhole }) => !isWhole),
    "another disk has a write that it lacks": disks.some(({ shown }) => !shown.every(own.has)),
  });
}

/** The logs name the source only if they show that it still has old data, and that no other server has more of it. */
function judgeByLogs(source: number, fix: string, { evidence }: Finding, files: Files): string[] {
  const lossTime = evidence.map(({ at }) => digitsOf(at ?? "")).reduce((a, b) => (a > b ? a : b), "");
  const logged = Object.values(files).flatMap((text) => [...text.matchAll(/My id = +(\d+)/g)]);
  const sids = new Set([...listVoters(files), ...logged.map(([, sid]) => Number(sid))]);
  const copies = [...sids].map((sid) => ({ sid, ...readCopy(logOf(sid, files), lossTime) }));
  const own = copies.find(({ sid }) => sid === source);
  if (!own || own.zxid === 0n || own.fate === "gone") return ["its log does not show that it has the data"];
  const others = copies.filter(({ sid, fate }) => sid !== source && fate !== "gone");
  const usesOlderFiles = fix.includes("Leave out every snapshot.* and log.* file");
  return listFaults({
    "a leader's snapshot has replaced its data": own.fate === "in-older-files" && !usesOlderFiles,
    "another server has logged a later zxid": others.some(({ zxid }) => zxid > own.zxid),
    // A running server does not log its zxid, so both may be further than their logs show.
    "another server has kept its data too": own.fate === "kept" && others.some(({ zxid }) => zxid > 0n),
  });
}

const digitsOf = (time: string) => time.replace(/\D/g, "").slice(0, 17);

/** The zxid that a server had at the time of the loss, and what has become of that data. */
function readCopy(log: string, lossTime: string): { zxid: bigint; fate: "kept" | "in-older-files" | "gone" } {
  let zxid: bigint | undefined;
  for (const line of log.split("\n")) {
    const own = /(?:proposed zxid=|highest zxid is |in sync with the leader )(0x[\da-f]+)/.exec(line)?.[1];
    if (zxid !== undefined && /^\d{4}-/.test(line) && digitsOf(line) >= lossTime) {
      if (line.includes("Getting a snapshot")) return { zxid, fate: "in-older-files" };
      if (line.includes("Truncating log") || (own && BigInt(own) < zxid)) return { zxid, fate: "gone" };
    } else if (own) zxid = BigInt(own);
  }
  return { zxid: zxid ?? 0n, fate: "kept" };
}
