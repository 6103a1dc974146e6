import type { ErrorCode } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/field-path.ts";
import { summarizeSids } from "../../errors/quote-value.ts";
import type { Action, Step } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import { collectStepCommands, type ProtocolExtensions } from "../model/protocol-specific-fields.ts";

/** `absent` means not started yet, and `down` means crashed. */
export type ServerCondition = "absent" | "up" | "paused" | "down";

type ServerStepKind = Extract<Action, { sids: number[] }>["kind"];

const conditionAfterStep: Record<ServerStepKind, ServerCondition | undefined> = {
  ...{ start: "up", fail: "down", restart: "up", pause: "paused", resume: "up" },
  wipe: undefined,
};

type ImpossibleStepCode = Extract<
  ErrorCode[0],
  | `already${"Up" | "Down" | "Paused"}`
  | ("notStarted" | "isDown" | "isUp" | "isNotPaused")
  | ("startInstead" | "resumeInstead" | "restartCrashed" | "restartDown")
>;

const impossibleSteps: Record<ServerStepKind, Partial<Record<ServerCondition, ImpossibleStepCode>>> = {
  start: { up: "alreadyUp", paused: "alreadyUp", down: "restartCrashed" },
  fail: { absent: "notStarted", down: "alreadyDown" },
  restart: { absent: "startInstead", up: "isUp", paused: "resumeInstead" },
  wipe: { up: "isUp", paused: "isUp" },
  pause: { absent: "notStarted", paused: "alreadyPaused", down: "isDown" },
  resume: { absent: "notStarted", up: "isNotPaused", down: "restartDown" },
};

/**
 * Reports impossible steps, and returns each server's state after the last one. After an error, it continues as if the
 * step had worked, so that one mistake gives one error.
 */
export function checkStepPreconditions(
  before: ReadonlyMap<number, ServerCondition>,
  steps: readonly Step[],
  extensions: ProtocolExtensions,
  report: (finding: ValidationIssue) => void,
): Map<number, ServerCondition> {
  const commands = collectStepCommands(extensions);
  const conditions = new Map(before);
  for (const [index, { action }] of steps.entries()) {
    const path = ["steps", index, action.kind];
    if (action.kind === "partition") {
      for (const [group, sids] of action.groups.entries()) checkSidList([...path, group], sids, conditions, report);
    } else if (action.kind === "cut") {
      // `checkCuts` validates it.
    } else if (action.kind === "write") {
      checkSidList([...path, "reach"], action.reach ?? [], conditions, report);
    } else if ("sids" in action) {
      for (const { sid, at } of checkSidList(path, action.sids, conditions, report)) {
        const condition = conditions.get(sid) ?? "absent";
        const reason = impossibleSteps[action.kind][condition];
        if (reason) report({ path: at, fault: [reason, sid] });
        conditions.set(sid, conditionAfterStep[action.kind] ?? condition);
      }
      const failed = action.kind === "start" ? (action.failed ?? []) : [];
      for (const { sid, at } of checkSidList(["steps", index, "failed"], failed, conditions, report)) {
        if (index > 0 || conditions.get(sid) !== "absent") report({ path: at, fault: ["notFailedAtStart", sid] });
        conditions.set(sid, "down");
      }
    } else if (action.kind === "command" && commands[action.name]?.stopsServers) {
      // Such as Kafka's `shut-down`. A later step may restart these servers.
      for (const sid of action.argument as number[]) if (conditions.get(sid) === "up") conditions.set(sid, "down");
    }
  }
  return conditions;
}

/** Reports unknown and repeated sids, and returns the valid ones with their paths. */
export function checkSidList(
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
