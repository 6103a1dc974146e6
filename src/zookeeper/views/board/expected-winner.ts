import type { BoardMessages } from "../../../locales/en/board.ts";
import { linkLatency } from "../../../trace/cluster/links.ts";
import { type Support, supportOf } from "../../../trace/cluster/quorum.ts";
import { isBetterVote } from "../../../trace/cluster/vote-order.ts";
import type { DecideEvent, Vote, VoteEvent } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";

/** A server that a reader would expect to lead. */
interface Unexpected {
  readonly sid: number;
  readonly own: Vote;
  /**
   * Why it does not: it led before, and came back when another did; it was down, and came back too late; it started too
   * late; it voted while the others still had a leader; it has no weight; how long its vote took, in ms; or, where it was
   * cut off, what its side of the network has.
   */
  readonly why:
    | "led"
    | "back"
    | "late"
    | "early"
    | "weightless"
    | NonNullable<ReturnType<typeof linkLatency>>
    | Support;
}

type Elected = DecideEvent & { readonly index: number };

/** The election that the last leader won. */
export function findLastWonElection(view: ZooKeeperView): Elected | undefined {
  const leader = view.trace.result?.leader;
  const decisions = view.ofType("decide").map(({ event, index }) => ({ ...event, index }));
  return decisions.findLast((one) => one.sid === leader && one.leader === leader && one.via === "quorum");
}

/** Why the server does not lead that a reader would expect to: most often its vote was better. */
export function describeUnexpectedWinner(
  view: ZooKeeperView,
  { words }: { readonly words: BoardMessages },
): string | undefined {
  const elected = findLastWonElection(view);
  if (!elected) return undefined;
  const [first, ...others] = [...joinedLate(view, elected), ...notHeard(view, elected)];
  if (!first) return undefined;
  const { sid, own, why } = others.reduce((most, one) => (isBetterVote(one.own, most.own) ? one : most), first);
  const isNewer = own.peerEpoch > elected.vote.peerEpoch || own.zxid > elected.vote.zxid;
  if (why === "led") return words.ledBefore(sid, elected.leader);
  if (why === "back") return words.back(sid, elected.leader, isNewer);
  if (why === "late") return words.late(sid, elected.leader, isNewer);
  if (why === "early") return words.earlyVote(sid, elected.leader, isNewer);
  if (why === "weightless") return words.weightless(sid, isNewer);
  if ("need" in why) return words.cutOff(sid, isNewer, why);
  return words.slowVote(sid, elected.leader, isNewer, why);
}

/** Those who found that leader when it was decided. */
function joinedLate(view: ZooKeeperView, elected: Elected): Unexpected[] {
  const votes = firstVotes(view);
  const firstVoteOf = (sid: number, until: number) => votes.findLast((event) => event.sid === sid && event.t <= until);
  const began = firstVoteOf(elected.sid, elected.t)?.t ?? 0;
  const decisions = view.ofType("decide").map(({ event }) => event);
  return decisions.flatMap(({ sid, via, t }): Unexpected[] => {
    const first = via === "joined" && t >= elected.t ? firstVoteOf(sid, t) : undefined;
    if (!first) return [];
    const own = first.vote;
    const presence = view.servers.of(sid, elected.index)?.presence;
    const isBack = presence === "failed" || presence === "stopped";
    // Of whoever led before, a reader expects that it takes over again, whatever its vote.
    if (isBack && view.leaderships.some((one) => one.sid === sid)) return [{ sid, own, why: "led" }];
    if (!isBetterVote(own, elected.vote)) return [];
    if (isBack) return [{ sid, own, why: "back" }];
    if (presence === "off") return [{ sid, own, why: "late" }];
    const latency = linkLatency(view.trace.header.cluster, sid, elected.leader);
    if (latency) return [{ sid, own, why: latency }];
    return first.t < began ? [{ sid, own, why: "early" }] : [];
  });
}

/** Those with a better vote that did not count, or did not arrive. */
function notHeard(view: ZooKeeperView, elected: Elected): Unexpected[] {
  const votes = firstVotes(view);
  const members = view.clusterAt(elected.index);
  return members.servers.flatMap(({ sid, role, weight }): Unexpected[] => {
    const own = votes.findLast((event) => event.sid === sid)?.vote;
    if (role !== "participant" || !own || !isBetterVote(own, elected.vote)) return [];
    if (weight === 0) return [{ sid, own, why: "weightless" }];
    const { presence, reaches } = view.servers.of(sid, elected.index) ?? {};
    const isCutOff = presence === "up" && reaches !== undefined && !reaches.includes(elected.sid);
    return isCutOff ? [{ sid, own, why: supportOf(members, reaches) }] : [];
  });
}

/** Each server's own vote, with which it begins an election. */
function firstVotes(view: ZooKeeperView): VoteEvent[] {
  return view.ofType("vote").flatMap(({ event: vote }) => {
    return vote.by === "initial" ? [vote] : [];
  });
}
