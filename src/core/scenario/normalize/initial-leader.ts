import type { ErrorCode, MessagePart } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/field-path.ts";
import { summarizeSids } from "../../errors/quote-value.ts";
import { type Beginning, firstStartSteps, startsImplicitly } from "../beginning.ts";
import type { Server, Step } from "../model/cluster.ts";
import type { Report } from "../model/description.ts";
import { checkSidList, type ServerCondition } from "./steps.ts";

/** How a scenario begins, and its steps from there. */
export interface Course {
  readonly beginning: Beginning;
  readonly servers: readonly Server[];
  readonly steps: readonly Step[];
}

export function checkDownServers(beginning: Beginning, servers: readonly Server[], report: Report): void {
  const { sids, listedDown } = beginning;
  checkSidList(["down"], listedDown, new Map(servers.map((server) => [server.sid, server])), report);
  if (startsImplicitly(beginning) && sids.every((sid) => listedDown.includes(sid))) {
    report({ path: ["down"], fault: ["allDown"] });
  }
}

export function checkInitialLeader(
  leader: number,
  servers: readonly Server[],
  steps: readonly Step[],
  describePath: (path: Path) => MessagePart,
  report: Report,
): void {
  const path = ["leader"];
  const fault = findReasonCannotLead(leader, servers);
  if (fault) report({ path, fault });
  const started = firstStartSteps(steps).get(leader);
  if (started === undefined) return;
  report({ path, fault: ["leaderStarts", leader, describePath(["steps", started])] });
}

export function checkExpectedLeader(
  leader: number,
  servers: readonly Server[],
  conditions: ReadonlyMap<number, ServerCondition>,
  report: Report,
): void {
  const condition = conditions.get(leader);
  const down = condition === "crashed" || condition === "off";
  const fault = findReasonCannotLead(leader, servers) ?? (down ? (["leaderDown", leader] as const) : undefined);
  if (fault) report({ path: ["expect", "leader"], fault });
}

function findReasonCannotLead(leader: number, servers: readonly Server[]): ErrorCode | undefined {
  const server = servers.find(({ sid }) => sid === leader);
  if (!server) return ["noServer", leader, summarizeSids([...new Set(servers.map(({ sid }) => sid))])];
  if (server.role === "observer") return ["leaderObserves", leader];
  return server.weight === 0 ? ["leaderWeightless", leader] : undefined;
}
