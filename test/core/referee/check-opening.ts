/** Checks the English sentences with which `explain` says who leads and why, against the raw trace events. */

import type { Vote } from "../../../src/core/trace/format/events.ts";
import { type Conditions, listFaults } from "./conditions.ts";
import { isSameVote, type Numbered, type RawTrace } from "./raw-trace.ts";

/** Such as "S1, S2 and S4", or "S1 to S5". */
const serverList = String.raw`S\d+(?:(?:, | and | to )S\d+)*`;

export function checkOpening(opening: string, raw: RawTrace): string[] {
  const text = opening.replace(/\s+/g, " ");
  const named = /S(\d+) (?:leads|is elected)\b/.exec(text);
  const leader = named ? Number(named[1]) : null;
  const conditions: Conditions = {
    "it names the leader at the end": raw.isLog || leader === raw.result.leader,
    ...(leader !== null && checkReason(text, leader, raw)),
  };
  return listFaults({ kind: text, events: [] }, conditions);
}

function checkReason(text: string, leader: number, raw: RawTrace): Conditions {
  const [, scope, reason] = /Among the servers that (were up|voted for)[^,]*, (.*)/.exec(text) ?? [];
  if (scope === undefined || reason === undefined) return {};
  const decisions = raw.all("decide").filter((one) => one.leader === leader && one.via === "quorum");
  // If the leader's own decision is not logged, the first follower's stands for it. Later ones only rejoin.
  const since = raw.all("decide").findLast((one) => one.leader !== leader)?.line ?? 0;
  const decision = decisions.findLast(({ sid }) => sid === leader) ?? decisions.find(({ line }) => line > since);
  if (!decision) return { "the trace shows the election": false };

  const rivals = findRivals(decision, scope === "were up", raw);
  const byEpoch = keepHighest(rivals, ({ peerEpoch }) => BigInt(peerEpoch));
  const byZxid = keepHighest(byEpoch, ({ zxid }) => zxid);
  const bySid = keepHighest(byZxid, (vote) => BigInt(vote.leader ?? 0));
  const epoch = new RegExp(`(${serverList}) had the highest epoch \\((\\d+)\\)`).exec(reason);
  const zxid = new RegExp(`(${serverList}) had the highest zxid \\((?:epoch:counter = (\\d+):)?(\\d+)\\)`).exec(reason);
  return {
    ...(scope === "were up" && checkWhoWasUp(reason, decision, raw)),
    "the leader had the best vote": areVotesFor(`S${leader}`, bySid),
    "the epoch is named if it ruled a server out": (epoch !== null) === byEpoch.length < rivals.length,
    "these servers had the highest epoch":
      !epoch || (areVotesFor(epoch[1], byEpoch) && Number(epoch[2]) === decision.vote.peerEpoch),
    "the zxid is named if it ruled a server out": (zxid !== null) === byZxid.length < byEpoch.length,
    "these servers had the highest zxid":
      !zxid ||
      (areVotesFor(zxid[1], byZxid) && (BigInt(zxid[2] ?? 0) << 32n) + BigInt(zxid[3] ?? 0) === decision.vote.zxid),
    "the sid is named if it ruled a server out": reason.includes("server id") === byZxid.length > 1,
  };
}

function checkWhoWasUp(reason: string, { supporters, line }: Numbered<"decide">, raw: RawTrace): Conditions {
  const votersIn = (state: string) => raw.votersAt(line).filter((sid) => raw.stateAt(sid, line) === state);
  const [comparison = ""] = reason.split(". For ");
  const named = [...comparison.matchAll(/S(\d+)/g)].map(([, sid]) => Number(sid));
  const compared = [...supporters, ...named];
  return {
    "no server that was down counts as up": !votersIn("DOWN").some((sid) => compared.includes(sid)),
    "the trace shows who was up": votersIn("unknown").every((sid) => compared.includes(sid)),
  };
}

/** Returns the vote for itself of each voter that backed the winner or, with `isEveryone`, was up at the decision. */
function findRivals({ leader, vote: winner, line }: Numbered<"decide">, isEveryone: boolean, raw: RawTrace): Vote[] {
  return raw.votersAt(line).flatMap((sid) => {
    if (sid === leader) return [winner];
    const votes = raw.all("vote", sid).filter((one) => one.line < line);
    const backing = votes.findLast(({ vote }) => isSameVote(vote, winner));
    const decided = raw.last("decide", sid, line);
    const backedAt = backing?.line ?? (decided && isSameVote(decided.vote, winner) ? decided.line : undefined);
    const isRival = backedAt !== undefined || (isEveryone && raw.stateAt(sid, line) !== "DOWN");
    const own = votes.findLast((one) => one.by === "initial" && one.line < (backedAt ?? line));
    return isRival && own ? [own.vote] : [];
  });
}

function keepHighest(votes: readonly Vote[], field: (vote: Vote) => bigint): Vote[] {
  return votes.filter((vote) => votes.every((other) => field(vote) >= field(other)));
}

function areVotesFor(list: string | undefined, votes: readonly Vote[]): boolean {
  const sids = [...(list ?? "").matchAll(/S(\d+)(?: to S(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, at) => Number(first) + at),
  );
  return sids.length === votes.length && votes.every(({ leader }) => leader !== null && sids.includes(leader));
}
