import { groupBy, sidsOf } from "../../lists.ts";
import type { Block } from "../../render/document.ts";
import { buildFailedExpectationBlocks } from "../../render/headings.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import { isQuorum } from "../../trace/cluster/quorum.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../trace/trace-view.ts";
import { formatList, type MemberLists } from "./lists.ts";
import type { ResizeOutcome } from "./outcome.ts";
import { describeEffects, describeOutcome, describeStep, explainOutcome, type Wording } from "./verdict.ts";

export function renderResizeExplanation(
  view: ZooKeeperView,
  outcome: ResizeOutcome,
  wording: Wording,
  only: number | undefined,
): Block[] {
  const { messages, resizeMessages } = wording;
  const steps = view.steps.filter(({ number }) => number === (only ?? number));
  const entries = steps.map((segment): Block => {
    const clauses = [
      describeStep(segment.step.action, wording),
      ...describeStepResult(segment, view, outcome, wording),
    ];
    return {
      kind: "entry",
      label: resizeMessages.step(segment.number),
      text: messages.sentences(clauses.map(resizeMessages.sentence)),
    };
  });
  const groups = groupBy(
    sidsOf(view.trace.header.cluster.servers).filter((sid) => view.servers.of(sid, 0)?.state !== "DOWN"),
    (sid) => formatList(outcome.lists.of(sid, 0)),
  );
  const initial = groups.map((sids) =>
    resizeMessages.sentence(resizeMessages.haveList(sids, formatList(outcome.lists.of(sids[0], 0)))),
  );
  return [
    { kind: "line", text: messages.ends(describeOutcome(outcome, wording)), tone: "strong" },
    ...explainOutcome(outcome, wording).map((text): Block => ({ kind: "line", text })),
    ...buildFailedExpectationBlocks(view.trace, messages.expected),
    { kind: "heading", text: resizeMessages.happened },
    ...(initial.length > 0 && only === undefined
      ? [{ kind: "entry", label: messages.first, text: messages.sentences(initial) } as const]
      : []),
    ...entries,
  ];
}

/** Returns clauses, not sentences. */
export function describeStepResult(
  segment: ZooKeeperSegment,
  view: ZooKeeperView,
  outcome: ResizeOutcome,
  wording: Wording,
): string[] {
  const { resizeMessages } = wording;
  const { lists } = outcome;
  const { to } = segment;
  const timeline = timelineOf(view);
  const states = view.ofType("state", segment);
  const started = states
    .filter(({ event }) => event.members && !parseStep(segment.step?.action).members)
    .map(({ event }) => event);
  const leadership = states.flatMap(({ event, index }) => {
    const { sid, from, to: state } = event;
    if (from === "LEADING" && state === "LOOKING") return [resizeMessages.stepsDown(sid)];
    const decision = state === "LEADING" && view.ofType("decide", { from: segment.from, to: index }).at(-1);
    return decision ? [resizeMessages.elected(lists.supportFor(sid, decision.event.supporters, index))] : [];
  });
  const changed = sidsOf(states.map(({ event }) => event)).filter((sid, at, all) => all.indexOf(sid) === at);
  const following = changed.flatMap((sid) => {
    const now = timeline.serverAt(sid, to);
    if (!("leader" in now) || now.leader === null) return [];
    return [{ sid, leader: now.leader, isListed: lists.of(now.leader, to).includes(sid) }];
  });
  const looking = changed.flatMap((sid) =>
    timeline.stateAt(sid, to) === "LOOKING" ? [{ sid, why: explainLooking(sid, to, view, lists, wording) }] : [],
  );
  return [
    ...groupBy(started, ({ members }) => String(members)).map((same) =>
      resizeMessages.haveList(sidsOf(same), formatList(same[0].members ?? [])),
    ),
    // A livelock elects the same leaders again and again.
    ...new Set(leadership),
    ...groupBy(following, ({ leader, isListed }) => `${leader} ${isListed}`).map((same) =>
      resizeMessages.follow(sidsOf(same), same[0].leader, same[0].isListed),
    ),
    ...groupBy(looking, ({ why }) => why.join()).map((same) => resizeMessages.looking(sidsOf(same), same[0].why)),
    ...describeEffects(segment, outcome, wording),
  ];
}

/** Why a server cannot join each serving leader, if its list is a reason (FastLeaderElection.lookForLeader). */
function explainLooking(
  sid: number,
  moment: number,
  view: ZooKeeperView,
  lists: MemberLists,
  { resizeMessages }: Wording,
): string[] {
  const timeline = timelineOf(view);
  const list = formatList(lists.of(sid, moment));
  return sidsOf(view.trace.header.cluster.servers).flatMap((leader) => {
    if (timeline.serverAt(leader, moment).kind !== "leads") return [];
    if (!lists.of(sid, moment).includes(leader)) return [resizeMessages.leaderUnlisted(leader, list)];
    const support = lists.supportFor(sid, [leader, ...timeline.followersAt(leader, moment)], moment);
    return isQuorum(support) ? [] : [resizeMessages.tooFew(leader, support, list)];
  });
}
