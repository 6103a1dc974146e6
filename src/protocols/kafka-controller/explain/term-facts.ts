/** Who takes itself for the controller, and when nobody does, or two do. */
import type { Leadership } from "../../../trace/view/leaderships.ts";
import { type Range, viewOf } from "../../../trace/view/trace-view.ts";
import type { Statement } from "../../api/presenter.ts";
import { initialEpoch } from "../rules/initial-leader.ts";
import type { KafkaFact } from "./facts.ts";
import type { KafkaTrace } from "./trace.ts";

/** Of a step: how long nobody was the controller until somebody was, and who takes itself for it beside another. */
export function termFacts(trace: KafkaTrace, step: Range): Statement<KafkaFact>[] {
  return [...vacantFacts(trace, step), ...staleFacts(trace, step)];
}

/** Where a controller was lost and another elected within the step. */
function vacantFacts(trace: KafkaTrace, { from, to }: Range): Statement<KafkaFact>[] {
  const { leaderships, vacancies } = viewOf(trace);
  return vacancies.flatMap(({ began, ended }): Statement<KafkaFact>[] => {
    if (!began || !ended || began.index < from || ended.index >= to) return [];
    if (!leaderships.some((leadership) => leadership.ended === began)) return [];
    return [{ fact: { kind: "vacant", ms: ended.event.t - began.event.t }, lines: [ended.line, began.line] }];
  });
}

/** Whenever one comes to lead beside another: the one of the lower epoch has been replaced, and does not know it. */
function staleFacts(trace: KafkaTrace, step: Range): Statement<KafkaFact>[] {
  const { leaderships } = viewOf(trace);
  return leaderships.flatMap((newer, at) => {
    const { began } = newer;
    if (!began || began.index < step.from || began.index >= step.to) return [];
    const beside = leaderships.slice(0, at).filter(({ ended }) => !ended || ended.index > began.index);
    return beside.flatMap((older) => {
      const stale = epochOf(newer) < epochOf(older) ? newer : older;
      // Over in the ms in which it began: nobody noticed.
      return stale.ended?.event.t === began.event.t ? [] : [staleFact(trace, stale, began, step)];
    });
  });
}

function epochOf({ term }: Leadership): number {
  return term ?? initialEpoch;
}

function staleFact(
  trace: KafkaTrace,
  stale: Leadership,
  began: NonNullable<Leadership["began"]>,
  step: Range,
): Statement<KafkaFact> {
  const { sid, ended } = stale;
  const within = ended && ended.index < step.to;
  const last = viewOf(trace).steps.find(({ from, to }) => ended && ended.index >= from && ended.index < to);
  return {
    fact: {
      ...{ kind: "stale", sid, epoch: epochOf(stale) },
      ms: within ? ended.event.t - began.event.t : null,
      step: within ? null : (last?.number ?? null),
    },
    lines: [began.line, ...(ended ? [ended.line] : [])],
  };
}
