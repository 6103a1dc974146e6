/** What follows from another finding, of processes that do not start or stay up, and of their configurations. */

import {
  hasNoVote,
  hasSecondMemberList,
  isBlockedByRefusedReconfig,
  isMyidProblemInSameLog,
  isOtherPortOfSameServers,
  isProbeRefused,
  isRecoverableErrorExplained,
  isReportedByServers,
  isSameServer,
  isServerLineMisread,
  isSharedId,
  unresolvedServers,
} from "./analysis/relations.ts";
import { blamesNobody, type Follows, type Kind, misread, type Of, type Others, touches } from "./follows.ts";
import type { Finding } from "./model/finding.ts";
import type { DiskProblem } from "./model/findings/replication.ts";
import { isKnownSid } from "./model/server-id.ts";
import { hasOtherCause } from "./rules/containers/sidecar.ts";
import { processDownKinds } from "./whom.ts";

const ofDisk: ReadonlySet<DiskProblem> = new Set(["read-only", "broken", "full"] as const);

// One is missing because of its line, or votes in some of the files only.
const ofTinyEnsemble = (_: Of<"tiny-ensemble" | "even-ensemble">, { others }: Others) =>
  others.some(
    (other) =>
      ["misread-key", "bad-server-line", "id-twice"].includes(other.kind) ||
      (other.kind === "members-differ" && other.how !== "address"),
  );

/** Whoever emptied /tmp took the myid file with the data: a log without an id is of the server that lost these. */
function isSweptWith(one: Of<"myid-missing">, other: Of<"disk-failed">): boolean {
  return one.swept === true && !one.sids.some(isKnownSid) && other.problem === "gone" && other.reason.includes("/tmp/");
}

export const ofStarts: Follows = {
  // The JVM says it, too, and not whose it is.
  "out-of-memory": (one, { others }) =>
    one.sids.length === 0 &&
    others.some((other) => other.kind === one.kind && other.sids.length > 0 && other.first?.file === one.first?.file),
  ended: (one, { errors, of }) => {
    // That a thread died says nothing where its exception is left out, and another line of that server says what is wrong.
    const saysMore = (other: Finding) =>
      !(other.kind === "ended" || blamesNobody.has(other.kind)) && isSameServer(one, other);
    if (one.thread && one.reason === null && errors.some(saysMore)) return true;
    return (
      /Too many open files/.test(`${one.reason} ${one.said}`) && touches(of(new Set<Kind>(["open-files"])), one.sids)
    );
  },
  // That it cannot write there is all that it finds at its next start (FileTxnSnapLog's constructor).
  "disk-failed": (one, { errors }) =>
    one.problem === "denied" &&
    /^Cannot write to |^Unable to create data directory/.test(one.reason) &&
    errors.some((other) => other.kind === one.kind && ofDisk.has(other.problem) && isSameServer(one, other)),
  mishap: (one, { others }) => isRecoverableErrorExplained(one, others),
  // It could not be written.
  "myid-missing": (one, { others }) =>
    others.some(
      (other) =>
        (other.kind === "disk-failed" && (isSameServer(one, other) || isSweptWith(one, other))) ||
        // It is sought where a dataDir that is read otherwise than it is meant has it.
        (other.kind === "misread-value" && other.keys.includes("dataDir")) ||
        (other.kind === "misread-key" && other.keys.includes("dataDir")),
    ),
  "not-in-list": (one, { others }) => others.some((other) => isServerLineMisread(one, other)),
  killed: (one, { errors, others }) => {
    // It is to join by a change of members, and ends when that is refused.
    if (one.by === "itself" && others.some((other) => isBlockedByRefusedReconfig(one.sids, other))) return true;
    // Who ended it says more than that it does not stay up.
    if (
      one.by === "itself" &&
      others.some(
        (other) =>
          other.kind === "killed" && other.by !== "itself" && one.sids.every((sid) => other.sids.includes(sid)),
      )
    )
      return true;
    // Its log says it, or the script that was to start it.
    if (one.by === "crashed" || one.by === "uncalled" || one.by === "emulated")
      return errors.some(({ kind }) => kind !== "killed" && kind !== "stand-alone" && processDownKinds.has(kind));
    // Probes fail, too, where a server does not serve for another reason; and what ends by itself says why.
    return (
      (one.by === "probe" || one.by === "itself" || one.by === "stopped") &&
      errors.some(({ kind }) => !(kind === "killed" || blamesNobody.has(kind)))
    );
  },
  sidecar: (_, { errors }) => hasOtherCause(errors),
  "client-log": (one, { others }) => isReportedByServers(one, others),
  "stand-alone": (one, { others }) =>
    others.some(
      (other) =>
        other.kind === "no-server-list" ||
        (other.kind === "ignored-variable" && !other.wanted.endsWith("_ID")) ||
        (other.kind === "id-twice" && other.alone) ||
        (other.kind === "cannot-bind" && other.loner !== undefined && isSameServer(one, other)),
    ),
  "stopped-outside": (_, { of, others }) => of(new Set<Kind>(["killed"])).length > 0 || others.some(isProbeRefused),
  "no-client-port": (_, { others }) =>
    others.some((other) => other.kind === "misread-key" && other.keys.includes("clientPort")),
  // Without its own variable every container has the same id.
  "duplicate-sid": (one, { others }) =>
    (one.how === "files" && others.some(({ kind }) => kind === "ignored-variable")) ||
    // Their lines have that id, too.
    (one.how !== "connection" && one.sids.every((sid) => others.some((other) => isSharedId(sid, other)))) ||
    // One of them is on the host of another server.
    others.some(
      (other) => other.kind === "ids-moved" && one.sids.every((sid) => other.hosts.some(({ id }) => id === sid)),
    ),
  "members-differ": (one, { others }) => {
    if (others.some((other) => hasSecondMemberList(one, other))) return true;
    // A line that is not understood is there.
    if (
      others.some(
        (other) => other.kind === "bad-server-line" && one.ids.every((id) => other.keys.includes(`server.${id}`)),
      )
    )
      return true;
    // Who was to be added is on its own list alone.
    if (others.some(({ kind }) => kind === "reconfig-refused") && one.ids.every((id) => hasNoVote(id, others)))
      return true;
    // Something else says which of the addresses is wrong.
    return (
      one.how === "address" &&
      others.some((other) =>
        one.ids.every((id) => (other.kind === "loopback" ? other.sids : unresolvedServers(other)).includes(id)),
      )
    );
  },
  "no-vote": (one, { of, others }) =>
    others.some(({ kind }) => kind === "reconfig-refused") ||
    touches(of(new Set<Kind>(["members-differ", "members-disagree"])), one.sids),
  "observer-counted": (one, { of }) => touches(of(new Set<Kind>(["members-differ"])), one.sids),
  // Where all else is the same, too, it is the host that is wrong, unless there is but one.
  "shared-folder": (_, { others }) =>
    others.some(
      (other) =>
        (other.kind === "port-collision" && other.host !== "localhost") ||
        (other.kind === "members-differ" && other.how === "address"),
    ),
  // Servers that have each other's address in one of the files.
  "port-collision": (one, { others }) =>
    others.some(
      (other) =>
        (other.kind === "no-such-host" && other.self && other.hosts.includes(one.host)) ||
        (other.kind === "members-differ" &&
          other.how === "address" &&
          one.uses.every(({ id }) => id !== null && other.ids.includes(id))) ||
        // All of one description have one name, too.
        (other.kind === "duplicate-sid" && other.scaled !== undefined) ||
        // Of two that have one address the first port is told.
        (other.kind === "port-collision" && other.host === one.host && isOtherPortOfSameServers(one, other)),
    ),
  "tiny-ensemble": ofTinyEnsemble,
  "even-ensemble": ofTinyEnsemble,
  // What is left there may be all that is left.
  diverged: (one, { of }) => touches(of(new Set<Kind>(["overwritten"])), one.sids),
  // So 3.4 reads a server line without ports.
  aborted: (one, { others }) =>
    /out of bounds|ArrayIndexOutOfBounds/.test(one.reason) &&
    others.some(
      (other) =>
        other.kind === "bad-server-line" &&
        (other.sids.length === 0 || one.sids.some((sid) => other.sids.includes(sid))),
    ),
  "invalid-config": (one, { errors, of, others }) => {
    // Its exception is told by itself, and not whose it is.
    if (/^Invalid config, /.test(one.reason) && others.some((other) => isMyidProblemInSameLog(other, one))) return true;
    if (/participants/.test(one.reason) && of(new Set<Kind>(["empty-dynamic"])).length > 0) return true;
    // The line itself says where.
    return errors.some(
      (other) =>
        misread.has(other.kind) &&
        (other.sids.length === 0 || one.sids.length === 0 || one.sids.some((sid) => other.sids.includes(sid))),
    );
  },
  // It is read from its own disk.
  "too-long": (_, { others }) => others.some((other) => other.kind === "database" && other.problem === "too-long"),
  // The server says so itself.
  // What is missing in its log makes its data others than those of the leader.
  digest: (one, { others }) => others.some((other) => other.kind === "database" && isSameServer(one, other)),
  "disk-full": (_, { others }) => others.some((other) => other.kind === "disk-failed" && other.full),
  "members-disagree": (one, { others }) =>
    others.some((other) => other.kind === "members-differ" && other.ids.includes(one.stranger)),
  supervised: (one, { errors }) => one.problem === "down" && errors.some(({ kind }) => kind !== "supervised"),
};
