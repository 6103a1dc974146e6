/** Logs and data directories for the tests of advice about data. */
import { epochOf, makeZxid } from "../../../../src/core/zxid.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { buildDataFiles } from "../../../../src/real-ensembles/lab/data-files.ts";
import { startEntry } from "./case-inputs.ts";
import { findUnjustifiedSteps } from "./check-data-steps.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "./log-builder.ts";
import type { Files } from "./test-rule.ts";

export const en = diagnoseMessagesOf("en");

const cannotLoad = (exception: string): LogEntry => [9, "Unable to load database on disk", exception];
export const badChecksum = cannotLoad("java.io.IOException: CRC check failed");
export const noRename = cannotLoad(
  "java.io.IOException: Could not rename temporary file /zk/version-2/currentEpoch.tmp",
);
export const noFiles = cannotLoad("java.io.FileNotFoundException: /zk/version-2/log.1 (Too many open files)");
export const badDigest: LogEntry = [9, "First digest mismatch on txn: 1,2,4294967301,4,1"];
export const missed: LogEntry = [9, "Got zxid 0x100000009 expected 0x100000005"];
export const standalone: LogEntry = [0, "Either no config or no quorum defined in config, running in standalone mode"];

/** The logs of S1, S2 and so on. A server without entries has no log. */
export function logs(...servers: readonly (readonly LogEntry[])[]): Files {
  return Object.fromEntries(
    servers.flatMap((entries, at) => (entries.length === 0 ? [] : [[`zk${at + 1}.log`, logOf(at + 1, ...entries)]])),
  );
}

/** The srvr output of S1, S2 and so on, at one zxid. The last server leads. */
export function counts(...nodes: readonly number[]): Files {
  const answer = (count: number, at: number) =>
    `Zookeeper version: 3.8.0\nZxid: 0x300000006\nMode: ${at === nodes.length - 1 ? "leader" : "follower"}\nNode count: ${count}\n`;
  return Object.fromEntries(nodes.map((count, at) => [`zk${at + 1}/srvr.txt`, answer(count, at)]));
}

export const writesOf = (epoch: number, count: number) =>
  Array.from({ length: count }, (_, at) => makeZxid(epoch, at + 1));

export type DiskFault = "none" | "epoch" | "checksum" | "no-snapshot" | "emptied";

/** A data directory with these writes. A wrong checksum is that of the first transaction. */
function buildDisk(sid: number, log: readonly bigint[], fault: DiskFault): Files {
  const myid = { [`zk${sid}/myid`]: String(sid) };
  if (fault === "emptied") return myid;
  const epoch = epochOf(log.at(-1) ?? 0n);
  const files = buildDataFiles({
    currentEpoch: fault === "epoch" ? 0 : epoch,
    acceptedEpoch: epoch,
    snapshot: 0n,
    log,
  });
  if (fault === "no-snapshot") files.delete("snapshot.0");
  if (fault === "checksum") files.get("log.100000001")?.fill(1, 20, 24);
  const named = [...files].map(([name, bytes]) => [
    `zk${sid}/version-2/${name}`,
    Buffer.from(bytes).toString("latin1"),
  ]);
  return { ...myid, ...Object.fromEntries(named) };
}

/** The data directories of S1, S2 and so on, with the writes of epoch 1 or any others. There are at least three voters. */
export function disks(
  ...servers: readonly (readonly [writes: number | readonly bigint[], fault?: DiskFault])[]
): Files {
  const all = servers.map(([writes, fault = "none"], at) =>
    buildDisk(at + 1, typeof writes === "number" ? writesOf(1, writes) : writes, fault),
  );
  return Object.assign({ "zoo.cfg": cfg(servers.length > 3 ? [1, 2, 3, 4, 5] : [1, 2, 3]) }, ...all);
}

/** What a server does when emptied servers elect the last server. */
export type Fate = "emptied" | "down" | "gets-snapshot" | "truncates";

/** The logs of S1, S2 and so on, which had these numbers of writes. */
export function lossLogs(...servers: readonly (readonly [writes: number, fate: Fate])[]): Files {
  const entries = servers.map(([writes, fate], at): LogEntry[] => {
    const elect = (seconds: number, zxid: bigint): LogEntry[] => [
      startEntry(seconds, at + 1),
      [seconds + 1, `New election. My id = ${at + 1}, proposed zxid=0x${zxid.toString(16)}`],
    ];
    const before = elect(0, makeZxid(1, writes));
    if (fate === "down") return before;
    if (fate === "emptied")
      return [...before, ...elect(10, 0n), [12, at + 1 === servers.length ? "LEADING" : "FOLLOWING"]];
    const sync =
      fate === "truncates" ? "Truncating log to get in sync with the leader" : "Getting a snapshot from leader";
    const vote = notificationEntry(22, servers.length, "LEADING");
    return [...before, ...elect(20, makeZxid(1, writes)), vote, [23, "FOLLOWING"], [24, `${sync} 0x200000000`]];
  });
  return { "zoo.cfg": cfg(servers.map((_, at) => at + 1)), ...logs(...entries) };
}

export function judge({ findings, situation }: Pick<Diagnosis, "findings" | "situation">, files: Files): string[] {
  return findings.flatMap((finding) =>
    findUnjustifiedSteps(describeFinding(finding, en, situation && { situation }).fix, finding, files),
  );
}

export const laterEpoch = [...writesOf(1, 5), ...writesOf(2, 1)];
export const emptied = [9, "emptied"] as const;
export const withConfig = (files: Files, ids = [1, 2, 3]) => ({ "zoo.cfg": cfg(ids), ...files });
