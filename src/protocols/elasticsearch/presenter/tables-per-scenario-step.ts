import { serverCell } from "../../../messages/format-server-lists.ts";
import type { Language } from "../../../messages/languages.ts";
import type { Block, Cell, CellLine } from "../../../render/document.ts";
import type { Symbols } from "../../../render/style.ts";
import { groupBy } from "../../../trace/lists.ts";
import type { Range } from "../../../trace/trace-view.ts";
import type { Section } from "../../presenter.ts";
import type { ZenEvent } from "../algorithm/events.ts";
import { isDecidedByStateVersion } from "../explain/candidate-ranking.ts";
import {
  collectFacts,
  listZenEvents,
  type ZenStatement,
  type ZenTrace,
} from "../explain/events-to-explanation-entries.ts";
import type { RoundFact, ZenFact } from "../explain/explanation-types.ts";
import { mastersWithFollowersAt } from "../explain/two-masters-at-once.ts";
import { fullMessagesOf, type ZenFactFormatter } from "../translations.ts";

export function renderSection(
  section: Section<ZenEvent & { readonly t: number }>,
  trace: ZenTrace,
  language: Language,
  signs: Symbols,
): Block[] {
  const words = fullMessagesOf(language);
  const statements = collectFacts(trace, section);
  const before = statements.filter(({ fact }) => introductoryKinds.has(fact.kind)).map(({ fact }) => words.say(fact));
  const rounds = statements.flatMap(({ fact, lines }) => (fact.kind === "round" ? [{ fact, lines }] : []));
  const head = words.columns;
  const rows = rounds.map(({ fact, lines }): Cell[] => [
    [{ text: serverCell(fact.sids) }],
    [{ text: formatCandidates(fact, trace) }],
    [{ text: words.enough(fact.sees.length, fact.need), ...(fact.sees.length < fact.need && { tone: "lost" }) }],
    [{ text: words.chooses(fact) }],
    outcomeCell(trace, fact, lines, section, words, signs),
  ]);
  const sides = mastersWithFollowersAt(trace, section.to);
  const tone = sides.length === 1 ? "strong" : "bad";
  return [
    ...before.map((text): Block => ({ kind: "line", text })),
    ...(rows.length > 0 ? [{ kind: "table", table: { head, rows, flexible: 4 } } as const] : []),
    { kind: "line", text: words.say({ kind: "sides", sides }), tone },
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
  words: ZenFactFormatter,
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
  const groups = groupBy(sids, (sid) => words.came(next(sid), 1));
  const repeatPrefix = times > 1 ? `${words.times(times)} ${signs.dot} ` : "";
  return groups.map(([first, ...rest]): CellLine => {
    const text = words.came(next(first), rest.length + 1);
    return {
      text: repeatPrefix + (groups.length === 1 ? text : words.each(serverCell([first, ...rest]), text)),
    };
  });
}

const roundOutcomeTypes: ReadonlySet<string> = new Set(["state", "again", "pinged"]);
