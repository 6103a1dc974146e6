import type { PeerState } from "../../trace/format/events.ts";
import { epochOf as epochOfZxid } from "../../zxid.ts";
import { parseSid } from "../layout/known-log-layouts.ts";
import type { Entry, LoggedVote } from "../model/log-record-types.ts";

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
export function parseNotification(message: string): Entry | undefined {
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
export function parseSending(message: string): Entry | undefined {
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
export function parseProposal(message: string): Entry | undefined {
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
export function parseCountedVote(message: string): Entry | undefined {
  const match = addingVoteMessage.exec(message);
  if (!match) return undefined;
  const from = parseSid(match[1] as string);
  const elected = parseSid(match[2] as string);
  const electionEpoch = epochOf(match[4]);
  if (from === undefined || elected === undefined || electionEpoch === undefined) return undefined;
  return { kind: "counted", from, leader: elected, zxid: parseJavaLong(match[3]), electionEpoch };
}

/** Parses a Java long, in hexadecimal or signed decimal, as an unsigned 64-bit value. */
export function parseJavaLong(text: string | undefined): bigint {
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
  const [voted, epoch] = [parseSid(elected as string), epochOf(peerEpoch)];
  if (voted === undefined || voted < 0 || epoch === undefined) return undefined;
  return { leader: voted, zxid: parseJavaLong(zxid), peerEpoch: epoch, electionEpoch };
}
