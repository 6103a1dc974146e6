/** What a file shows and the log of its server says, too, as one finding. */

import { sortUnique } from "../../trace/cluster/sids.ts";
import type { Finding } from "../model/finding.ts";
import type { DatabaseProblem } from "../model/findings/startup.ts";

/** With the lines of both; where the log tells that it is over, the file may be wrong again. */
export function withFiles(findings: readonly Finding[]): Finding[] {
  const shown = findings.filter(({ first, severity }) => first === null && severity === "error");
  const joined = new Set<Finding>();
  const all = findings.map((one) => {
    if (one.first === null || one.past) return one;
    const same = shown.filter((other) => isOfOneServer(one, other) && isSame(one, other));
    if (same.length === 0) return one;
    for (const other of same) joined.add(other);
    const sids = sortUnique(new Set([one, ...same].flatMap((other) => other.sids)));
    const evidence = [...same.flatMap((other) => other.evidence).slice(0, 3), ...one.evidence].slice(0, 4);
    // A file may show more: which logs are empty, or where a wrong id comes from.
    const parts: readonly object[] = [...same, one, { sids, evidence }];
    return Object.assign({}, ...parts) as Finding;
  });
  return all.filter((one) => !joined.has(one));
}

function isOfOneServer(one: Finding, other: Finding): boolean {
  return one.sids.length === 0 || other.sids.length === 0 || one.sids.some((sid) => other.sids.includes(sid));
}

/** Files that are told by their epochs; all others are damaged, and a log may call that by another name. */
const ofEpochs: ReadonlySet<DatabaseProblem> = new Set(["current-epoch", "accepted-epoch", "no-snapshot"] as const);

function isSame(one: Finding, other: Finding): boolean {
  if (one.kind === "database" && other.kind === "database")
    return one.problem === other.problem || !(ofEpochs.has(one.problem) || ofEpochs.has(other.problem));
  if (one.kind === "myid-not-number" && other.kind === "myid-not-number")
    return withoutNumber(one.found) === withoutNumber(other.found);
  return one.kind === "myid-missing" && other.kind === "myid-missing";
}

/** Pods of one set have one name, but for their numbers. */
function withoutNumber(found: string): string {
  return found.trim().replace(/(?<=\D)\d+$/, "");
}

/** Lines of a configuration with which a server does not start. */
const ofLines: ReadonlySet<Finding["kind"]> = new Set([
  ...(["bad-server-line", "misread-value", "misread-key", "misplaced-line", "setting-missing", "id-twice"] as const),
  "members-differ",
]);
/** What a server says of them. */
const complaints: ReadonlySet<Finding["kind"]> = new Set([
  ...(["invalid-config", "aborted", "myid-missing", "not-in-list"] as const),
]);

/** Such lines with the one in which a server complains of them, where no other can be meant. */
export function withComplaints(findings: readonly Finding[], explained: readonly Finding[]): Finding[] {
  const wrong = findings.filter(({ kind, first }) => first === null && ofLines.has(kind));
  const said = explained.flatMap(({ kind, first }) => (first && complaints.has(kind) ? [first] : []));
  const [complaint] = said;
  if (wrong.length !== 1 || !complaint) return [...findings];
  return findings.map((one) =>
    one === wrong[0] ? { ...one, evidence: [...one.evidence.slice(0, 3), complaint] } : one,
  );
}
