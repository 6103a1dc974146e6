/** Puts the steps of the start order together. The report prints them once, after the findings. */

import { groupBy, sidsOf } from "../../../core/lists.ts";
import { type Advice, advice, numberSteps } from "../messages/advice.ts";
import type { Diagnosis } from "../model/diagnosis.ts";
import { areAllNotes } from "../model/finding.ts";
import type { DiagnoseMessages } from "./messages.en.ts";
import { sanitizeDeep } from "./render-findings.ts";

export function describeStartOrder(
  diagnosis: Diagnosis,
  { startOrder: messages, checks, space, createNames }: DiagnoseMessages,
): { readonly heading: string; readonly steps: Advice } | undefined {
  const { situation, service, manifests, findings, looked } = diagnosis;
  const order = sanitizeDeep(situation?.startOrder);
  if (!order || order.kind === "repair") return undefined;
  const names = createNames(sanitizeDeep(diagnosis.names));
  const losses = groupBy(order.unsafe, ({ why }) => why).map((same) => messages.loss(same[0].why, sidsOf(same), names));
  const heading = messages.heading(losses.length > 0 ? losses.join(space) : messages.disksDiffer);

  const unsafe = sidsOf(order.unsafe);
  const savePods = manifests || situation?.inPods ? `${checks.newContainer}${space}` : "";
  const plan = order.kind === "disks" ? order.plan : undefined;
  const toStop = plan?.later ?? unsafe;
  const stopStep = toStop.length > 0 ? messages.stop(toStop, names) : messages.stopAll;
  const check = looked.logs > 0 ? messages.checkNoLeader : messages.onlyWithoutLeader;
  // Once there is a leader, a stop prevents nothing, and may end the quorum.
  const stop = service.isSeen ? [] : [check, `${savePods}${stopStep}`];
  const prepare = service.isSeen || areAllNotes(findings) ? stop : [...stop, messages.repair];
  const compare = [messages.save, messages.compare(names)];
  switch (order.kind) {
    case "disks": {
      const start = plan
        ? [messages.save, messages.startOnly(plan.first, names), messages.startRest]
        : [messages.askDisks(order.inputs)];
      return { heading, steps: numberSteps([...prepare, ...start]) };
    }
    case "compare":
      return { heading, steps: advice`${messages.startNone(order.why)}${numberSteps([...stop, ...compare])}` };
    case "kept-first": {
      const { kept, addUntil } = order;
      const steps = [...prepare];
      if (kept.length > 0) steps.push(messages.startKept(kept, names));
      if (addUntil !== undefined) {
        if (order.unsafe.some(({ why }) => why !== "full-disk")) steps.push(messages.recoverDisks(unsafe, names));
        steps.push(messages.add(unsafe, addUntil, names));
      }
      steps.push(messages.startRest);
      return { heading, steps: advice`${numberSteps(steps)}\n${messages.otherwise}${numberSteps(compare)}` };
    }
  }
}
