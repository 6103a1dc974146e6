/**
 * Checks the traces made from real servers' logs against the logs themselves, and against the states that were observed
 * from outside.
 */

import { describe, expect, test } from "vitest";
import type { ReceiveEvent, TraceEvent, Vote } from "../../../src/core/trace/format/events.ts";
import { hexZxid } from "../../../src/core/zxid.ts";
import { runIn } from "../../cli/fake-io.ts";
import { ndjson, read } from "../../core/trace/helpers.ts";
import { sample, sampleEach } from "../../support/tiers.ts";
import { logsFolder } from "../logs/support/recordings.ts";
import { configOf, isObserved, lineAt, logsOf, recorded, textOf, traceLogs } from "./support/trace-logs.ts";

/**
 * The log lines that contradict the protocol if one server's configuration is applied to all, in recordings whose
 * servers have different configurations.
 */
const disagreeing: Record<string, string[]> = {
  // Server 4 is not a member according to server 1's configuration, and yet servers 2 and 4 elect it.
  "members-disagree": ["zookeeper-4.log:90", "zookeeper-2.log:118", "zookeeper-2.log:119", "zookeeper-4.log:105"],
  // Server 4's configuration lists itself in place of server 3. According to the other servers' configuration, it may
  // not vote.
  "unlisted-follower": ["zookeeper-4.log:88", "zookeeper-4.log:172"],
};

const modes: Record<string, string> = { leader: "LEADING", follower: "FOLLOWING", observer: "OBSERVING" };

/** The leader of members-disagree is no member in the one configuration that these traces apply to all servers. */
const canCompareLeader = (name: string) => isObserved(name) && name !== "members-disagree";

/** The last round of observations in .observed.txt. A server that is missing from it is down. */
function lastObservationOf(name: string) {
  const rounds = textOf(name, ".observed.txt")
    .replace(/^[\d:]{8} /gm, "")
    .split(/^(?!server \d).*\n/m);
  const text = rounds.at(-1) ?? "";
  const lines = [...text.matchAll(/^server (\d+):(?:.*Mode: (\w+))?/gm)];
  return { text, seen: new Map<number, string | undefined>(lines.map(([, sid, mode]) => [Number(sid), mode])) };
}

test("the final leader is compared in nearly all recordings", () => {
  expect([recorded.filter(canCompareLeader).length, recorded.length]).toEqual([57, 59]);
});

sampleEach(Object.keys(disagreeing))(
  "%s agrees with the algorithm if each server has its own zoo.cfg",
  async (name) => {
    const { code, out } = await runIn(logsFolder, ["trace", name, "--replay"]);
    expect([code, out]).toEqual([0, expect.stringMatching(/^The logs agree with the election algorithm/)]);
  },
);

describe.each(sample(recorded, 10))("%s", async (name) => {
  const logs = logsOf(name);
  const { lines, events, result, divergences, header } = await traceLogs(logs, { config: configOf(name) });

  test("every notification is received", () => {
    const logged = Object.values(logs).flatMap((text) => text.match(/(?<!Sending )Notification: \S/g) ?? []);
    expect(logged.length).toBeGreaterThan(5);
    expect(events.filter(({ type }) => type === "receive").length).toBe(logged.length);
    expect(result.notifications).toBe(logged.length);
  });

  test("the result is a valid trace", async () => {
    expect(await read(ndjson(lines))).toEqual(lines);
    expect(header).toMatchObject({ source: "log", logs: { files: Object.keys(logs) } });
    const times = events.map(({ t }) => t);
    expect(times).toEqual([...times].sort((a, b) => a - b));
  });

  test.skipIf(!isObserved(name))("the trace ends in the recorded state", () => {
    const { seen, text } = lastObservationOf(name);
    expect(seen.size).toBeGreaterThan(0);
    // The log of a removed leader may end before it steps down.
    const servers = result.servers.filter(({ member, inferred }) => !(member === false && inferred));
    for (const { sid, state } of servers) {
      const mode = seen.get(sid);
      if (mode !== undefined) expect({ sid, state }).toEqual({ sid, state: modes[mode] });
      else expect({ sid, serves: /LOOKING|DOWN/.test(state) ? undefined : state }).toEqual({ sid, serves: undefined });
    }
    // The epoch of the leader's last zxid is the one that it established, and all its followers must have it as their
    // currentEpoch.
    const [, epoch] = /Zxid: 0x([0-9a-f]+)[0-9a-f]{8} Mode: leader/.exec(text) ?? [];
    for (const { state, currentEpoch } of servers) {
      if (epoch && /FOLLOWING|LEADING/.test(state)) expect(currentEpoch).toBe(Number.parseInt(epoch, 16));
    }
  });

  test.skipIf(!canCompareLeader(name))("the trace ends with the recorded leader", () => {
    const [leader = null] = [...lastObservationOf(name).seen].find(([, mode]) => mode === "leader") ?? [];
    expect(result.leader).toBe(leader);
  });

  test("the logs agree with the election algorithm", () => {
    const judged = divergences.filter(({ unknown }) => !unknown);
    expect(judged.map(({ record: { file, line } }) => `${file}:${line}`)).toEqual(disagreeing[name] ?? []);
  });

  test("every event cites a log line that supports it", () => {
    const mistaken = events.filter((event) => {
      const line = lineAt(logs, event.log);
      return !line.includes(event.at ?? "?") || !lineMatchesEvent(line, event);
    });
    expect(mistaken.map((event) => ({ ...event, line: lineAt(logs, event.log) }))).toEqual([]);
  });
});

/** Whether a log line matches the trace event that cites it. An inferred event cites a line of another server's log. */
function lineMatchesEvent(line: string, event: TraceEvent): boolean {
  switch (event.type) {
    case "receive":
      if (line.includes("(n.sid)")) return oldFormatLineMatchesEvent(line, event);
      return (
        formatVoteFields(event.vote, event.electionEpoch).every((part) => line.includes(part)) &&
        line.includes(formatSender(event))
      );
    case "send":
      return line.includes(`Sending Notification: ${event.vote.leader} `) && line.includes(`${event.to} (recipient)`);
    case "timeout":
      // The log line shows the length of the next wait, which is twice the one that has just timed out.
      return /Notification time out: (\d+)/.exec(line)?.[1] === String(Math.min(event.wait * 2, 60_000));
    case "vote":
      return event.by === "initial"
        ? /New election|Notification: /.test(line)
        : /Notification: (?:my state|.*\(my state\))/.test(line);
    case "state":
      return event.inferred ? true : stateLinePattern(event.to).test(line);
    default:
      return true;
  }
}

/**
 * Whether a notification line in the format of ZooKeeper 3.4 and 3.5 matches a `receive` event. Version 3.4.0 logs
 * decimal numbers.
 */
function oldFormatLineMatchesEvent(line: string, { from, state, electionEpoch, vote }: ReceiveEvent): boolean {
  const numbers = [...line.matchAll(/(-?\w+) \(n\.(\w+)\)/g)].map(([, value = "", name = ""]) => [name, value]);
  const { leader, zxid, round, state: theirs, sid } = Object.fromEntries(numbers) as Record<string, string>;
  return (
    [leader, theirs, sid].join() === [vote.leader, state, from].join() &&
    BigInt(zxid ?? "-1") === vote.zxid &&
    BigInt.asIntN(64, BigInt(round ?? "0")) === BigInt(electionEpoch)
  );
}

const formatSender = ({ from, state }: { from: number; state: string }) => `n.sid:${from}, n.state:${state}, `;

function formatVoteFields({ leader, zxid, peerEpoch }: Vote, electionEpoch: number): string[] {
  const round = hexZxid(BigInt.asUintN(64, BigInt(electionEpoch)));
  const elected = leader ?? "-9223372036854775808";
  return [
    `n.leader:${elected}, n.round:${round}, `,
    leader === null ? "" : `n.peerEpoch:0x${peerEpoch.toString(16)}, n.zxid:${hexZxid(zxid)}, `,
  ];
}

function stateLinePattern(to: string): RegExp {
  if (to === "LOOKING") return /New election. My id/;
  if (to === "DOWN") return /./;
  // Also accept a notification line, which shows the state that a server already had when others heard from it.
  return new RegExp(
    `\\b${to}|Peer state changed: ${to.toLowerCase()}|Notification: my state:${to}|${to} \\(my state\\)`,
  );
}
