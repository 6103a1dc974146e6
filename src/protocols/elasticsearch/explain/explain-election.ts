import { viewOf } from "../../../trace/trace-view.ts";
import type { Part, ProtocolExplanation } from "../../presenter.ts";
import { majority } from "../algorithm/options.ts";
import { isDecidedByStateVersion, ordersByStateVersion } from "./candidate-ranking.ts";
import { collectFacts, listZenEvents, type ZenStatement, type ZenTrace } from "./events-to-explanation-entries.ts";
import type { NotMaster, ZenFact } from "./explanation-types.ts";
import { findMasterOverlaps, mastersWithFollowersAt } from "./two-masters-at-once.ts";

export function explain(trace: ZenTrace): ProtocolExplanation<ZenFact> {
  return {
    answer: answerOf(trace),
    parts: [...stepParts(trace), ...overlapPart(trace), ...explainWhyOthersLost(trace)],
    today: [{ kind: "today" }, { kind: "default" }, { kind: "left-out" }],
  };
}

export function countEligibleNodes({ header }: ZenTrace): number {
  return header.cluster.servers.filter(({ role }) => role !== "observer").length;
}

export function minimumMasterNodesOf(trace: ZenTrace): number {
  const { event } = listZenEvents(trace).findLast(({ event: { type } }) => type === "pinged") ?? {};
  if (event?.type === "pinged") return event.need;
  // Without a `pinged` event, only the scenario in the header has the value.
  const options = trace.header.cluster["elasticsearch"];
  const given = typeof options === "object" && options && "minimumMasterNodes" in options && options.minimumMasterNodes;
  return typeof given === "number" ? given : majority(countEligibleNodes(trace));
}

function electionOf(trace: ZenTrace, master: number) {
  const own = listZenEvents(trace).filter(({ event }) => "sid" in event && event.sid === master);
  const won = own.findLastIndex(({ event }) => event.type === "state" && event.reason === "elected");
  if (won < 0) return undefined;
  const before = own.slice(0, won);
  const round = before.findLast(({ event }) => event.type === "pinged");
  const joins = before.findLast(({ event }) => event.type === "joins");
  if (round?.event.type !== "pinged") return undefined;
  const have = joins?.event.type === "joins" ? joins.event.have : 1;
  const lines = [round, joins, own[won]].flatMap((one) => (one ? [one.line] : []));
  return { round: round.event, have, lines };
}

function answerOf(trace: ZenTrace): ZenStatement {
  const sides = mastersWithFollowersAt(trace, trace.events.length);
  const [side, other] = sides;
  const eligible = countEligibleNodes(trace);
  const need = minimumMasterNodesOf(trace);
  if (side && other) {
    const lines = sides.flatMap(({ master }) => electionOf(trace, master)?.lines.slice(-1) ?? []);
    return { fact: { kind: "two", sides, need, majority: majority(eligible) }, lines };
  }
  if (side) {
    const election = electionOf(trace, side.master);
    if (!election) return { fact: { kind: "stays", sid: side.master, nodes: side.nodes }, lines: [] };
    const { sees, versions } = election.round;
    const newest = isDecidedByStateVersion(trace, versions) ? versions[0] : undefined;
    const { have, lines } = election;
    const alike = newest === undefined && ordersByStateVersion(trace);
    return { fact: { kind: "master", sid: side.master, sees, newest, alike, have, need, eligible }, lines };
  }
  return noMasterFact(trace, need, eligible);
}

function noMasterFact(trace: ZenTrace, need: number, eligible: number): ZenStatement {
  const last = new Map<number, { sees: number; line: number }>();
  for (const { event, line } of listZenEvents(trace)) {
    if (event.type === "pinged") last.set(event.sid, { sees: event.sees.length, line });
    if (event.type === "state" && event.to === "DOWN") last.delete(event.sid);
  }
  const most = Math.max(0, ...[...last.values()].map(({ sees }) => sees));
  return { fact: { kind: "nobody", most, need, eligible }, lines: [...last.values()].map(({ line }) => line) };
}

function stepParts(trace: ZenTrace): Part<ZenFact>[] {
  const { steps } = viewOf(trace);
  return steps.map((step) => {
    const { action } = step.step;
    const statements = collectFacts(trace, step);
    const sides = mastersWithFollowersAt(trace, step.to);
    const lines = [step.lineOf(step.events.length - 1)];
    const aware = statements.some(({ fact }) => fact.kind === "another-master");
    const unaware = action["heal"] === true && sides.length > 1 && !aware;
    const masters = sides.map(({ master }) => master);
    return {
      heading: { kind: "step", number: step.number, of: steps.length, action },
      at: step.start,
      told: [
        ...statements,
        { fact: { kind: "sides", sides }, lines },
        ...(unaware ? [{ fact: { kind: "unaware", masters } as const, lines }] : []),
      ],
    };
  });
}

function overlapPart(trace: ZenTrace): Part<ZenFact>[] {
  const eligible = countEligibleNodes(trace);
  const need = minimumMasterNodesOf(trace);
  const statements = findMasterOverlaps(trace).map(({ lines, ...overlap }): ZenStatement => {
    return {
      fact: { kind: "overlap", ...overlap, cut: !trace.result, need, majority: majority(eligible), eligible },
      lines,
    };
  });
  return statements.length > 0 ? [{ heading: { kind: "overlaps" }, told: statements }] : [];
}

function explainWhyOthersLost(trace: ZenTrace): Part<ZenFact>[] {
  const [side, another] = mastersWithFollowersAt(trace, trace.events.length);
  const election = side && electionOf(trace, side.master);
  if (!trace.result || !side || another || !election) return [];
  const { sees, versions } = election.round;
  const { servers } = viewOf(trace);
  const isPaused = (sid: number) => servers.of(sid, trace.events.length)?.presence === "paused";
  const states = new Map(trace.result?.servers.map(({ sid, state }) => [sid, state]));
  const versionOf = (sid: number) => versions[sees.indexOf(sid)] ?? 0;
  const statements = trace.header.cluster.servers.flatMap(({ sid, role }) => {
    if (sid === side.master) return [];
    const why = (): NotMaster => {
      if (states.get(sid) === "DOWN") return "down";
      if (role === "observer") return "data-only";
      if (isPaused(sid)) return "paused";
      if (!sees.includes(sid)) return side.nodes.includes(sid) ? "late" : "unseen";
      return isDecidedByStateVersion(trace, versions) && versionOf(sid) < versionOf(side.master)
        ? "older-state"
        : "higher-id";
    };
    const fact: ZenFact = { kind: "not", why: why(), sid, than: side.master };
    return [{ fact, lines: election.lines.slice(0, 1), label: String(sid) }];
  });
  return statements.length > 0 ? [{ heading: { kind: "others" }, told: statements }] : [];
}
