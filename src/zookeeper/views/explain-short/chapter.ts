/** What one step brought about, in a few sentences. What an earlier step has taught is not told again. */

import type { BoardMessages } from "../../../locales/en/board.ts";
import { supportOf } from "../../../trace/cluster/quorum.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import type { DecideEvent } from "../../../trace/format/events.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import type { ShortExplanationMessages } from "../../locales/en/explain-short.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import { isUnresponsive } from "../board/cell-state.ts";
import { type Election, findElectedLeader, findServersAheadOfLeader, isJoinOnly } from "../board/elections.ts";
import {
  describeIdleCluster,
  describeNewerElections,
  describeRepetitions,
  formatVoteComparison,
} from "../board/footer.ts";
import type { Chapter, Frame } from "../board/frames.ts";
import { describeStep, describeTrigger } from "../board/header.ts";
import { findVoteChangeReasons } from "../board/reasons.ts";
import { timeOfDay } from "../board/rows.ts";
import { findTrigger } from "../board/trigger.ts";
import { type BoardNotation, formatBoardVote } from "../common/notation.ts";
import { detectionTimeoutOf, findDetectionTimeout } from "../common/outage-text.ts";

export interface ChapterContext {
  readonly words: ShortExplanationMessages;
  readonly board: BoardMessages;
  readonly notation: BoardNotation;
  readonly view: ZooKeeperView;
  /** The trace breaks off: what is not decided may still be. */
  readonly isCut: boolean;
  /** What has been taught: rules, the wait, how many votes are needed. */
  readonly known: Set<string>;
}

export function describeChapter(chapter: Chapter, context: ChapterContext): string[] {
  const { known, board, view } = context;
  const network = known.has("network") ? "" : board.network(view.trace.header.cluster["network"]);
  known.add("network");
  return [...(network === "" ? [] : [network]), ...ownTexts(chapter, context)];
}

function ownTexts(chapter: Chapter, context: ChapterContext): string[] {
  const { words, board, view } = context;
  const { segment, elections } = chapter;
  const nothing = describeIdleCluster(view, board);
  if (nothing !== undefined) return [nothing];
  const written = segment.step?.action["write"];
  const subject = written === undefined ? (splitText(chapter, board) ?? describeStep(view, chapter, board)) : undefined;
  const [first, second] = elections;
  if (subject !== undefined && bringsBack(chapter) && first && !second && isJoinOnly(first)) {
    return [joiningText(subject, first, context)];
  }
  return [
    ...(written === undefined ? [] : [words.writes(written, view.leadersAt(segment.from)[0]?.sid)]),
    ...(subject === undefined ? [] : [words.step(subject)]),
    ...elections.flatMap((election) => electionTexts(election, chapter, context)),
    ...memberTexts(chapter, context),
    ...returnedTexts(chapter, context),
    ...describeNewerElections([chapter], board),
    ...describeRepetitions([chapter], board),
  ];
}

/** Who still reaches whom: a partition may name only some servers. */
function splitText({ segment }: Chapter, board: BoardMessages): string | undefined {
  const sides = segment.step?.action["partition"];
  return Array.isArray(sides) ? board.subject(board.sides(sides.map(parseSidList))) : undefined;
}

/** Changes of members, and who leads from then on, where that is another one. */
function memberTexts({ frames, segment: { to } }: Chapter, { words, view }: ChapterContext): string[] {
  const changes = view.ofType("members", { from: 0, to });
  return frames.flatMap(({ cause }) => {
    if (cause.kind !== "members") return [];
    const next = changes.find(({ index }) => index > cause.index)?.index ?? to;
    const states = view.ofType("state", { from: cause.index, to: next }).map(({ event }) => event);
    const leader = states.find((event) => event.to === "LEADING" && event.reason === "reconfigured")?.sid;
    return [words.members(timeOfDay(cause.at), cause.sids, leader)];
  });
}

/** Service that came back without an election: the leader was there, and enough of those who follow it were not. */
function returnedTexts({ segment }: Chapter, { words, view }: ChapterContext): string[] {
  const { start, end, to, step } = segment;
  const isLast = to === view.trace.events.length;
  const resumed = parseSidList(step?.action["resume"]);
  const { timing } = view.trace.header.cluster;
  return timelineOf(view).service.outages.flatMap((outage) => {
    const isHere = outage.ended >= start && (isLast || outage.ended < end);
    if (outage.decided !== undefined || !isHere) return [];
    return resumed.includes(outage.leader)
      ? [words.inTime(outage, detectionTimeoutOf(timing))]
      : [words.outage(outage, findDetectionTimeout(outage, view))];
  });
}

/** Whether what the step says is of servers that come, not of the network or of others that go. */
function bringsBack({ segment }: Chapter): boolean {
  const action = segment.step?.action ?? {};
  return ["start", "restart", "resume"].some((kind) => action[kind] !== undefined);
}

/** A step that only brings servers back to a leader that is there; what that takes is told the first time. */
function joiningText(subject: string, { decisions }: Election, { words, known }: ChapterContext): string {
  const sids = [...new Set(decisions.map(({ sid }) => sid))];
  const wasTold = known.has("joins");
  known.add("joins");
  return words.startsAndJoins(subject, sids.length, decisions[0]?.leader, wasTold);
}

function electionTexts(election: Election, chapter: Chapter, context: ChapterContext): string[] {
  const { words, known } = context;
  if (isJoinOnly(election)) {
    const leader = election.decisions[0]?.leader;
    const sids = sidsOf(election.decisions);
    return [words.joins(sids, leader)];
  }
  const ahead = findServersAheadOfLeader(election);
  if (ahead.length > 0 && election.decisions.length === 0) return [aheadText(ahead, election, context)];
  const own = { ...chapter, frames: chapter.frames.filter((frame) => frame.election === election) };
  const voting = own.frames.filter(({ counts }) => counts.length > 0);
  const leader = findElectedLeader(election);
  const isFirst = !known.has("votes");
  known.add("votes");
  return [
    ...triggerTexts(election, context),
    ...lateTexts(own, context),
    ...(isFirst ? [neededText(voting, context), ...firstVotesTexts(voting, context)] : []),
    ...brokenTexts(election, context),
    ...changeTexts(own, context),
    ...(leader === undefined
      ? [
          ...(context.isCut || isLed(election, context) ? [] : tooFewTexts(voting, words)),
          ...astrayTexts(election, undefined, chapter, context),
        ]
      : decisionTexts(election, leader, chapter, context)),
  ];
}

/** Whether others are led all the while, in logs that end before a server has found that leader. */
function isLed({ to }: Election, { view }: ChapterContext): boolean {
  return view.trace.header.source === "log" && view.leadersAt(to).length > 0;
}

/** Servers that their leader cannot lead; why is told the first time. */
function aheadText(sids: readonly number[], { from }: Election, { words, view, known }: ChapterContext): string {
  const wasTold = known.has("ahead");
  known.add("ahead");
  return words.ahead(sids, view.leadersAt(from)[0]?.sid, wasTold);
}

/** In logs: why there is this election, and who is not heard any more. */
function triggerTexts(election: Election, { words, board, view }: ChapterContext): string[] {
  const trigger = findTrigger(election, view);
  if (!trigger) return [];
  const text = describeTrigger(trigger, board);
  if (trigger.kind === "silent") return [words.becauseSilent(text)];
  const silent = trigger.kind === "deserted" ? trigger.silent : [];
  return [silent.length > 0 ? words.becauseUnheard(text, silent) : words.step(text)];
}

/** Servers that notice later what has happened. */
function lateTexts({ frames }: Chapter, { words, board }: ChapterContext): string[] {
  return frames.flatMap(({ cause, election }) => {
    const sids = sortUnique(election?.looking.keys() ?? []);
    const isLate = cause.kind === "looking" && cause.at === undefined && sids.length > 0;
    return isLate ? [words.later(board.looking(cause.afterMs, undefined), sids)] : [];
  });
}

function neededText(voting: readonly Frame[], { words, view }: ChapterContext): string {
  const last = voting.at(-1);
  const cluster = view.clusterAt(last?.election?.from ?? 0);
  const held = cluster.servers.flatMap(({ sid, role }) => (role === "participant" && last?.holdings.get(sid)) || []);
  const isAnySilent = held.some(({ kind }) => kind === "silent");
  return words.needed(supportOf(cluster, []), held.filter((holding) => !isUnresponsive(holding)).length, isAnySilent);
}

function firstVotesTexts(voting: readonly Frame[], { words, notation }: ChapterContext): string[] {
  const first = new Map<number, string>();
  for (const { cause, holdings } of voting) {
    for (const [sid, holding] of cause.kind === "round" ? [] : holdings) {
      if (holding.kind === "vote" && !first.has(sid)) first.set(sid, formatBoardVote(holding.vote, notation));
    }
  }
  const votes = [...first].map(([sid, text]) => ({ sid, text })).sort((a, b) => a.sid - b.sid);
  // Logs may not say how anybody votes.
  if (votes.length === 0) return [];
  return [votes.length > 5 ? words.eachItself : words.firstVotes(votes)];
}

function changeTexts(chapter: Chapter, { words, notation, known }: ChapterContext): string[] {
  return findVoteChangeReasons([chapter]).map(({ rule, sids, to, votes, held }) => {
    const vote =
      votes && to !== undefined ? formatBoardVote(votes[0], notation) : to === undefined ? undefined : `S${to}`;
    const wasTold = known.has(rule);
    known.add(rule);
    return words.changes(
      sids,
      vote,
      rule,
      votes && formatVoteComparison(rule, votes, notation),
      wasTold,
      held !== "epoch",
    );
  });
}

/** A quorum agreed, and did not decide: while it waited, a better vote came. */
function brokenTexts({ votes, from, to }: Election, { words, view }: ChapterContext): string[] {
  const tallies = view.ofType("tally", { from: 0, to }).map(({ event }) => event);
  const decided = view.ofType("decide", { from: 0, to }).map(({ event }) => event);
  // A large election has half a million votes, so each may search only its own server's tallies.
  const talliesBySid = new Map(groupBy(tallies, ({ sid }) => `${sid}`).map((own) => [own[0].sid, own]));
  const waits = votes.flatMap(({ event: { sid, t, was } }) => {
    const last = talliesBySid.get(sid)?.findLast((tally) => tally.t <= t && tally.vote.leader === was?.leader);
    const isOpen =
      last?.quorum === true && !decided.some((other) => other.sid === sid && other.t >= last.t && other.t <= t);
    return isOpen && t > last.t ? [t - last.t] : [];
  });
  return from < to && waits[0] !== undefined ? [words.broken(waits[0])] : [];
}

/** Who has decided on a server that does not lead, and whether that made it look again before the story goes on. */
function astrayTexts(
  { decisions }: Election,
  leader: number | undefined,
  { segment }: Chapter,
  { words, view }: ChapterContext,
): string[] {
  const to = view.trace.header.source === "log" ? view.trace.events.length : segment.to;
  const states = view.ofType("state", { from: segment.from, to }).map(({ event }) => event);
  const astray = decisions
    .filter((one) => one.via === "quorum" && one.leader !== leader)
    .map((one) => {
      const next = states.find(({ sid, from, t }) => sid === one.sid && from === "FOLLOWING" && t >= one.t);
      return { ...one, looksAgain: next?.to === "LOOKING" };
    });
  return groupBy(astray, (one) => `${one.leader} ${one.looksAgain}`).map((same) => {
    return words.astray(sidsOf(same), same[0].leader, same[0].looksAgain);
  });
}

function tooFewTexts(voting: readonly Frame[], words: ShortExplanationMessages): string[] {
  const last = voting.at(-1)?.counts ?? [];
  const most = last.reduce<(typeof last)[number] | undefined>((best, one) => {
    return !best || one.have > best.have ? one : best;
  }, undefined);
  return most && (most.have < most.need || most.guessed) ? [words.tooFew(most)] : [];
}

function decisionTexts(election: Election, leader: number, chapter: Chapter, context: ChapterContext): string[] {
  const { words, view, known } = context;
  const { decisions } = election;
  const decided = decisions.find(({ sid }) => sid === leader);
  const waited = decided && waitOf(decided, view);
  const wait =
    waited !== undefined && !known.has("wait") ? [words.waits(waited, view.trace.header.cluster.servers.length)] : [];
  known.add("wait");
  const outage = timelineOf(view).service.outages.find((one) => one.leader === leader && one.decided === decided?.t);
  const serves = outage ? words.outage(outage, findDetectionTimeout(outage, view)) : words.elected(leader);
  return [...wait, serves, ...astrayTexts(election, leader, chapter, context)];
}

function waitOf({ sid, t }: DecideEvent, view: ZooKeeperView): number | undefined {
  const tallies = view.ofType("tally").map(({ event }) => event);
  const reached = tallies.findLast((event) => event.sid === sid && event.quorum && event.t <= t);
  return reached && t - reached.t;
}
