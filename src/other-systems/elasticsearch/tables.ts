import { groupBy } from "../../core/lists.ts";
import { serverCell } from "../../core/messages/format-server-lists.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { Block, Cell, CellLine } from "../../core/render/document.ts";
import type { ElectionTableCell } from "../../core/render/election-table/table.ts";
import type { Symbols } from "../../core/render/style.ts";
import type { Occurrence } from "../../core/trace/leaderships.ts";
import { type Range, viewOf } from "../../core/trace/trace-view.ts";
import { renderProtocolElectionTable, renderReasons } from "../election-table.ts";
import type { ElectionTableOptions, Section } from "../presenter.ts";
import type { ProtocolRow } from "../step-rows.ts";
import type { PingRoundEvent, ZenEvent } from "./events.ts";
import {
  countEligibleNodes,
  explain,
  isDecidedByStateVersion,
  mastersWithFollowersAt,
  minimumMasterNodesOf,
  ordersByStateVersion,
} from "./explain.ts";
import {
  collectFacts,
  listZenEvents,
  type RoundFact,
  type ZenFact,
  type ZenStatement,
  type ZenTrace,
} from "./facts.ts";
import type { Messages } from "./messages.en.ts";
import { fullMessagesOf, messagesOf, type ZenFactFormatter } from "./translations.ts";

type TableMessages = Messages["electionTable"];

export function renderSection(
  section: Section<ZenEvent & { readonly t: number }>,
  trace: ZenTrace,
  language: Language,
  signs: Symbols,
): Block[] {
  const messages = fullMessagesOf(language);
  const statements = collectFacts(trace, section);
  const before = statements
    .filter(({ fact }) => introductoryKinds.has(fact.kind))
    .map(({ fact }) => messages.say(fact));
  const rounds = statements.flatMap(({ fact, lines }) => (fact.kind === "round" ? [{ fact, lines }] : []));
  const head = messages.columns;
  const rows = rounds.map(({ fact, lines }): Cell[] => [
    [{ text: serverCell(fact.sids) }],
    [{ text: formatCandidates(fact, trace) }],
    [{ text: messages.enough(fact.sees.length, fact.need), ...(fact.sees.length < fact.need && { tone: "lost" }) }],
    [{ text: messages.chooses(fact) }],
    outcomeCell(trace, fact, lines, section, messages, signs),
  ]);
  const sides = mastersWithFollowersAt(trace, section.to);
  const tone = sides.length === 1 ? "strong" : "bad";
  return [
    ...before.map((text): Block => ({ kind: "line", text })),
    ...(rows.length > 0 ? [{ kind: "table", table: { head, rows, flexible: 4 } } as const] : []),
    { kind: "line", text: messages.say({ kind: "sides", sides }), tone },
  ];
}

const introductoryKinds: ReadonlySet<ZenFact["kind"]> = new Set(["lost", "removed", "stepped-down", "another-master"]);

/** Versions are shown only if they affected the ranking, as in `S2 (v5),S1 (v4)`. */
function formatCandidates({ sees, versions }: RoundFact, trace: ZenTrace): string {
  if (!isDecidedByStateVersion(trace, versions)) return serverCell(sees);
  return sees.map((sid, at) => `S${sid} (v${versions[at]})`).join(",");
}

function outcomeCell(
  trace: ZenTrace,
  { sids, times }: RoundFact,
  lines: ZenStatement["lines"],
  range: Range,
  messages: ZenFactFormatter,
  signs: Symbols,
): Cell {
  const nodeEvents = listZenEvents(trace, range).flatMap(({ event, line }) =>
    "sid" in event ? [{ event, line }] : [],
  );
  const next = (sid: number) => {
    const last = nodeEvents.findLast(({ event, line }) => event.sid === sid && lines.includes(line))?.line ?? 0;
    return nodeEvents.find(({ event, line }) => line > last && event.sid === sid && roundOutcomeTypes.has(event.type))
      ?.event;
  };
  const groups = groupBy(sids, (sid) => messages.came(next(sid), 1));
  const repeatPrefix = times > 1 ? `${messages.times(times)} ${signs.dot} ` : "";
  return groups.map(([first, ...rest]): CellLine => {
    const text = messages.came(next(first), rest.length + 1);
    return {
      text: repeatPrefix + (groups.length === 1 ? text : messages.each(serverCell([first, ...rest]), text)),
    };
  });
}

const roundOutcomeTypes: ReadonlySet<string> = new Set(["state", "again", "pinged"]);

export function renderZenElectionTable(trace: ZenTrace, options: ElectionTableOptions): Block[] {
  const messages = messagesOf(options.language).electionTable;
  const eligible = countEligibleNodes(trace);
  const view = viewOf(trace);
  const initialCells = trace.header.cluster.servers.map(({ sid }): [number, { looks: string }] => [
    sid,
    { looks: messages.pings },
  ]);
  const looking = view.trackPerServer(new Map(initialCells), (event) => {
    if (event.type === "state") return { looks: messages.pings };
    return event.type === "pinged" ? { looks: describeChoice(event, messages) } : undefined;
  });
  const sidesByIndex = new Map<number, ReturnType<typeof mastersWithFollowersAt>>();
  return renderProtocolElectionTable(trace, options, {
    leaderTitle: "master",
    above: [messages.needed(eligible, minimumMasterNodesOf(trace), ordersByStateVersion(trace))],
    votesHeading: messages.seen,
    cell(sid, { state }, index) {
      if (state === "LEADING") return { text: messages.master, tone: "leads" };
      if (state === "LOOKING") return { text: looking.of(sid, index)?.looks ?? messages.pings };
      const sides = sidesByIndex.get(index) ?? mastersWithFollowersAt(trace, index);
      sidesByIndex.set(index, sides);
      const own = sides.find(({ nodes }) => nodes.includes(sid));
      return own && sides.length > 1
        ? { text: messages.followsWhom(own.master), withoutLeader: messages.follows }
        : { text: messages.follows };
    },
    rows: (segment) => buildAttemptRows(trace, segment, eligible, messages, options.signs.check),
    below(segments) {
      const shown = new Set(segments.map(({ number }) => number));
      const parts = explain(trace).parts.filter((_, at) => at >= view.steps.length || shown.has(at + 1));
      return renderReasons(parts, messages.reasons);
    },
  });
}

/** Each node chooses on its own timer. Choices that are less than this far apart count as one attempt. */
const sameAttemptMs = 1_000;

type Ping = Occurrence<PingRoundEvent & { readonly t: number }>;

/** One row per attempt. Consecutive identical attempts share a row. */
function buildAttemptRows(
  trace: ZenTrace,
  range: Range,
  eligible: number,
  messages: TableMessages,
  check: string,
): ProtocolRow[] {
  const attempts: Ping[][] = [];
  for (const ping of viewOf(trace).ofType("pinged", range)) {
    // Joining an existing master is not an election attempt.
    if (ping.event.why === "named") continue;
    const last = attempts.at(-1);
    const isSame =
      last &&
      ping.event.t - (last[0]?.event.t ?? 0) < sameAttemptMs &&
      last.every(({ event }) => event.sid !== ping.event.sid);
    if (isSame) last.push(ping);
    else attempts.push([ping]);
  }
  const rows: (ProtocolRow & { readonly looks: string; readonly first: number })[] = [];
  attempts.forEach((pings, at) => {
    const row = rowOf(pings, at + 1, eligible, messages, check);
    const before = rows.at(-1);
    if (before?.looks !== row.looks) rows.push(row);
    else rows[rows.length - 1] = { ...before, label: messages.attempts(before.first, at + 1) };
  });
  return rows;
}

function describeChoice({ chosen }: Pick<PingRoundEvent, "chosen">, messages: TableMessages): string {
  return chosen === null ? messages.nobody : messages.chooses(chosen);
}

function rowOf(pings: readonly Ping[], number: number, eligible: number, messages: TableMessages, check: string) {
  const cells = new Map(
    pings.map(({ event }): [number, ElectionTableCell] => {
      return [event.sid, { text: describeChoice(event, messages) }];
    }),
  );
  const maxNodesSeen = Math.max(...pings.map(({ event }) => event.sees.length));
  const hasQuorum = pings.some(({ event }) => event.sees.length >= event.need);
  return {
    index: pings[0]?.index ?? 0,
    label: messages.attempts(number, number),
    cells,
    count: messages.count(maxNodesSeen, eligible, hasQuorum ? check : undefined),
    hasQuorum,
    first: number,
    looks: JSON.stringify([[...cells].sort(([a], [b]) => a - b), maxNodesSeen]),
  };
}
