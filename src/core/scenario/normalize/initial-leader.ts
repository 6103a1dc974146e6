import type { ErrorCode, MessagePart } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/field-path.ts";
import { summarizeSids } from "../../errors/quote-value.ts";
import { type Beginning, firstStartSteps, startsImplicitly } from "../beginning.ts";
import type { Server, Step } from "../model/cluster.ts";
import { hasQuorumWithout, type Report, votersIn } from "../model/description.ts";
import type { WrittenStep } from "../model/written-step.ts";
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

/**
 * A server is off until its first `--start`, but a leader cannot begin without a quorum.
 * @param written the same steps, with the flags that they came from
 */
export function checkLeaderHasQuorum(
  { beginning, servers, steps }: Course,
  written: readonly WrittenStep[],
  report: Report,
): void {
  const leader = servers.find(({ sid }) => sid === beginning.leader);
  if (!leader) return;
  const starts = [...firstStartSteps(steps)];
  const typed = starts.filter(([, index]) => written[index]?.flag === "start");
  const [first] = typed;
  const off = starts.map(([sid]) => sid);
  const offByFlags = typed.map(([sid]) => sid);
  const offAnyway = off.filter((sid) => !offByFlags.includes(sid));
  // `checkInitialLeader` reports a leader that is started.
  if (!first || off.includes(leader.sid)) return;
  const voters = votersIn({ servers: servers.filter(({ sid }) => leader.members?.includes(sid) !== false) });
  if (hasQuorumWithout(off, voters) || !hasQuorumWithout(offAnyway, voters)) return;
  report({ path: ["steps", first[1]], fault: ["leaderLacksQuorum", leader.sid, offByFlags] });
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
