/** Changes to the input of a case that must not change what is reported. */
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Finding, Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { rules } from "../../../../src/real-ensembles/diagnose/rules/index.ts";
import { identify } from "./fixed-yesterday.ts";
import { logOf } from "./log-builder.ts";

type Files = Readonly<Record<string, string>>;

export function summarize(finding: Finding): string {
  return `${finding.severity} ${identify(finding)} [${finding.sids.toSorted()}]`;
}

export function inReverseOrder(files: Files): Files {
  return Object.fromEntries(Object.entries(files).reverse());
}

/** These findings are hidden or changed by an error of any other server. */
const yieldsToOtherServers: readonly Kind[] = [
  // Fallbacks, for a report that has nothing better.
  "unknown-error",
  "followers-missing",
  "answer",
  "probed",
  // The other server may be the one that a quorum needs.
  "not-serving",
  "not-ready",
  "killed-by-hand",
  // The myid file may be that of the other server.
  "id-not-read",
  // The other server is the follower that the finding is about.
  "other-epoch",
];

/** Adds a server that cannot start. Returns undefined if each server has a log, or may have a part in `finding`. */
export function withUnrelatedFault(files: Files, finding: Finding, { looked }: Diagnosis) {
  if (yieldsToOtherServers.includes(finding.kind)) return undefined;
  // A probe can fail for lack of a quorum.
  if (finding.kind === "killed" && finding.by === "probe") return undefined;
  const taken = [...finding.sids, ...rules.involved(finding), ...looked.servers];
  const sid = [3, 2, 1].find((id) => !taken.includes(id) && !(`zk${id}.log` in files));
  if (sid === undefined || finding.sids.length === 0 || finding.kind === "myid-missing") return undefined;
  const reason = "Caused by: java.lang.IllegalArgumentException: myid file is missing";
  const log = logOf(sid, [0, "Invalid config, exiting abnormally", reason]);
  return { files: { ...files, [`zk${sid}.log`]: log }, added: `error myid-missing [${sid}]` };
}
