import { numbers } from "../../../locales/shared/steps.ts";
import { clean } from "../../../text/sanitize.ts";
import { minOf } from "../../../trace/cluster/extremes.ts";
import { sidsOf } from "../../../trace/cluster/sids.ts";
import type { StateReason } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { CrashedFact, Fact, LookingFact, Part } from "../../facts/explanation.ts";
import { spanOf } from "../rounds/decisions.ts";
import { type Context, ofKind, voteOf } from "./context.ts";

/** What brought a part about: the step, who crashed, who began to look and why, and what it takes to elect. */
export function startText(part: Part, facts: readonly Fact[], before: readonly Part[], context: Context): string[] {
  const { words, explanation, selection } = context;
  const looking = ofKind(facts, "looking");
  const everybody = looking.length > 0 && selection.server === undefined;
  const texts = [
    ...stepTexts(part, context),
    ...crashes(part, facts, context),
    ...lookingTexts(part, looking, before, context),
    ...turnedAway(part, looking, before, context),
    ...stillLooking(facts, context),
  ];
  const isElection = ofKind(part.facts, "joined").length < ofKind(part.facts, "looking").length;
  if (everybody && isElection) {
    const voters = explanation.servers.filter(({ role }) => role === "participant");
    const later = crashedLater(part).map(({ sid }) => sid);
    const running = voters.filter(({ sid }) => later.includes(sid) || !part.down.includes(sid)).length;
    const isFirst = !before.some(({ facts: others }) => others.some(({ kind }) => kind === "looking"));
    const paused = voters.filter(({ sid }) => !part.down.includes(sid) && isPaused(sid, [...before, part])).length;
    const count = (isFirst ? words.needed : words.up)(explanation.quorum, running - paused, paused);
    // With groups a number of servers says nothing.
    texts.push(...(count === "" ? [] : [count]), ...epochTexts(part, before, context));
  }
  return texts;
}

/** Whether a step has stopped the server in the middle, and none has let it continue or ended it since. */
function isPaused(sid: number, parts: readonly Part[]): boolean {
  const names = (value: unknown) => numbers(value).includes(sid);
  const last = parts.findLast(({ step }) => {
    const { pause, resume, fail, restart } = step?.action ?? {};
    return [pause, resume, fail, restart].some(names);
  });
  return names(last?.step?.action["pause"]);
}

/** Who began to look, and why. */
function lookingTexts(
  part: Part,
  looking: readonly LookingFact[],
  before: readonly Part[],
  { words, messages, signs, explanation }: Context,
): string[] {
  // Its other names are told once.
  let also = before.some(({ facts }) => ofKind(facts, "looking").length > 0) ? "" : signs.electionEpoch;
  // No two lines of a log are from the same moment.
  const time = (t: number) => (part.at === undefined ? t : "");
  const same = ({ t, reason, lost, electionEpoch, detail }: LookingFact) =>
    `${time(t)} ${reason} ${lost} ${electionEpoch} ${detail}`;
  return groupBy(looking, same).map((group) => {
    const [{ reason, lost, electionEpoch, detail = "" }] = group;
    const epoch = messages.election(electionEpoch, also);
    also = "";
    // A step that starts servers is told in its heading.
    const said = part.step && explanation.parts.length > 1 && (reason === "start" || reason === "restart");
    if (said) return words.goesLooking(sidsOf(group), epoch);
    const after = spanOf(group.map(({ t }) => t - part.start));
    return words.looking(sidsOf(group), clean(reason) as StateReason, lost, epoch, after, clean(detail));
  });
}

/** Who can never follow its leader, because of its acceptedEpoch; who is turned away for its history is told there. */
function turnedAway(
  part: Part,
  looking: readonly LookingFact[],
  before: readonly Part[],
  { words }: Context,
): string[] {
  if (part.at !== undefined) return [];
  const [last] = before.slice(-1);
  const refused = ofKind([...(last?.facts ?? []), ...part.facts], "refused");
  const earlier = before.flatMap(({ facts }) => ofKind(facts, "looking"));
  const behind = looking.filter(
    ({ sid, reason, lost }) =>
      reason === "leader-behind" &&
      !refused.some(({ from }) => from === sid) &&
      !earlier.some((other) => other.sid === sid && other.reason === reason && other.lost === lost),
  );
  return groupBy(behind, ({ lost }) => String(lost)).flatMap((group) => {
    const [{ lost }] = group;
    return lost === null ? [] : [words.zab.acceptedAhead(sidsOf(group), lost)];
  });
}

/** The step, where its heading does not say it and the facts do not show it. */
function stepTexts({ step, facts }: Part, { explanation, messages, words }: Context): string[] {
  if (!step || explanation.parts.length > 1) return [];
  const shown = facts.some(({ kind }) => kind === "crashed") || step.action["start"] !== undefined;
  return shown ? [] : [words.sentence(clean(messages.step(1, 1, step.action)))];
}

/** When the first server of a part decided, in ms. */
export function decidedAt({ facts }: Part): number | undefined {
  const times = facts.flatMap((fact) => (fact.kind === "decided" || fact.kind === "joined" ? [fact.t] : []));
  return times.length === 0 ? undefined : minOf(times);
}

/** Crashes that a log tells after the first decision: until then these servers took part. */
export function crashedLater(part: Part): CrashedFact[] {
  const decided = decidedAt(part);
  if (part.at === undefined || decided === undefined) return [];
  return ofKind(part.facts, "crashed").filter(({ t }) => t > decided);
}

/** Who is gone, the leader of them first. */
function crashes(part: Part, facts: readonly Fact[], { words }: Context): string[] {
  const later = crashedLater(part);
  const crashed = ofKind(facts, "crashed").filter((fact) => !later.includes(fact));
  if (crashed.length === 0) return [];
  const leader = crashed.find(({ from }) => from === "LEADING")?.sid;
  const others = crashed.filter(({ sid, from }) => sid !== leader && from !== "DOWN");
  const unable = sidsOf(crashed.filter(({ from }) => from === "DOWN"));
  return [
    ...(others.length > 0 || leader !== undefined ? [words.crashed(leader, sidsOf(others))] : []),
    ...(unable.length > 0 ? [words.unable(unable)] : []),
  ];
}

function stillLooking(facts: readonly Fact[], context: Context): string[] {
  const groups = groupBy(ofKind(facts, "still-looking"), ({ vote, electionEpoch }) =>
    [electionEpoch, vote?.leader, vote?.zxid, vote?.peerEpoch].join(" "),
  );
  return groups.map((group) => {
    const [{ vote, electionEpoch }] = group;
    const text = vote && vote.leader !== null ? voteOf(vote, context) : undefined;
    return context.words.stillLooking(sidsOf(group), text, electionEpoch);
  });
}

/** The epoch of the votes, where it is not the one of the election before. */
function epochTexts(part: Part, before: readonly Part[], { words }: Context): string[] {
  const epochOf = (facts: readonly Fact[]) => {
    const epochs = new Set(
      ofKind(facts, "initial-vote").flatMap(({ vote }) => (vote.leader === null ? [] : [vote.peerEpoch])),
    );
    return epochs.size === 1 ? [...epochs][0] : undefined;
  };
  const last = before.findLast(({ facts }) => facts.some(({ kind }) => kind === "established"));
  const established = last && ofKind(last.facts, "established").at(-1)?.epoch;
  const epoch = epochOf(part.facts);
  return epoch !== undefined && epoch === established ? [words.epochNow(epoch)] : [];
}
