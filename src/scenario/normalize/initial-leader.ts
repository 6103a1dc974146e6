/** Who leads or is up before the first step, and who may be expected to lead after the last. */

import type { ErrorCode } from "../../errors/error-codes.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import type { Path } from "../../errors/path.ts";
import { summarizeSids } from "../../errors/quote.ts";
import type { Server, Step } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ServerCondition } from "./step-preconditions.ts";

type Report = (finding: ValidationIssue) => void;

/** Each sid that a `start` step names, with the index of the first step that does. */
function starts(steps: readonly Step[]): Map<number, number> {
  const first = new Map<number, number>();
  for (const [index, { action }] of steps.entries()) {
    if (action.kind !== "start") continue;
    for (const sid of action.sids) if (!first.has(sid)) first.set(sid, index);
  }
  return first;
}

/** There is no leader and no step starts anybody: then everybody starts first, in this step. */
export function implicitStartSteps(leader: number | null, servers: readonly Server[], steps: readonly Step[]): Step[] {
  if (leader !== null || starts(steps).size > 0) return [];
  return [{ action: { kind: "start", sids: servers.map((server) => server.sid) } }];
}

/** The condition of each server, in sid order, when the first step of `steps` as the user wrote them begins. */
export function initialConditions(
  leader: number | null,
  servers: readonly Server[],
  steps: readonly Step[],
): Map<number, ServerCondition> {
  const started = starts(steps);
  const others: ServerCondition = leader !== null || started.size === 0 ? "up" : "absent";
  return new Map(servers.map(({ sid }) => [sid, started.has(sid) ? "absent" : others]));
}

/**
 * Checks that `leader` can lead before the first step.
 *
 * @param called what is said of a place in the description
 */
export function checkInitialLeader(
  leader: number,
  servers: readonly Server[],
  steps: readonly Step[],
  called: (path: Path) => MessagePart,
  report: Report,
): void {
  const path = ["leader"];
  const fault = unfit(leader, servers);
  if (fault) report({ path, fault });
  const started = starts(steps).get(leader);
  if (started === undefined) return;
  report({ path, fault: ["leaderStarts", leader, called(["steps", started])] });
}

/** Checks that the server which the description expects to lead could; `conditions` are those after the last step. */
export function checkExpectedLeader(
  leader: number,
  servers: readonly Server[],
  conditions: ReadonlyMap<number, ServerCondition>,
  report: Report,
): void {
  const condition = conditions.get(leader);
  const down = condition === "down" || condition === "absent";
  const fault = unfit(leader, servers) ?? (down ? (["leaderDown", leader] as const) : undefined);
  if (fault) report({ path: ["expect", "leader"], fault });
}

/** Why a server can never lead. */
function unfit(leader: number, servers: readonly Server[]): ErrorCode | undefined {
  const server = servers.find(({ sid }) => sid === leader);
  if (!server) return ["noServer", leader, summarizeSids([...new Set(servers.map(({ sid }) => sid))])];
  if (server.role === "observer") return ["leaderObserves", leader];
  return server.weight === 0 ? ["leaderWeightless", leader] : undefined;
}
