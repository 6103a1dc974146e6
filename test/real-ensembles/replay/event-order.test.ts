import { expect, test } from "vitest";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { slowTest } from "../../support/tiers.ts";
import { logsOf, runTraceCommand } from "./support/recordings.ts";

/** Returns the trace events that were made from the given log lines, each written as `file:line`. */
async function findEventsFromLines(name: string, ...places: string[]): Promise<TraceEvent[]> {
  const lines = await runTraceCommand(logsOf(name));
  return lines.flatMap((line) => ("log" in line && places.includes(line.log ?? "") ? [line as TraceEvent] : []));
}

slowTest("a report does not wait for a decision if its sender is already LOOKING again", async () => {
  // Server 3 replied while it still followed server 5, but was LOOKING itself by the time that server 2 read the reply.
  const [late, decision] = [
    await findEventsFromLines("partition", "zookeeper-2.log:136"),
    await findEventsFromLines("partition", "zookeeper-2.log:138"),
  ];
  expect(late).toMatchObject([{ type: "receive", from: 3, state: "FOLLOWING", electionEpoch: 1 }]);
  expect(decision).toMatchObject([{ type: "decide" }, { type: "state" }]);
  expect((decision[0]?.t ?? 0) - (late[0]?.t ?? 0)).toBe(262 - 26);
});

slowTest("an observer receives the old votes in its replies without delay", async () => {
  // Servers 1 and 2 are LOOKING again, and reply to observer 4 with the leader that they had decided on before.
  const heard = await findEventsFromLines("observer-leader-crash", "zookeeper-4.log:178", "zookeeper-4.log:207");
  const receives = heard.filter(({ type }) => type === "receive");
  expect(receives).toMatchObject([
    { from: 1, state: "LOOKING", electionEpoch: 2, vote: { leader: 3 } },
    { from: 2, state: "LOOKING", electionEpoch: 2, vote: { leader: 3 } },
  ]);
  expect((receives[1]?.t ?? 0) - (receives[0]?.t ?? 0)).toBe(205 - 162);
});

test("a follower is never shown as having decided on itself", async () => {
  // Server 4's own configuration lists servers 1, 2 and 4, so it takes the notifications of servers 1 and 2 as a
  // quorum.
  const [decision, state] = await findEventsFromLines("unlisted-follower", "zookeeper-4.log:172");
  expect(decision).toMatchObject({ type: "decide", sid: 4, leader: 2, via: "joined", electionEpoch: 1 });
  expect(state).toMatchObject({ type: "state", to: "FOLLOWING", reason: "joined" });
});

slowTest("a trace with notifications from a server that has no election yet can be read back", async () => {
  const [heard] = await findEventsFromLines("hierarchical", "zookeeper-6.log:103");
  expect(heard).toMatchObject({ type: "receive", from: 8, state: "FOLLOWING", electionEpoch: -1 });
});
