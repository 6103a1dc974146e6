import type { Leadership } from "../../../trace/leaderships.ts";
import { type Range, viewOf } from "../../../trace/trace-view.ts";
import type { Statement } from "../../presenter.ts";
import { initialEpoch } from "../algorithm/initial-state.ts";
import type { KafkaFact } from "./explanation-types.ts";
import type { KafkaTrace } from "./trace-types.ts";

export function missingOrStaleControllerFacts(trace: KafkaTrace, step: Range): Statement<KafkaFact>[] {
  return [...vacantFacts(trace, step), ...staleFacts(trace, step)];
}

/** Only periods that begin and end within the scenario step. */
function vacantFacts(trace: KafkaTrace, { from, to }: Range): Statement<KafkaFact>[] {
  const { leaderships, vacancies } = viewOf(trace);
  return vacancies.flatMap(({ began, ended }): Statement<KafkaFact>[] => {
    if (!began || !ended || began.index < from || ended.index >= to) return [];
    if (!leaderships.some((leadership) => leadership.ended === began)) return [];
    return [{ fact: { kind: "vacant", ms: ended.event.t - began.event.t }, lines: [ended.line, began.line] }];
  });
}

/** Of two brokers that act as the controller, the one with the lower epoch has been replaced. */
function staleFacts(trace: KafkaTrace, step: Range): Statement<KafkaFact>[] {
  const { leaderships } = viewOf(trace);
  return leaderships.flatMap((newer, at) => {
    const { began } = newer;
    if (!began || began.index < step.from || began.index >= step.to) return [];
    const overlapping = leaderships.slice(0, at).filter(({ ended }) => !ended || ended.index > began.index);
    return overlapping.flatMap((older) => {
      const stale = epochOf(newer) < epochOf(older) ? newer : older;
      // An overlap of 0 ms does not count.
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
