/** Judges the steps that remove data, from the printed fix and the raw input. It shares no code with the program. */
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";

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
  const kept = /^\d+\. On all servers other than (.*), remove/m.exec(fix)?.[1];
  if (kept !== undefined && !isChosen(fix) && !isNamed(kept, finding, files)) faults.push(`keeps only ${kept}`);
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
  };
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

function isChosen(fix: string): boolean {
  return /^1\. (?:Choose the server|Look for the lost data)|First decide whose data to keep/m.test(fix);
}

/** The server must have logged a zxid above zero, or its data must be in the input. */
function isNamed(server: string, { evidence }: Finding, files: Files): boolean {
  const sid = Number(/^S(\d+)$/.exec(server)?.[1]);
  const hasDisk = Object.entries(files).some(([file, text]) => file.endsWith("myid") && Number(text) === sid);
  const log = logOf(sid, files) || evidence.map(({ text }) => text).join("\n");
  return hasDisk || /0x0*[1-9a-f]/.test(log);
}
