/**
 * A file may say that a server is down, while the user also says so with steps, `down` or flags. The user's own steps
 * then decide, because they also tell when it happens.
 */

import type { ErrorCode } from "../../errors/error-codes.ts";
import type { LocatedError } from "../../errors/input-error.ts";
import { mappingsIn } from "../../formats/object-type-guards.ts";
import type { Data } from "../model/description.ts";
import { mentionsIsolation } from "../model/server-states.ts";

/** Changes the steps that an importer generated from the servers' states, so that no server fails twice. */
export function withoutRepeatedFailures(setupSteps: readonly Data[], ownSteps: readonly Data[], data: Data): Data[] {
  const firstActions = findFirstActions(ownSteps);
  const failsLater = (sid: unknown) => firstActions.get(sid) === "fail" || firstActions.get(sid) === "pause";
  const down = listOf(data.down);
  const all = mappingsIn(data.servers).map(({ sid }) => sid);
  return setupSteps.flatMap((step): Data[] => {
    if ("fail" in step) {
      const fail = listOf(step.fail).filter((sid) => !failsLater(sid) && !down.includes(sid));
      return fail.length > 0 ? [{ fail }] : [];
    }
    // Under a leader, `start` names the LOOKING servers. Otherwise it names all that are up.
    if (typeof data.leader === "number") return [step];
    const up = listOf(step.start);
    const marked = all.filter((sid) => !up.includes(sid) && !down.includes(sid));
    // Starting only some of them would add an election that evens out the zxids.
    if (marked.length > 0 && marked.every(failsLater)) return [];
    return [{ start: up.filter((sid) => !down.includes(sid)) }];
  });
}

/** Drops the errors about remarks and columns that only describe what the scenario says anyway. */
export function withoutAnsweredRemarks(
  faults: readonly LocatedError[],
  ownSteps: readonly Data[],
  data: Data,
): LocatedError[] {
  const hasLeader = typeof data.leader === "number";
  const servers = mappingsIn(data.servers);
  const actions = new Set(ownSteps.flatMap(Object.keys));
  const partitioned = ownSteps.flatMap(({ partition }) => listOf(partition).flat());
  const named = new Set([...findFirstActions(ownSteps).keys(), ...listOf(data.down)]);

  function isAnswered(fault: ErrorCode): boolean {
    if (fault[0] === "unclearColumn") {
      const [, , topic] = fault;
      if (topic === "epoch") return servers.some((server) => "epoch" in server);
      // A column about failures may mark other servers than the steps do.
      return topic !== "fail" && actions.has(topic);
    }
    if (fault[0] !== "unclearRemark") return false;
    const [, text, state, sid] = fault;
    switch (state) {
      case "leader":
        return hasLeader;
      case "observer":
        return servers.some((server) => server.sid === sid && server.role === "observer");
      case "down":
        if (partitioned.includes(sid) && mentionsIsolation.test(text)) return true;
        // Without a leader, `start` steps say of every server whether it runs.
        return named.has(sid) || (!hasLeader && actions.has("start"));
    }
  }

  return faults.filter(({ fault }) => !isAnswered(fault));
}

/** For each sid, the first action that names it, such as "fail". */
function findFirstActions(steps: readonly Data[]): Map<unknown, string> {
  const first = new Map<unknown, string>();
  for (const [action, sids] of steps.flatMap(Object.entries)) {
    for (const sid of listOf(sids)) if (!first.has(sid)) first.set(sid, action);
  }
  return first;
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
