import { podOrderIn } from "../model/initial-states.ts";
import { createFirstStart, type WrittenStep } from "../model/written-step.ts";
import { type Scenario, withoutListedDown } from "./scenario.ts";

/** The setup for a Kubernetes file. Undefined for other input, and for pods that start together. A single pod has no order. */
export function startPodsInOrder(scenario: Scenario): WrittenStep[] | undefined {
  const order = podOrderIn(scenario.states);
  const pods = withoutListedDown(scenario.sids, scenario).filter((sid) => !scenario.states.down.includes(sid));
  if (!order || pods.length < 2) return undefined;
  const starts = pods.toSorted((a, b) => a - b).map((sid) => createFirstStart([sid]));
  return order === "firstAlone" ? starts.slice(0, 1) : starts;
}
