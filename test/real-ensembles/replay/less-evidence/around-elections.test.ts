/** What is said about a server whose log does not cover the election. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { looks, starts, startsWith } from "../../diagnose/support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry } from "../../diagnose/support/log-builder.ts";
import { type Logs, traceLogs } from "../support/trace-logs.ts";

async function explain(files: Logs, ...options: string[]): Promise<string> {
  return (await run(["explain", ...Object.keys(files), ...options], { files })).out.replace(/\s+/g, " ");
}

describe("a server whose next vote comes two seconds after the election", () => {
  const electsWithoutS1 = (sid: number) => {
    const entries = startsWith(60, sid, { zxid: "0x100000001", epoch: 1, leader: 3 });
    return logOf(sid, ...entries.filter(([, message]) => !message.includes("n.sid:1,")));
  };
  const others = { "zk2.log": electsWithoutS1(2), "zk3.log": electsWithoutS1(3) };
  const votes = (seconds: number) => [...looks(seconds, 1), notificationEntry(seconds, 1)];
  const startsLate = [starts(62, 1), ...votes(62)];
  const exitsEarly: LogEntry[] = [starts(59, 1), ...votes(59), [60.1, "Exiting JVM with code 1"]];

  test.each([
    ["loses by that vote if it may have been starting", startsLate, "S1 lower epoch (0 < 1)"],
    ["was down if it exited before the decision", [...exitsEarly, ...startsLate], "S1 down during the election"],
  ])("%s", async (_, entries, reason) => {
    const text = await explain({ ...others, "zk1.log": logOf(1, ...entries) });
    expect(text).toContain(`Why not the others ${reason}`);
  });

  test("is unknown if its log begins after its start", async () => {
    // A server that has just started is in its first election, so a later one shows that it was running.
    const logs = Object.entries({ ...others, "zk1.log": logOf(1, ...votes(62)) });
    const files = Object.fromEntries(logs.map(([name, log]) => [name, log.replaceAll("n.round:0x1", "n.round:0x2")]));
    const explanation = JSON.parse(await explain(files, "--json"));
    expect(explanation.others).toContainEqual(expect.objectContaining({ sid: 1, criterion: "unknown" }));
  });
});

test("a leader does not begin a second term when its own log begins", async () => {
  const votes = [notificationEntry(1, 1), notificationEntry(1, 3), notificationEntry(1, 1, "LOOKING", 3)];
  const files = {
    "zk1.log": logOf(1, ...looks(1, 1), ...votes, [1.3, "FOLLOWING"]),
    "zk3.log": logOf(3, [60, "Peer state changed: leading"]),
  };
  const { events } = await traceLogs(files);
  const states = events.flatMap((event) => (event.type === "state" && event.sid === 3 ? event.to : []));
  expect(states).toEqual(["LOOKING", "LEADING"]);
});

test("a server without a log is not said to have missed an election, although its last vote is from an earlier one", async () => {
  const inSecondElection = (from: number): LogEntry => {
    const [seconds, text] = notificationEntry(3, from, "LOOKING", 5);
    return [seconds, text.replace("n.round:0x1", "n.round:0x2")];
  };
  const ofS4 = [notificationEntry(1, 4, "LOOKING", 5), notificationEntry(3, 4, "FOLLOWING", 5)];
  const votes = [notificationEntry(1, 1), ...ofS4, ...[5, 1, 3].map(inSecondElection)];
  const text = await explain({ "zk1.log": logOf(1, ...looks(1, 1), ...votes, [3.3, "FOLLOWING"]) });
  expect(text).toContain("S4 the trace shows too little about it");
});
