import type { PeerState } from "../../../core/trace/format/events.ts";
import { epochOf as epochOfZxid } from "../../../core/zxid.ts";
import { parseSid } from "../layout/known-layouts.ts";
import type { Entry, LoggedVote, Pattern } from "../records.ts";

type Notification = Extract<Entry, { kind: "notification" }>;

/** `n.leader` in an observer's vote: Long.MIN_VALUE (QuorumPeer.getInitId). */
const observerLeader = "-9223372036854775808";

const state = "(LOOKING|FOLLOWING|LEADING|OBSERVING)";
/** Matches a Java long. ZooKeeper logs zxids and epochs in decimal up to 3.4.2, and in hexadecimal since 3.4.3. */
const long = "(0x[0-9a-f]{1,16}|-?\\d{1,19})";
const sid = "(\\d{1,19})";
const leader = "(-?\\d{1,19})";

/** Matches a logged notification in the format used since 3.6: "Notification: my state:LOOKING; n.sid:1, …". */
const formatSince36 = new RegExp(
  `^Notification: my state:${state}; n\\.sid:${sid}, n\\.state:${state}, n\\.leader:${leader}, n\\.round:${long}, ` +
    `n\\.peerEpoch:${long}, n\\.zxid:${long}, ` +
    // A copied line may be cut off in the version fields.
    "(?:message format version:0x([0-9a-f]+), n\\.config version:0x[0-9a-f]+|(?!.*n\\.config version:0x)[a-z\\d :,.…]*)$",
);

/**
 * Matches a notification as logged up to 3.5: "Notification: 3 (n.leader), 0x0 (n.zxid), …". The peerEpoch was added in
 * 3.4, the format version in 3.4.6, and the configuration version in 3.5.
 */
const formatUpTo35 = new RegExp(
  `^Notification: (?:([0-9a-f]+) \\(message format version\\), )?${leader} \\(n\\.leader\\), ${long} \\(n\\.zxid\\), ` +
    `${long} \\(n\\.round\\), ${state} \\(n\\.state\\), ${sid} \\(n\\.sid\\), (?:${long} \\(n\\.peerE[pP]och\\),? )?` +
    `${state} \\(my state\\)(?: ?[0-9a-f]+ \\(n\\.config version\\))?$`,
);

/** Matches the notification format up to 3.3.1, which has no field names and includes the receiver's own id. */
const formatUpTo331 = new RegExp(`^Notification: ${leader}, ${long}, ${long}, ${sid}, ${state}, ${state}, ${sid}$`);

/** Parses a received notification (WorkerReceiver.run and printNotification; lookForLeader up to 3.3.1). */
function parseNotification(message: string): Entry | undefined {
  const match = formatSince36.exec(message);
  if (match) {
    const [, myState, from, senderState, elected, round, epoch, zxid, version] = match as unknown as string[];
    return notification(from, voteOf(elected, zxid, epoch, round), senderState, myState, "3.6.0", version);
  }
  const old = formatUpTo35.exec(message);
  if (!old) return parseOldestNotification(message);
  const [, version, elected, zxid, round, theirs, from, loggedEpoch, myState] = old as unknown as string[];
  const epoch = loggedEpoch ?? String(epochOfZxid(parseJavaLong(zxid)));
  return notification(from, voteOf(elected, zxid, epoch, round), theirs, myState, version ? "3.4.6" : "3.4.0", version);
}

function parseOldestNotification(message: string): Entry | undefined {
  const match = formatUpTo331.exec(message);
  if (!match) return undefined;
  const [, elected, zxid, round, , myState, senderState, from] = match as unknown as string[];
  const epoch = String(epochOfZxid(parseJavaLong(zxid)));
  return notification(from, voteOf(elected, zxid, epoch, round), senderState, myState, "3.4.0", undefined);
}

function notification(
  digits: string | undefined,
  vote: LoggedVote | undefined,
  senderState: string | undefined,
  receiverState: string | undefined,
  release: Notification["release"],
  version: string | undefined,
): Entry | undefined {
  const from = parseSid(digits as string);
  if (from === undefined || !vote) return undefined;
  const entry = {
    kind: "notification",
    from,
    vote,
    state: senderState as PeerState,
    myState: receiverState as PeerState,
    release,
  } as const;
  return version === "0" ? { ...entry, unversioned: true } : entry;
}

const sendingNew = new RegExp(
  `^Sending Notification: ${leader} \\(n\\.leader\\), ${long} \\(n\\.zxid\\), ${long} \\(n\\.peerEpoch\\), ` +
    `${long} \\(n\\.round\\), ${sid} \\(recipient\\), ${sid} \\(myid\\) ?$`,
);
const sendingOld = new RegExp(
  `^Sending Notification: ${leader} \\(n\\.leader\\), ${long} \\(n\\.zxid\\), ${long} \\(n\\.round\\), ` +
    `${sid} \\(recipient\\), ${sid} \\(myid\\), ${long} \\(n\\.peerEpoch\\) ?$`,
);

/**
 * Parses "Sending Notification: …", a DEBUG message of FastLeaderElection.sendNotifications. The order of its fields
 * changed in 3.8.5 and 3.9.2.
 */
function parseSending(message: string): Entry | undefined {
  const recent = sendingNew.exec(message) as unknown as string[] | null;
  if (recent) return sending(recent[5], voteOf(recent[1], recent[2], recent[3], recent[4]));
  const old = sendingOld.exec(message) as unknown as string[] | null;
  return old ? sending(old[4], voteOf(old[1], old[2], old[6], old[3])) : undefined;
}

function sending(digits: string | undefined, vote: LoggedVote | undefined): Entry | undefined {
  const to = parseSid(digits as string);
  return to === undefined || !vote ? undefined : { kind: "sending", to, vote };
}

const updatingProposalMessage = new RegExp(
  `^Updating proposal: ${sid} \\(newleader\\), ${long} \\(newzxid\\), ${leader} \\(oldleader\\), ${long} \\(oldzxid\\)$`,
);

/** FastLeaderElection.updateProposal, at DEBUG level. */
function parseProposal(message: string): Entry | undefined {
  const match = updatingProposalMessage.exec(message);
  const elected = match ? parseSid(match[1] as string) : undefined;
  return match && elected !== undefined
    ? { kind: "proposal", leader: elected, zxid: parseJavaLong(match[2]) }
    : undefined;
}

/** Matches "Adding vote: …", including the spelling of 3.4.0: "From = 2, Proposed leader = 3". */
const addingVoteMessage = new RegExp(
  `^Adding vote: [fF]rom ?= ?${sid}, [pP]roposed leader ?= ?${sid}, [pP]roposed zxid ?= ?${long}, ` +
    `[pP]roposed election epoch ?= ?${long}$`,
);

/** lookForLeader, at DEBUG level. */
function parseCountedVote(message: string): Entry | undefined {
  const match = addingVoteMessage.exec(message);
  if (!match) return undefined;
  const from = parseSid(match[1] as string);
  const elected = parseSid(match[2] as string);
  const electionEpoch = epochOf(match[4]);
  if (from === undefined || elected === undefined || electionEpoch === undefined) return undefined;
  return { kind: "counted", from, leader: elected, zxid: parseJavaLong(match[3]), electionEpoch };
}

/** Parses a Java long, in hexadecimal or signed decimal, as an unsigned 64-bit value. */
function parseJavaLong(text: string | undefined): bigint {
  return BigInt.asUintN(64, BigInt(text as string));
}

/** Parses a logged epoch, or returns undefined if it is out of range. A server without an epoch sends -1. */
function epochOf(text: string | undefined): number | undefined {
  // Nearly every epoch is short, and Number is faster than BigInt.
  const short = (text as string).length < 15;
  const epoch = short ? Number(text) : Number(BigInt.asIntN(64, BigInt(text as string)));
  return Number.isSafeInteger(epoch) && epoch >= -1 ? epoch : undefined;
}

function voteOf(
  elected: string | undefined,
  zxid: string | undefined,
  peerEpoch: string | undefined,
  round: string | undefined,
): LoggedVote | undefined {
  const electionEpoch = epochOf(round);
  if (electionEpoch === undefined) return undefined;
  if (elected === observerLeader) return { leader: null, zxid: parseJavaLong(zxid), peerEpoch: 0, electionEpoch };
  const voted = parseSid(elected as string);
  const epoch = epochOf(peerEpoch);
  if (voted === undefined || voted < 0 || epoch === undefined) return undefined;
  return { leader: voted, zxid: parseJavaLong(zxid), peerEpoch: epoch, electionEpoch };
}

/**
 * Longer keywords are faster to find, so each includes a character that can precede the state. "m" ends a colour code.
 */
const stateWords = ["LOOKING", "FOLLOWING", "LEADING", "OBSERVING"].flatMap((state) => [
  ...[" ", "m", "\t", "\n", '"', "=", "|", "]"].map((before) => `${before}${state}`),
  ...["\n", "\r"].map((end) => `:${state}${end}`),
]);

export const electionPatterns: readonly Pattern[] = [
  { words: ["Notification: "], parse: (message) => parseNotification(message) ?? parseSending(message) },
  { words: ["Updating proposal: "], parse: parseProposal },
  { words: ["Adding vote: "], parse: parseCountedVote },
  { words: ["New election. My id"], parse: parseNewElection },
  { words: ["Notification time out: "], parse: parseTimeout },
  { words: ["estarting leader election", "Restarting Leader Election"], parse: parseReconfigured },
  { words: stateWords, parse: parseState },
  { words: ["Peer state changed: "], parse: parsePhase },
  { words: ["Starting quorum peer"], parse: parseStart },
  { words: ["Getting a diff", "Getting a snapshot", "Truncating log to get"], parse: parseSync },
  { words: ["Have quorum of supporters"], parse: parseQuorum },
  { words: [", highest zxid is 0x"], parse: parseLoaded },
  {
    words: [
      "Shutdown called",
      "shutdown called",
      "shutdown Follower",
      "shutdown Observer",
      "shutdown Leader! reason: ",
      "Exception when following the leader",
      "Exception when observing the leader",
    ],
    parse: parseLeft,
  },
  { words: ["Exiting JVM with code", "Exiting normally", "QuorumPeer main thread exited"], parse: parseExit },
  { words: ["Connection broken for id"], parse: parseBroken },
  { words: ["Cannot open channel to"], parse: parseUnreachable },
  { words: ["Follower sid: ", "Synchronizing with Learner sid: "], parse: parseLearner },
  { words: Array.from({ length: 10 }, (_, digit) => `server.${digit}`), parse: parseMember },
  { words: ["NotificationInterval"], parse: parseInterval },
];

/** FastLeaderElection.lookForLeader, in its variants since 3.4.0. */
const newElectionMessage = new RegExp(`^New election\\. My id = {1,2}\\d{1,19}, [pP]roposed zxid ?= ?${long}$`);

function parseNewElection(message: string): Entry | undefined {
  const match = newElectionMessage.exec(message);
  return match ? { kind: "look", zxid: parseJavaLong(match[1]) } : undefined;
}

/**
 * Logged at a reconfiguration since 3.5, by QuorumPeer.restartLeaderElection, QuorumPeer.createElectionAlgorithm and
 * WorkerReceiver.run.
 */
function parseReconfigured(message: string): Entry | undefined {
  const matches = /^(?:Clobbering already-set QuorumCnxManager \()?restarting leader election(?:\?\))?$/i.test(message);
  return matches ? { kind: "reconfigured" } : undefined;
}

/** Parses "Notification time out: 400" (FastLeaderElection.lookForLeader). Since 3.8, the message ends in "ms". */
function parseTimeout(message: string): Entry | undefined {
  const match = /^Notification time out: (\d{1,10})(?: ms)?$/.exec(message);
  return match ? { kind: "timeout", next: Number(match[1]) } : undefined;
}

/** Parses a message that is just a state, such as "LOOKING" (QuorumPeer.run). */
function parseState(message: string): Entry | undefined {
  const isState = /^(?:LOOKING|FOLLOWING|LEADING|OBSERVING)$/.test(message);
  return isState ? { kind: "state", state: message as PeerState } : undefined;
}

const phase =
  /^Peer state changed: (looking|following|leading|observing)(?: - (discovery|synchronization|broadcast))?(?: - (diff|snap|trunc))?$/;

/** Parses "Peer state changed: …" (QuorumPeer.getDetailedPeerState). */
function parsePhase(message: string): Entry | undefined {
  const match = phase.exec(message);
  if (!match) return undefined;
  return {
    kind: "phase",
    state: (match[1] as string).toUpperCase() as PeerState,
    phase: (match[2] as "discovery" | "synchronization" | "broadcast" | undefined) ?? null,
    mode: (match[3]?.toUpperCase() as "DIFF" | "SNAP" | "TRUNC" | undefined) ?? null,
  };
}

/** Parses the log message "Starting quorum peer" (QuorumPeerMain.runFromConfig), ignoring its copy at DEBUG level. */
function parseStart(message: string, thread: string): Entry | undefined {
  if (!/^Starting quorum peer(?:, myid=\d+)?$/.test(message)) return undefined;
  if (/^QuorumPeer\b|\bQuorumPeer$/.test(thread)) return undefined;
  return message.includes("myid") ? { kind: "start", text: message } : { kind: "start" };
}

/** The messages of Learner.syncWithLeader for each synchronization mode. */
const syncMessages: readonly { mode: "DIFF" | "SNAP" | "TRUNC"; text: RegExp }[] = [
  { mode: "DIFF", text: new RegExp(`^Getting a diff from the leader ${long}$`) },
  { mode: "SNAP", text: new RegExp(`^Getting a snapshot from leader(?: ${long})?$`) },
  { mode: "TRUNC", text: new RegExp(`^Truncating log to get in sync with the leader ${long}$`) },
];

function parseSync(message: string): Entry | undefined {
  for (const { mode, text } of syncMessages) {
    const match = text.exec(message);
    if (match) return { kind: "sync", mode, zxid: match[1] === undefined ? null : parseJavaLong(match[1]) };
  }
  return undefined;
}

/** Leader.startZkServer. Since 3.4.6, the message lists the sids. */
const quorumMessage = new RegExp(
  `^Have quorum of supporters(?:, sids: \\[([\\d\\s,[\\]]*)\\])?; starting up and setting last processed zxid: ${long}$`,
);

function parseQuorum(message: string): Entry | undefined {
  const match = quorumMessage.exec(message);
  if (!match) return undefined;
  const sids = new Set((match[1]?.match(/\d{1,16}/g) ?? []).map(Number));
  return { kind: "quorum", sids: [...sids].sort((a, b) => a - b), zxid: parseJavaLong(match[2]) };
}

const slowLoadMs = 10_000;

/** Parses "Snapshot loaded in … ms, highest zxid is …" (ZKDatabase.loadDataBase, since 3.6). */
function parseLoaded(message: string): Entry | undefined {
  const match = /^Snapshot loaded in (\d+) ms, highest zxid is (0x[0-9a-f]{1,16}), digest is -?\d+$/.exec(message);
  if (!match) return undefined;
  const tookMs = Number(match[1]);
  return { kind: "loaded", zxid: parseJavaLong(match[2]), ...(tookMs >= slowLoadMs && { tookMs }) };
}

const roleEndMessages: readonly { role: "FOLLOWING" | "OBSERVING" | "LEADING"; text: RegExp }[] = [
  { role: "FOLLOWING", text: /^(?:java\.lang\.Exception: )?shutdown Follower()$/ },
  { role: "OBSERVING", text: /^(?:java\.lang\.Exception: )?shutdown Observer()$/ },
  { role: "LEADING", text: /^Shutdown called\. For the reason (.*)$/ },
  { role: "LEADING", text: /^java\.lang\.Exception: shutdown Leader! reason: (.*)$/ },
  { role: "FOLLOWING", text: /^(Exception when following the leader)$/ },
  { role: "OBSERVING", text: /^(Exception when observing the leader)$/ },
];

function parseLeft(message: string): Entry | undefined {
  for (const { role, text } of roleEndMessages) {
    const match = text.exec(message);
    if (match) return { kind: "left", role, reason: match[1] ?? "" };
  }
  return undefined;
}

/** Parses the exit messages of ServiceUtils.requestSystemExit (since 3.6), QuorumPeer.run and QuorumPeerMain.main. */
function parseExit(message: string): Entry | undefined {
  const match = /^(?:Exiting JVM with code (\d{1,3})|Exiting normally|QuorumPeer main thread exited)$/.exec(message);
  return match ? { kind: "exit", code: match[1] === undefined ? null : Number(match[1]) } : undefined;
}

/** Parses "Connection broken for id …" (QuorumCnxManager.RecvWorker.run). */
function parseBroken(message: string): Entry | undefined {
  const match = /^Connection broken for id (\d{1,16}), my id = (\d+)(?:, error = ?)?$/.exec(message);
  // A connection between two servers with the same sid is reported separately, as an error.
  const to = match && match[1] !== match[2] ? parseSid(match[1] as string) : undefined;
  return to === undefined ? undefined : { kind: "broken", to };
}

/** Parses "Cannot open channel to …" (QuorumCnxManager.initiateConnection, or connectOne in older releases). */
function parseUnreachable(message: string): Entry | undefined {
  const match = /^Cannot open channel to (\d{1,16}) at election address ([^\s"]+)"?$/.exec(message);
  const to = match ? parseSid(match[1] as string) : undefined;
  return match && to !== undefined ? { kind: "unreachable", to, address: match[2] as string } : undefined;
}

/** Matches the leader's messages about a connecting learner (LearnerHandler.run and syncFollower). */
const learner =
  /^(?:Follower sid: (\d{1,16}) (?:: info : (.*)|not in the current config ([0-9a-f]{1,16}))|Synchronizing with (?:Learner|Follower) sid: (\d{1,16}) .*)$/;

function parseLearner(message: string): Entry | undefined {
  const match = learner.exec(message);
  const sid = match ? parseSid((match[1] ?? match[4]) as string) : undefined;
  if (!match || sid === undefined) return undefined;
  if (match[4] !== undefined) return { kind: "learner", sid, role: null, isAccepted: true };
  const role = /:(participant|observer)\b/.exec(match[2] ?? "")?.[1] as "participant" | "observer" | undefined;
  const unlisted = match[3] === undefined ? undefined : BigInt(`0x${match[3]}`);
  return { kind: "learner", sid, role: role ?? null, ...(unlisted !== undefined && { unlisted }) };
}

/** At DEBUG level, Leader.lead prints the members too. The first one shares its line with the message. */
const memberLine = /^(?:set lastSeenQuorumVerifier to currentQuorumVerifier \()?server\.(\d{1,16})\s*=\s*(\S+)\s*$/;

/** Parses a `server.N=…` configuration line printed by a start script or a reconfiguration. */
function parseMember(message: string): Entry | undefined {
  const match = memberLine.exec(message);
  const sid = match ? parseSid(match[1] as string) : undefined;
  return match && sid !== undefined ? { kind: "member", sid, value: match[2] as string } : undefined;
}

function parseInterval(message: string): Entry | undefined {
  const match = /^zookeeper\.fastleader\.(min|max)NotificationInterval ?= ?(\d{1,10})(?: ms)?$/.exec(message);
  return match ? { kind: "interval", which: match[1] as "min" | "max", ms: Number(match[2]) } : undefined;
}
