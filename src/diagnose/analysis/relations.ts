/** What one finding has to do with another. */

import { graceMs } from "../facts/facts.ts";
import type { Finding } from "../model/finding.ts";
import { isClientFault } from "../model/findings/clients.ts";
import type { RecoverableError } from "../model/findings/processes.ts";
import { processDownKinds } from "../whom.ts";

type Collision = Extract<Finding, { kind: "port-collision" }>;

/** Whether a server says that it cannot authenticate, though in other words: threads that connect to others end by it. */
export function isSaslFailure(one: Finding): boolean {
  return one.kind === "ended" && /SaslClient|QuorumConnectionThread/.test(`${one.said} ${one.reason}`);
}

/** Whether a leader is behind a firewall that others do not get through. */
export function isLeaderBehindFirewall(
  leader: number | null,
  { sids, callers }: Extract<Finding, { kind: "firewalled" }>,
): boolean {
  return callers.length > 0 && (leader === null || sids.includes(leader));
}

/** Whether connections to a host are what fails. */
export function isConnectionTarget({ kind, evidence }: Finding, host: string): boolean {
  return (kind === "unreachable" || kind === "no-quorum") && evidence.some(({ text }) => text.includes(`/${host}:`));
}

/** Whether these servers do not start, since each first has itself added by a change of members that is refused. */
export function isBlockedByRefusedReconfig(sids: readonly number[], other: Finding): boolean {
  return (
    other.kind === "reconfig-refused" &&
    other.joins === true &&
    sids.length > 0 &&
    sids.every((sid) => other.sids.includes(sid))
  );
}

/** Whether a server that does not answer keeps others from a leader that stays; what they see of each other comes of that. */
export function isStalledByPeer(one: Finding): one is Extract<Finding, { kind: "no-quorum" }> {
  if (one.kind !== "no-quorum" || one.support.guessed || one.support.have < one.support.need) return false;
  return one.missing.some(({ why }) => why === "timeout");
}

/**
 * Whether it is what those see of each other that such a server holds up: votes that come late, a leader without followers,
 * or one that is none yet.
 */
export function isCausedByStalledPeer(one: Finding, other: Finding): boolean {
  const isSeen =
    one.kind === "never-synchronised" ||
    (one.kind === "one-way" &&
      one.silentMs !== null &&
      isStalledByPeer(other) &&
      one.peers.every((peer) => other.looking.includes(peer))) ||
    (one.kind === "cannot-follow" && /refused/i.test(`${one.reason}`));
  return isSeen && isStalledByPeer(other) && one.sids.every((sid) => other.looking.includes(sid));
}

/** Whether those without a process, or without space, are all that do not serve. */
export function coversAllNonServing(
  { sids, hosts }: Extract<Finding, { kind: "not-serving" }>,
  gone: Extract<Finding, { kind: "not-running" | "disk-full" }>,
): boolean {
  return sids.every((sid) => gone.sids.includes(sid)) && hosts.every((host) => gone.hosts.includes(host));
}

/** Whether each of those that cannot be reached is on another side of a network that has parted than who tries. */
export function isUnreachableAcrossPartition(
  { sids, peers, first }: Extract<Finding, { kind: "unreachable" }>,
  parted: Extract<Finding, { kind: "partition" }>,
): boolean {
  const own = parted.groups.find((group) => group.includes(sids[0] ?? -1));
  const isAfter = (first?.ms ?? 0) >= (parted.first?.ms ?? 0);
  return (
    isAfter && own !== undefined && peers.every((peer) => !own.includes(peer) && parted.groups.flat().includes(peer))
  );
}

/** Whether the other finding has both of what this one has: who tries, and whom; of two alike the first one is told. */
export function coversSameConnections(
  one: Extract<Finding, { kind: "unreachable" }>,
  other: Extract<Finding, { kind: "unreachable" }>,
): boolean {
  const isBack =
    one.sids.every((sid) => other.peers.includes(sid)) && one.peers.every((peer) => other.sids.includes(peer));
  const isSmaller = one.sids.length < other.sids.length || (one.first?.ms ?? 0) > (other.first?.ms ?? 0);
  const isLarger = one.sids.length > other.sids.length;
  return isBack && one.cause === other.cause && isSmaller && !isLarger;
}

/** Whether hosts listen for themselves alone, and which servers those are is not known: then all that are refused may be. */
export function isLoopbackOnUnknownHost(one: Finding): boolean {
  return one.kind === "loopback" && one.sids.length === 0;
}

/** Whether these servers have other addresses of those peers in their configurations than the rest has, or the peers of themselves. */
export function hasOtherAddress(sids: readonly number[], peers: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address" || other.sids.length === 0) return false;
  const isOfAll = sids.every((sid) => other.sids.includes(sid)) && peers.every((peer) => other.ids.includes(peer));
  return isOfAll || listenAtOtherAddress(peers, other);
}

/** Whether these have another address in their own configurations than all others call. */
export function listenAtOtherAddress(sids: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address") return false;
  return sids.length > 0 && sids.every((sid) => other.ids.includes(sid) && other.sids.includes(sid));
}

/** Whether those that do not hear each other are on different sides of a network that has parted. */
export function isSilentAcrossPartition(
  { sids, peers }: { readonly sids: readonly number[]; readonly peers: readonly number[] },
  { groups }: Extract<Finding, { kind: "partition" }>,
): boolean {
  const own = groups.find((group) => group.includes(sids[0] ?? -1));
  return own !== undefined && peers.every((peer) => !own.includes(peer) && groups.flat().includes(peer));
}

/** Whether a port that a server cannot listen on is one that its configuration gives to another use, too. */
export function isPortAssignedTwice(
  { port, sids }: Extract<Finding, { kind: "cannot-bind" }>,
  { uses }: Collision,
): boolean {
  return uses.some(({ what, id }) => what === port && id !== null && sids.includes(id));
}

/** Servers whose host name does not resolve, as logs have it. */
export function unresolvedServers(one: Finding): readonly number[] {
  if (one.kind === "unresolved") return one.peers;
  return one.kind === "cannot-follow" && one.cause === "unresolved" && one.leader !== null ? [one.leader] : [];
}

/** Whether it is about a myid file, in the same log. */
export function isMyidProblemInSameLog({ kind, first }: Finding, one: Finding): boolean {
  return (kind === "myid-missing" || kind === "myid-not-number") && first?.file === one.first?.file;
}

/** Whether the lines of servers that are not in a list are there, and read as those of others, or not at all. */
export function isServerLineMisread({ ids }: Extract<Finding, { kind: "not-in-list" }>, other: Finding): boolean {
  if (other.kind === "id-twice")
    return other.free === undefined ? ids.length < other.times : ids.every((id) => id === other.free);
  if (other.kind === "members-differ")
    return (other.how === "missing" || other.how === "id") && ids.every((id) => other.ids.includes(id));
  const isOfLine = other.kind === "misread-key" || other.kind === "bad-server-line";
  return isOfLine && ids.every((id) => other.keys.includes(`server.${id}`));
}

/** Whether a server's own list does not have it among those that vote. */
export function isMissingFromOwnList(one: Finding): boolean {
  return one.kind === "members-disagree" && one.sids.every((sid) => sid === one.stranger);
}

/** Whether what a liveness probe asks is refused. */
export function isProbeRefused(one: Finding): boolean {
  return one.kind === "command-blocked" && one.probed;
}

/** Whether it is the election port, or that for clients, of the servers of which the other has the quorum port. */
export function isOtherPortOfSameServers(one: Collision, other: Collision): boolean {
  const ids = ({ uses }: Collision, what: string) =>
    uses.every((use) => use.what === what) ? uses.map(({ id }) => id).join() : undefined;
  const own = ids(one, "election") ?? ids(one, "client");
  return own !== undefined && own === ids(other, "quorum");
}

/** Servers whose containers do not run: neither do they have a name. */
export function serversNeverStarted(findings: readonly Finding[]): readonly number[] {
  return findings.flatMap((one) => (one.kind === "killed" && one.by !== "probe" ? one.sids : []));
}

/** Whether a host is a pod that was never made, since one before it in its StatefulSet is not ready: they are made in order. */
export function waitsForPod(host: string, findings: readonly Finding[]): boolean {
  const placed = (name: string) => /^(.+)-(\d{1,4})(?=[. ]|$)/.exec(name.split(".")[0] ?? "") ?? [];
  const [, set, ordinal] = placed(host);
  if (set === undefined) return false;
  return findings.some((one) => {
    if (one.kind !== "killed" || one.by === "probe") return false;
    const [, other, before] = placed(one.pod ?? "");
    // Where nothing names it, ids count from 1 and pods from 0.
    if (other === undefined) return one.sids.some((sid) => sid - 1 <= Number(ordinal));
    return other === set && Number(before) <= Number(ordinal);
  });
}

export function occurredOnce({ count }: Finding): boolean {
  return count === 1;
}

/** Whether a finding began as another ended: it goes on with the same. */
export function isSoonAfter({ last }: Finding, { first }: Finding): boolean {
  return Math.abs((first?.ms ?? 0) - (last?.ms ?? 0)) < graceMs;
}

/** Whether what a server does not hear is the leader without which it is left: to be left out says more. */
export function isLeftOut(silence: Finding, other: Finding): boolean {
  return (
    silence.kind === "one-way" &&
    other.kind === "left-out" &&
    !silence.mutual &&
    other.leader !== null &&
    silence.peers.includes(other.leader) &&
    silence.sids[0] === other.sids[0]
  );
}

/** Whether those that a server does not hear are a leader without a quorum, and who follows it: its voters went over to others. */
export function isDesertedLeader({ peers }: Extract<Finding, { kind: "one-way" }>, other: Finding): boolean {
  if (other.kind !== "never-synchronised" || !other.deserted) return false;
  return peers.every((peer) => other.sids.includes(peer) || other.late.includes(peer));
}

/** Whether a server that is not heard is told with the election that lacks it. */
export function isReportedWithElection(silence: Finding, election: Finding): boolean {
  if (silence.kind !== "one-way" || silence.mutual || election.kind !== "no-quorum") return false;
  const unheard = election.missing.flatMap(({ sid, why }) => (why === "unheard" ? [sid] : []));
  return silence.peers.every((peer) => unheard.includes(peer)) && election.looking.includes(silence.sids[0] ?? -1);
}

/** Whether most configurations do not have that server any more. */
export function isMissingFromMostConfigs(sid: number, other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "missing" || !other.ids.includes(sid)) return false;
  return other.files.length > other.evidence.length;
}

/** Whether both are of one server: by its id, or by the log where one of them has none. */
export function isSameServer(one: Finding, other: Finding): boolean {
  if (one.sids.length > 0 && other.sids.length > 0) return one.sids.some((sid) => other.sids.includes(sid));
  return one.first !== null && one.first.file === other.first?.file;
}

/** What says more than an error after which a server went on: how it ended, or why nobody follows it. */
const saysMore: Readonly<Record<RecoverableError, readonly Finding["kind"][]>> = {
  "members-unwritten": ["disk-failed"],
  "members-stale": ["members-differ", "members-disagree"],
  "epoch-unwritten": ["disk-failed"],
  "log-damaged": ["database", "disk-failed", "ended"],
  "snapshot-damaged": ["database", "disk-failed", "ended"],
  "init-short": ["never-synchronised", "cannot-follow"],
  "syncs-limited": [],
  unpurged: ["disk-failed", "disk-full"],
  "user-unknown": ["sasl-refused", "client-refused"],
  "no-login": ["aborted"],
  "settings-lost": [],
  "learner-strange": ["other-protocol", "tls-differs"],
  "keys-unread": ["key-store", "client-refused", "tls", "aborted", "out-of-memory", "disk-failed"],
  "keys-unwatched": [],
  "login-ended": ["sasl-refused", "sasl-failed", "client-refused"],
  "auth-unloaded": [],
  "auth-refused": ["client-refused"],
  "ensemble-strange": [],
  "log-uncut": ["disk-failed"],
  "log-short": ["database"],
  "proposal-missed": ["ended"],
  "snapshots-skipped": ["slow-disk", "disk-failed"],
  "quota-exceeded": [],
  "vote-unread": [],
  "answer-misread": [],
};

export function isRecoverableErrorExplained(
  { what }: Extract<Finding, { kind: "mishap" }>,
  others: readonly Finding[],
): boolean {
  return others.some(
    (other) =>
      saysMore[what].includes(other.kind) ||
      (what === "auth-refused" && other.kind === "mishap" && other.what === "auth-unloaded") ||
      // It is the server's own login that lacks a user.
      (what === "user-unknown" && other.kind === "aborted" && (other.problem === "jaas" || other.problem === "kdc")),
  );
}

/** Whether a server follows without a vote. */
export function hasNoVote(sid: number, others: readonly Finding[]): boolean {
  return others.some((other) => other.kind === "no-vote" && other.sids.includes(sid));
}

/** Whether servers are shown to have the ids of others, and their addresses with these. */
export function showsSwappedIds(other: Finding): boolean {
  return other.kind === "ids-moved" || (other.kind === "id-not-read" && other.severity === "error");
}

/** Whether servers tell what a client only sees from outside: that it gets nowhere, or that nobody has that name. */
export function isReportedByServers(
  one: Extract<Finding, { kind: "client-log" }>,
  others: readonly Finding[],
): boolean {
  const ofServers = others.filter(({ kind }) => kind !== "client-log");
  if (one.trouble === "unknown-user")
    return ofServers.some((other) => other.kind === "client-refused" || (other.kind === "mishap" && isOfLogin(other)));
  // Who does not run has no name in the network of its containers.
  if (one.trouble === "unresolved")
    return ofServers.some(
      ({ kind, severity }) => severity === "error" && (processDownKinds.has(kind) || kind === "not-running"),
    );
  const isSeen = ofServers.some(
    ({ kind, severity, first }) => severity === "error" || first !== null || kind === "killed-by-hand",
  );
  return one.severity === "note" && !isClientFault(one.trouble) && isSeen;
}

function isOfLogin({ what }: Extract<Finding, { kind: "mishap" }>): boolean {
  return what === "user-unknown" || what === "no-login";
}

/** Up to 3.5 the thread that listens is called by its address alone (QuorumCnxManager.Listener.run). */
const ofVotes = /Worker(?:Receiver|Sender)|Listener|Thread\[(?:[\w.-]*\w)?\/[\w.:]+:\d+,/;

/** Whether a server goes on without a thread that sends, receives or lets in votes. */
export function hasLostThread(sid: number, other: Finding): boolean {
  const isOfVotes = other.kind === "ended" && other.thread && ofVotes.test(`${other.said}`);
  return isOfVotes && other.sids.includes(sid);
}

/** Whether one of two leaders that lead at once has another list of members than the rest: there are two ensembles for it. */
export function hasSecondMemberList({ sids }: Extract<Finding, { kind: "members-differ" }>, other: Finding): boolean {
  if (other.kind !== "two-leaders") return false;
  return sids.length === 0 || sids.some((sid) => other.leaders.includes(sid));
}

/** Whether the lines of several servers have that id: their myid files say the same. */
export function isSharedId(sid: number, other: Finding): boolean {
  if (other.kind === "id-twice") return other.id === sid;
  return other.kind === "members-differ" && other.how === "id" && other.ids.includes(sid);
}
