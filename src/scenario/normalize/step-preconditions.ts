/**
 * Follows through the steps which servers are up, paused or down, as far as the description alone tells, and reports
 * a step that cannot happen.
 */

import type { ErrorCode } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/path.ts";
import { summarizeSids } from "../../errors/quote.ts";
import type { Action, Step } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import { collectStepCommands, type ProtocolExtensions } from "../model/protocol-extension.ts";

/** `absent`: it has not started yet; `down`: it has crashed. */
export type ServerCondition = "absent" | "up" | "paused" | "down";

type Change = Extract<Action, { sids: number[] }>["kind"];

/** A server whose disk is wiped stays as it is. */
const after: Record<Change, ServerCondition | undefined> = {
  ...{ start: "up", fail: "down", restart: "up", pause: "paused", resume: "up" },
  wipe: undefined,
};

/** Faults that a sid completes. */
type Reason = Extract<
  ErrorCode[0],
  | `already${"Up" | "Down" | "Paused"}`
  | ("notStarted" | "isDown" | "isUp" | "isNotPaused")
  | ("startInstead" | "resumeInstead" | "restartCrashed" | "restartDown")
>;

/** Why a server in this condition cannot do this; what is left out, it can. */
const impossible: Record<Change, Partial<Record<ServerCondition, Reason>>> = {
  start: { up: "alreadyUp", paused: "alreadyUp", down: "restartCrashed" },
  fail: { absent: "notStarted", down: "alreadyDown" },
  restart: { absent: "startInstead", up: "isUp", paused: "resumeInstead" },
  wipe: { up: "isUp", paused: "isUp" },
  pause: { absent: "notStarted", paused: "alreadyPaused", down: "isDown" },
  resume: { absent: "notStarted", up: "isNotPaused", down: "restartDown" },
};

/**
 * The condition of each server after the last step; `before` is that before the first, in sid order, and is left as
 * it is. A step that cannot happen is reported and taken as done, so that it is reported once.
 */
export function checkStepPreconditions(
  before: ReadonlyMap<number, ServerCondition>,
  steps: readonly Step[],
  parts: ProtocolExtensions,
  report: (finding: ValidationIssue) => void,
): Map<number, ServerCondition> {
  const commands = collectStepCommands(parts);
  const conditions = new Map(before);
  for (const [index, { action }] of steps.entries()) {
    const path = ["steps", index, action.kind];
    if (action.kind === "partition") {
      for (const [group, sids] of action.groups.entries()) checkNamed([...path, group], sids, conditions, report);
    } else if (action.kind === "cut") {
      // The links are checked as they are written: here both directions of one are two.
    } else if (action.kind === "write") {
      checkNamed([...path, "reach"], action.reach ?? [], conditions, report);
    } else if ("sids" in action) {
      for (const { sid, at } of checkNamed(path, action.sids, conditions, report)) {
        const condition = conditions.get(sid) ?? "absent";
        const reason = impossible[action.kind][condition];
        if (reason) report({ path: at, fault: [reason, sid] });
        conditions.set(sid, after[action.kind] ?? condition);
      }
    } else if (action.kind === "command" && commands[action.name]?.stopsServers) {
      // Only who is up hears of it. A protocol that does not know the command stops them when they are to restart.
      for (const sid of action.argument as number[]) if (conditions.get(sid) === "up") conditions.set(sid, "down");
    }
  }
  return conditions;
}

/** Those of `sids` that exist, once each, with their paths. */
export function checkNamed(
  path: Path,
  sids: readonly number[],
  known: ReadonlyMap<number, unknown>,
  report: (finding: ValidationIssue) => void,
): { sid: number; at: Path }[] {
  const seen = new Set<number>();
  const named: { sid: number; at: Path }[] = [];
  for (const [index, sid] of sids.entries()) {
    const at = [...path, index];
    if (!known.has(sid)) report({ path: at, fault: ["noServer", sid, summarizeSids([...known.keys()])] });
    else if (seen.has(sid)) report({ path: at, fault: ["listedTwice", sid] });
    else named.push({ sid, at });
    seen.add(sid);
  }
  return named;
}
