/**
 * Checks the sections of an explanation: where they begin and end, that all their entries are true, and that nothing is
 * left out.
 */

import type { Explanation, Fact, Part } from "../../../../src/core/explain/explanation.ts";
import { RoundLogBuilder } from "../../../../src/core/rounds/round-log-builder.ts";
import type { TraceEvent, TraceLine } from "../../../../src/core/trace/format/events.ts";
import { assertEqual, assertTrue, checkLines } from "./assertions.ts";
import { checkFact } from "./check-fact.ts";
import type { SectionContext } from "./common-checks.ts";
import { compareReceivedVote, serverOf } from "./quorums.ts";
import { findReceiveEvent, type ReceivedVoteFact } from "./received-vote-facts.ts";
import { formatNotification, type ReferenceModel } from "./reference-model.ts";

const receivedVoteKinds: readonly Fact["kind"][] = [
  "vote-changed",
  "election-joined",
  "vote-lost",
  "agreed",
  "older-election",
  "not-counted",
  "reported",
];

/**
 * The kinds of explanation entries whose events must lie within their own section. Other kinds refer to earlier events
 * or to the section's end.
 */
const inSectionKinds: readonly Fact["kind"][] = [
  ...receivedVoteKinds,
  "looking",
  "crashed",
  "initial-vote",
  "quorum-reached",
  "wait-broken",
  "decided",
  "joined",
  "waited",
  "committed",
  "discovered",
  "refused",
  "synchronized",
  "acknowledged",
  "logged",
  "survived",
  "lost",
  "kept",
  "snapshot-vote",
];

/** Returns the range of trace lines that each section of the explanation covers. */
export function findSectionRanges({ parts }: Explanation, reading: ReferenceModel): SectionContext[] {
  const roundOf = tableRounds(reading.lines);
  const begins = parts.map((part, at) => {
    if (part.step) return part.step.events[0] ?? 0;
    const looking = part.facts.flatMap((fact) => (fact.kind === "looking" ? fact.events : []));
    return at === 0 ? 2 : Math.min(...looking);
  });
  return begins.map((begin, at) => {
    const end = (begins[at + 1] ?? reading.lastLine + 1) - 1;
    return { reading, begin, end, endsAt: parts[at]?.end ?? 0, roundOf };
  });
}

/** Maps each notification, vote and quorum in the trace to the round in which the tables show it. */
function tableRounds(lines: readonly TraceLine[]): Map<TraceEvent, number> {
  const [header, ...rest] = lines;
  if (header?.type !== "trace") throw new Error("no header");
  const builder = new RoundLogBuilder(header, false);
  for (const line of rest) if (line.type !== "trace" && line.type !== "result") builder.add(line);
  const sections = builder.close();
  const rounds = sections.flatMap((section) => section.rounds);
  return new Map(
    rounds.flatMap(({ round, rows }) =>
      rows.flatMap(({ heard, castBefore, cast, reached }) =>
        [...heard.map(({ event }) => event), ...castBefore, cast, ...reached].flatMap(
          (event): [TraceEvent, number][] => (event ? [[event, round]] : []),
        ),
      ),
    ),
  );
}

/**
 * Checks a section of the explanation: its scenario step, and its start and end times.
 *
 * @throws Error if one of them is wrong
 */
export function checkPart(part: Part, place: SectionContext): void {
  const { reading, begin, end } = place;
  if (part.step) {
    checkLines(part.step.events, reading);
    assertEqual({ type: "step", ...pickStepFields(part.step) }, pickStepFields(reading.eventAt(begin)), "step");
  } else if (begin > 2) {
    const event = reading.eventAt(begin);
    assertTrue(
      event?.type === "state" && event.to === "LOOKING",
      "a part without a step begins when a server becomes LOOKING",
    );
  }
  assertEqual(part.start, reading.eventAt(begin)?.t, "start of the part");
  // A section may end either at its last event, or at the next scenario step or the result.
  const ends = [reading.eventAt(end)?.t, (reading.eventAt(end + 1) ?? reading.result)?.t];
  assertTrue(ends.includes(part.end), `the part ends at ${ends}, not ${part.end}`);
  const down = [...reading.after(end).values()].filter(({ state }) => state === "DOWN").map(({ sid }) => sid);
  assertEqual(part.down, down, "servers that are down");
}

function pickStepFields(step: object | undefined): object {
  const { type = "step", index, action } = (step ?? {}) as { type?: string; index?: number; action?: object };
  return { type, index, action };
}

/** The kinds of explanation entries that describe what happens after a decision. */
const afterDecisionKinds: readonly string[] = [
  "established",
  "discovered",
  "refused",
  "synchronized",
  "acknowledged",
  "survived",
  "lost",
  "kept",
  "snapshot-vote",
];

/**
 * Checks one entry of the explanation.
 *
 * @throws Error if the entry is false or is in the wrong section
 */
export function checkPartFact(fact: Fact, place: SectionContext): void {
  checkFact(fact, place);
  if (!inSectionKinds.includes(fact.kind)) return;
  const last = fact.events.at(-1) ?? 0;
  // The consequences of an election belong to its section, even if they end when other servers are LOOKING again.
  const goesOn = afterDecisionKinds.includes(fact.kind);
  assertTrue(
    last >= place.begin && (goesOn || last <= place.end),
    `line ${last} is within lines ${place.begin} to ${place.end}`,
  );
}

/**
 * Returns everything in the trace that the explanation should mention but omits, or mentions twice. The list is empty
 * if the explanation is complete.
 */
export function findOmissions(
  { parts }: Explanation,
  places: readonly SectionContext[],
  reading: ReferenceModel,
): string[] {
  const mentionCounts = new Map<string, number>();
  const countMention = (what: string) => mentionCounts.set(what, (mentionCounts.get(what) ?? 0) + 1);
  parts.forEach((part, at) => {
    const place = places[at];
    for (const fact of part.facts) {
      if (place) for (const what of listMentions(fact, place, `part ${part.number}`)) countMention(what);
    }
  });
  const problems: string[] = [];
  const known = new Set<string>();
  const expectOnce = (what: string) => {
    known.add(what);
    const times = mentionCounts.get(what) ?? 0;
    if (times !== 1) problems.push(`${what}: mentioned ${times} times`);
  };
  for (const { line, event } of reading.events) {
    if (event.type === "step") continue;
    if (event.type === "vote" || event.type === "decide" || event.type === "commit")
      expectOnce(`${event.type} on line ${line}`);
    if (event.type === "timeout") expectOnce(`timeout on line ${line}`);
    // Only the leader's start of the broadcast phase must be mentioned. Servers that begin to serve later have just
    // joined it.
    const isServing = event.type === "phase" && event.phase === "broadcast";
    if (isServing && event.sid === event.detail.leader) expectOnce(`phase on line ${line}`);
    const isSynchronizing =
      event.type === "phase" && event.phase === "synchronization" && event.sid !== event.detail.leader;
    if (isSynchronizing && event.detail.mode !== undefined) expectOnce(`phase on line ${line}`);
    if (event.type === "phase") known.add(`phase on line ${line}`);
    if (event.type === "refuse") expectOnce(`refuse on line ${line}`);
    if (event.type === "epoch" && event.heard) expectOnce(`epoch on line ${line}`);
    if (event.type === "state" && (event.to === "LOOKING" || event.to === "DOWN")) expectOnce(`state on line ${line}`);
    if (event.type !== "receive" || event.from === event.sid) continue;
    const before = reading.server(event.sid, line - 1);
    if (before.state !== "LOOKING") continue;
    const what = `receive on line ${line}`;
    if (!before.heard.has(formatNotification(event))) expectOnce(what);
    else if ((mentionCounts.get(what) ?? 0) > 1) problems.push(`${what}: mentioned more than once`);
    known.add(what);
    const better = before.vote && compareReceivedVote(reading.cluster, event.vote, before.vote).wins;
    // In a truncated trace, the vote change that ended the quorum may be missing after the last line.
    const casts = line < reading.lastLine;
    if (before.tally?.quorum && before.finalizing && better && event.outcome === "adopted" && casts) {
      expectOnce(`wait broken on line ${line}`);
    }
  }
  places.forEach(({ begin, end }, at) => {
    for (const { sid, state } of reading.after(begin - 1).values()) {
      // A server that crashes at the start of the scenario step is no longer LOOKING.
      const crashes = reading.events.some(
        ({ line, event }) =>
          line >= begin && line <= end && event.type === "state" && event.sid === sid && event.to === "DOWN",
      );
      if (state === "LOOKING" && !crashes) expectOnce(`${sid} still looks in part ${at + 1}`);
    }
    for (const { sid, state, vote, tally } of reading.after(end).values()) {
      // Some LOOKING servers need no entry about a missing quorum. An observer has no vote of its own, and a vote at
      // the end of a truncated trace has not been counted yet. Neither is an entry needed if a leader refuses the
      // server forever and the simulation stops retrying.
      const isRefused = reading.events.some(
        ({ event }) => event.type === "refuse" || (event.type === "state" && event.reason === "leader-behind"),
      );
      const isCounted = tally !== undefined || (reading.result !== undefined && !isRefused);
      const votes = serverOf(reading.cluster, sid)?.role === "participant" && isCounted;
      if (state === "LOOKING" && vote !== null && vote.leader !== null && votes)
        expectOnce(`what ${sid} is short of in part ${at + 1}`);
    }
  });
  for (const what of mentionCounts.keys())
    if (!known.has(what) && !/^(wait|what)/.test(what)) problems.push(`${what}: mentioned, but not expected`);
  return problems;
}

function listMentions(fact: Fact, place: SectionContext, part: string): string[] {
  const { reading, begin } = place;
  const at = (type: TraceEvent["type"]) =>
    fact.events
      .filter((line) => line >= begin && reading.eventAt(line)?.type === type)
      .map((line) => `${type} on line ${line}`);
  switch (fact.kind) {
    case "looking":
    case "crashed":
      return at("state").slice(-1);
    case "initial-vote":
      return at("vote").slice(-1);
    case "vote-changed":
    case "election-joined":
      return [`receive on line ${findReceiveEvent(fact, place).line}`, ...at("vote").slice(-1)];
    case "vote-lost":
    case "agreed":
    case "older-election":
    case "not-counted":
    case "reported":
      return [`receive on line ${findReceiveEvent(fact as ReceivedVoteFact, place).line}`];
    case "decided":
    case "joined":
      return at("decide").slice(-1);
    case "waited":
      return at("timeout");
    case "established":
      return at("phase");
    case "committed":
      return at("commit").slice(-1);
    case "discovered":
      return at("epoch").filter((_, index) => {
        const events = fact.events
          .flatMap((line) => reading.eventAt(line) ?? [])
          .filter(({ type }) => type === "epoch");
        const event = events[index];
        return event?.type === "epoch" && event.heard !== undefined;
      });
    case "synchronized":
      return at("phase");
    case "refused":
      return at("refuse");
    case "wait-broken":
      return at("receive")
        .slice(-1)
        .map((what) => what.replace("receive", "wait broken"));
    case "still-looking":
      return [`${fact.sid} still looks in ${part}`];
    case "short":
      return fact.sids.map((sid) => `what ${sid} is short of in ${part}`);
    default:
      return [];
  }
}
