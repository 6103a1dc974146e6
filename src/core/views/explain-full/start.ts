import type { CrashedFact, Fact, LookingFact, Part } from "../../explain/explanation.ts";
import { groupBy, minOf, sidsOf } from "../../lists.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import { listHeavyVoters, supportOf } from "../../trace/cluster/quorum.ts";
import type { StateReason } from "../../trace/format/events.ts";
import { parseStep } from "../../trace/parse-step.ts";
import { Pauses } from "../../trace/trackers/pauses.ts";
import { spanOf } from "../decisions.ts";
import { type ExplainContext, factsOfKind, formatVote } from "./context.ts";

export function describePartStart(
  part: Part,
  facts: readonly Fact[],
  before: readonly Part[],
  context: ExplainContext,
): string[] {
  const looking = factsOfKind(facts, "looking");
  const groups = groupLooking(part, looking);
  const later = findCrashesAfterDecision(part);
  const crashed = factsOfKind(facts, "crashed").filter((fact) => !later.includes(fact));
  const describeCrashesAt = (place: number) => {
    const here = crashed.filter((crash) => placeCrash(crash, groups, part) === place);
    return describeCrashes(here, context);
  };
  const texts = [
    ...describeStep(part, context),
    ...describeCrashesAt(0),
    ...describeLooking(part, groups, before, context).flatMap((text, index) => [text, ...describeCrashesAt(index + 1)]),
    ...describeRejectedFollowers(part, looking, before, context),
    ...describeStillLooking(facts, context),
  ];
  const describesAllServers = looking.length > 0 && context.selection.server === undefined;
  const isElection = factsOfKind(part.facts, "joined").length < factsOfKind(part.facts, "looking").length;
  if (describesAllServers && isElection) {
    texts.push(...describeQuorum(part, before, context), ...describeEpoch(part, before, context));
  }
  return texts;
}

/** Only real logs have timestamps. A simulation has none. */
function isFromRealLogs(part: Part): boolean {
  return part.at !== undefined;
}

function hasLookingServers({ facts }: Part): boolean {
  return facts.some(({ kind }) => kind === "looking");
}

/** How many votes a quorum needs. Only the first election explains the rule and the weights. */
function describeQuorum(part: Part, before: readonly Part[], context: ExplainContext): string[] {
  const { explainMessages, messages, cluster } = context;
  const quorum = supportOf(cluster, []);
  const needsKnownNumberOfVotes = quorum.unit !== "groups" && !quorum.guessed;
  const isLaterElection = before.some(hasLookingServers);
  // In logs, servers come and go during one part, and a server that no line mentions may be up or down.
  if (isFromRealLogs(part) && needsKnownNumberOfVotes) {
    return [isLaterElection ? explainMessages.quorumReminder(quorum) : explainMessages.quorumSize(quorum)];
  }

  const running = cluster.servers.filter(({ sid, role }) => role === "participant" && !part.down.includes(sid));
  const pauses = Pauses.afterSteps([...before, part].flatMap(({ step }) => (step ? [step.action] : [])));
  const paused = running.filter(({ sid }) => pauses.has(sid)).length;
  const up = running.length - paused;
  if (isLaterElection) {
    return needsKnownNumberOfVotes ? [explainMessages.up(quorum, up, paused)] : [];
  }
  const texts = [explainMessages.needed(quorum, up, paused)];
  if (listHeavyVoters(cluster.servers).length > 0) texts.push(messages.weights(cluster.servers));
  return texts;
}

/** The facts that share a sentence. */
type LookingGroup = readonly [LookingFact, ...LookingFact[]];

function groupLooking(part: Part, looking: readonly LookingFact[]): LookingGroup[] {
  return groupBy(looking, ({ sid, t, from, reason, lost, electionEpoch, detail, inferred }) => {
    // Times in real logs never match exactly.
    const time = isFromRealLogs(part) ? undefined : t;
    const leftState = reason === "left" ? from : undefined;
    // The first start of a crash loop needs its own sentence, so that the crash can follow it.
    const startsAgain =
      reason === "start" && looking.some((one) => one.sid === sid && one.reason === reason && one.t < t);
    return `${time} ${reason} ${startsAgain} ${leftState} ${lost} ${electionEpoch} ${detail} ${inferred}`;
  });
}

/** How many groups are printed before a crash. In a simulation, the crash is the step itself, so it comes first. */
function placeCrash(crash: CrashedFact, groups: readonly LookingGroup[], part: Part): number {
  if (!isFromRealLogs(part)) return 0;
  const lastEarlier = groups.findLastIndex((group) => {
    // A group can hold several restarts of one server.
    const last = group.findLast(({ sid }) => sid === crash.sid);
    return last !== undefined && minOf(last.events) < minOf(crash.events);
  });
  return lastEarlier + 1;
}

function describeLooking(
  part: Part,
  groups: readonly LookingGroup[],
  before: readonly Part[],
  { explainMessages, messages, signs, explanation }: ExplainContext,
): string[] {
  return groups.map((group, index) => {
    const [{ from, reason, lost, electionEpoch, detail = "", inferred }] = group;
    // The first mention of "election epoch" also gives its other names, such as `n.round`.
    const isFirstMention = index === 0 && !before.some(hasLookingServers);
    const epoch = messages.election(electionEpoch, isFirstMention ? signs.electionEpoch : undefined);
    const isReasonInHeading = part.step && explanation.parts.length > 1 && (reason === "start" || reason === "restart");
    if (isReasonInHeading) return explainMessages.goesLooking(sidsOf(group), epoch);
    const after = spanOf(group.map(({ t }) => t - part.start));
    if (reason === "heard") {
      // A log that begins during an election does not show its epoch. The trace then has 0, which no election has.
      const knownEpoch = electionEpoch > 0 ? epoch : undefined;
      if (inferred) return explainMessages.heardLooking(sidsOf(group), knownEpoch, after);
      return explainMessages.seenLooking(sidsOf(group), knownEpoch, after, part.step !== null);
    }
    const hasVoteArrived = groups.slice(0, index).some(([other]) => other.reason === "heard" && other.inferred);
    const isStillStarting = hasVoteArrived && (reason === "start" || reason === "restart");
    const cause = { reason: sanitize(reason) as StateReason, from, lost, detail: sanitize(detail), isStillStarting };
    return explainMessages.looking(sidsOf(group), cause, epoch, after, part.step !== null);
  });
}

function describeRejectedFollowers(
  part: Part,
  looking: readonly LookingFact[],
  before: readonly Part[],
  { explainMessages }: ExplainContext,
): string[] {
  if (isFromRealLogs(part) || !looking.some(({ reason }) => reason === "leader-behind")) return [];
  const [last] = before.slice(-1);
  const refused = factsOfKind([...(last?.facts ?? []), ...part.facts], "refused");
  const earlier = before.flatMap(({ facts }) => factsOfKind(facts, "looking"));
  const behind = looking.filter(
    ({ sid, reason, lost }) =>
      reason === "leader-behind" &&
      !refused.some(({ from }) => from === sid) &&
      !earlier.some((other) => other.sid === sid && other.reason === reason && other.lost === lost),
  );
  return groupBy(behind, ({ lost }) => String(lost)).flatMap((group) => {
    const [{ lost }] = group;
    return lost === null ? [] : [explainMessages.zab.acceptedAhead(sidsOf(group), lost)];
  });
}

function describeStep({ step, facts }: Part, { explanation, messages, explainMessages }: ExplainContext): string[] {
  if (!step || explanation.parts.length > 1) return [];
  const { start, failed } = parseStep(step.action);
  const shown = facts.some(({ kind }) => kind === "crashed") || (start !== undefined && !failed);
  return shown ? [] : [explainMessages.sentence(sanitize(messages.step(1, 1, step.action)))];
}

export function firstDecisionTime({ facts }: Part): number | undefined {
  const times = facts.flatMap((fact) => (fact.kind === "decided" || fact.kind === "joined" ? [fact.t] : []));
  return times.length === 0 ? undefined : minOf(times);
}

/** These servers were still up for the voting. Always empty for a simulation. */
export function findCrashesAfterDecision(part: Part): CrashedFact[] {
  const decided = firstDecisionTime(part);
  if (!isFromRealLogs(part) || decided === undefined) return [];
  return factsOfKind(part.facts, "crashed").filter(({ t }) => t > decided);
}

function describeCrashes(all: readonly CrashedFact[], { explainMessages }: ExplainContext): string[] {
  const crashed = all.filter(({ bound }) => !bound);
  const undated = sidsOf(all.filter(({ bound }) => bound));
  const leader = crashed.find(({ from }) => from === "LEADING")?.sid;
  const others = crashed.filter(({ sid, from }) => sid !== leader && from !== "DOWN");
  const unable = sidsOf(crashed.filter(({ from }) => from === "DOWN"));
  return [
    ...(others.length > 0 || leader !== undefined ? [explainMessages.crashed(leader, sidsOf(others))] : []),
    ...(undated.length > 0 ? [explainMessages.stoppedByNow(undated)] : []),
    ...(unable.length > 0 ? [explainMessages.unable(unable)] : []),
  ];
}

function describeStillLooking(facts: readonly Fact[], context: ExplainContext): string[] {
  const groups = groupBy(factsOfKind(facts, "still-looking"), ({ vote, electionEpoch }) =>
    [electionEpoch, vote?.leader, vote?.zxid, vote?.peerEpoch].join(" "),
  );
  return groups.map((group) => {
    const [{ vote, electionEpoch }] = group;
    const text = vote && vote.leader !== null ? formatVote(vote, context) : undefined;
    return context.explainMessages.stillLooking(sidsOf(group), text, electionEpoch);
  });
}

function describeEpoch(part: Part, before: readonly Part[], { explainMessages }: ExplainContext): string[] {
  const epochOf = (facts: readonly Fact[]) => {
    const epochs = new Set(
      factsOfKind(facts, "initial-vote").flatMap(({ vote }) => (vote.leader === null ? [] : [vote.peerEpoch])),
    );
    return epochs.size === 1 ? [...epochs][0] : undefined;
  };
  const last = before.findLast(({ facts }) => facts.some(({ kind }) => kind === "established"));
  const established = last && factsOfKind(last.facts, "established").at(-1)?.epoch;
  const epoch = epochOf(part.facts);
  return epoch !== undefined && epoch === established ? [explainMessages.epochNow(epoch)] : [];
}
