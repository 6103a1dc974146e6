import type { Block } from "../../../../render/blocks.ts";
import { viewOf } from "../../../../trace/view/trace-view.ts";
import type { BoardOptions } from "../../../api/presenter.ts";
import { protocolBoard } from "../../../board/board.ts";
import type { ZenTrace } from "../../explain/collect-facts.ts";
import { eligibleIn, explain, needIn } from "../../explain/explain.ts";
import { sidesAt } from "../../explain/masters.ts";
import { isByVersion } from "../../explain/order.ts";
import type { ZenBoardWords } from "../en/board.ts";
import { textsOf } from "../messages.ts";
import { attemptRows, choiceText } from "./rows.ts";

/** An election of masters on one screen: a row an attempt, and why it came so. */
export function board(trace: ZenTrace, options: BoardOptions): Block[] {
  const words = textsOf(options.language).board;
  const eligible = eligibleIn(trace);
  const view = viewOf(trace);
  const atFirst = trace.header.cluster.servers.map(({ sid }): [number, { looks: string }] => [
    sid,
    { looks: words.pings },
  ]);
  const looking = view.follow(new Map(atFirst), (event) => {
    if (event.type === "state") return { looks: words.pings };
    return event.type === "pinged" ? { looks: choiceText(event, words) } : undefined;
  });
  return protocolBoard(trace, options, {
    leaderTitle: "master",
    above: [words.needed(eligible, needIn(trace), isByVersion(trace))],
    counts: words.seen,
    cell(sid, { state }, index) {
      if (state === "LEADING") return { text: words.master, tone: "leads" };
      if (state === "LOOKING") return { text: looking.of(sid, index)?.looks ?? words.pings };
      const sides = sidesAt(trace, index);
      const own = sides.find(({ nodes }) => nodes.includes(sid));
      return own && sides.length > 1 ? { text: words.followsWhom(own.master) } : { text: words.follows };
    },
    rows: (segment) => attemptRows(trace, segment, eligible, words, options.signs.check),
    below: (segments) => reasons(trace, new Set(segments.map(({ number }) => number)), words),
  });
}

/** Why masters were chosen, given up, or several; each rule is told once. */
function reasons(trace: ZenTrace, shown: ReadonlySet<number>, { reasons: say }: ZenBoardWords): Block[] {
  const told = new Set<string>();
  const isNew = (rule: string) => !told.has(rule) && told.add(rule).has(rule);
  const { steps } = viewOf(trace);
  const parts = explain(trace).parts.filter((_, at) => at >= steps.length || shown.has(at + 1));
  const texts = parts.flatMap((part) => part.told.flatMap(({ fact }) => say[fact.kind]?.(fact as never, isNew) ?? []));
  return texts.map((text): Block => ({ kind: "line", text }));
}
