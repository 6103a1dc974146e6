/** What is made of logs of real servers is held against the logs themselves, and against what was seen from outside. */
import { describe, expect, test } from "vitest";
import type { ReceiveEvent, TraceEvent, Vote } from "../../../src/trace/format/events.ts";
import { hexZxid } from "../../../src/zxid.ts";
import { ndjson, read } from "../../trace/helpers.ts";
import { configOf, isObserved, lineAt, logsOf, recorded, textOf, traced } from "./support/trace-logs.ts";

/** Where the configuration that is read is not that of all servers, and what its others do is not what it asks for. */
const disagreeing: Record<string, string[]> = {
  // Server 4 is no member by the configuration of server 1, and yet 2 and 4 elect it.
  "members-disagree": ["zookeeper-4.log:90", "zookeeper-2.log:118", "zookeeper-2.log:119", "zookeeper-4.log:105"],
  // Server 4 lists itself in place of 3; by the configuration of the others it may not vote.
  "unlisted-follower": ["zookeeper-4.log:88", "zookeeper-4.log:172"],
};

const modes: Record<string, string> = { leader: "LEADING", follower: "FOLLOWING", observer: "OBSERVING" };

describe.each(recorded)("%s", async (name) => {
  const logs = logsOf(name);
  const { lines, events, result, divergences, header } = await traced(logs, { config: configOf(name) });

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
    const seen = new Map<number, string | undefined>();
    // Whoever is not in the last round of looks is gone.
    const observed = textOf(name, "observed.txt").replace(/^[\d:]{8} /gm, "");
    const rounds = observed.split(/^(?!server \d).*\n/m);
    for (const [, sid, mode] of (rounds.at(-1) ?? "").matchAll(/^server (\d+):(?:.*Mode: (\w+))?/gm)) {
      seen.set(Number(sid), mode);
    }
    expect(seen.size).toBeGreaterThan(0);
    for (const { sid, state } of result.servers) {
      const mode = seen.get(sid);
      if (mode !== undefined) expect({ sid, state }).toEqual({ sid, state: modes[mode] });
      else expect({ sid, serves: /LOOKING|DOWN/.test(state) ? undefined : state }).toEqual({ sid, serves: undefined });
    }
    // The leader's last zxid is one of the epoch that it has established, and that all who follow it have.
    const [, epoch] = /Zxid: 0x([0-9a-f]+)[0-9a-f]{8} Mode: leader/.exec(rounds.at(-1) ?? "") ?? [];
    for (const { state, currentEpoch } of result.servers) {
      if (epoch && /FOLLOWING|LEADING/.test(state)) expect(currentEpoch).toBe(Number.parseInt(epoch, 16));
    }
    const leaders = [...seen].filter(([, mode]) => mode === "leader").map(([sid]) => sid);
    expect(result.leader).toBe(name in disagreeing ? result.leader : (leaders[0] ?? null));
  });

  test("the logs agree with the election algorithm", () => {
    const judged = divergences.filter(({ unknown }) => !unknown);
    expect(judged.map(({ record: { file, line } }) => `${file}:${line}`)).toEqual(disagreeing[name] ?? []);
  });

  test("every event cites a log line that supports it", () => {
    const mistaken = events.filter((event) => {
      const line = lineAt(logs, event.log);
      return !line.includes(event.at ?? "?") || !says(line, event);
    });
    expect(mistaken.map((event) => ({ ...event, line: lineAt(logs, event.log) }))).toEqual([]);
  });
});

/** Whether a line is one that shows such an event; what was inferred stands on somebody else's line. */
function says(line: string, event: TraceEvent): boolean {
  switch (event.type) {
    case "receive":
      if (line.includes("(n.sid)")) return saysAsBefore(line, event);
      return parts(event.vote, event.electionEpoch).every((part) => line.includes(part)) && line.includes(heard(event));
    case "send":
      return line.includes(`Sending Notification: ${event.vote.leader} `) && line.includes(`${event.to} (recipient)`);
    case "timeout":
      // The line has the wait that comes next.
      return /Notification time out: (\d+)/.exec(line)?.[1] === String(Math.min(event.wait * 2, 60_000));
    case "vote":
      return event.by === "initial"
        ? /New election|Notification: /.test(line)
        : /Notification: (?:my state|.*\(my state\))/.test(line);
    case "state":
      return event.inferred ? true : stateLine(event.to).test(line);
    default:
      return true;
  }
}

/** The same in the words of 3.4 and 3.5, with decimal numbers in 3.4.0. */
function saysAsBefore(line: string, { from, state, electionEpoch, vote }: ReceiveEvent): boolean {
  const numbers = [...line.matchAll(/(-?\w+) \(n\.(\w+)\)/g)].map(([, value = "", name = ""]) => [name, value]);
  const { leader, zxid, round, state: theirs, sid } = Object.fromEntries(numbers) as Record<string, string>;
  return (
    [leader, theirs, sid].join() === [vote.leader, state, from].join() &&
    BigInt(zxid ?? "-1") === vote.zxid &&
    BigInt.asIntN(64, BigInt(round ?? "0")) === BigInt(electionEpoch)
  );
}

const heard = ({ from, state }: { from: number; state: string }) => `n.sid:${from}, n.state:${state}, `;

function parts({ leader, zxid, peerEpoch }: Vote, electionEpoch: number): string[] {
  const round = hexZxid(BigInt.asUintN(64, BigInt(electionEpoch)));
  const elected = leader ?? "-9223372036854775808";
  return [
    `n.leader:${elected}, n.round:${round}, `,
    leader === null ? "" : `n.peerEpoch:0x${peerEpoch.toString(16)}, n.zxid:${hexZxid(zxid)}, `,
  ];
}

function stateLine(to: string): RegExp {
  if (to === "LOOKING") return /New election. My id/;
  if (to === "DOWN") return /./;
  // What it already was when others heard of it.
  return new RegExp(
    `\\b${to}|Peer state changed: ${to.toLowerCase()}|Notification: my state:${to}|${to} \\(my state\\)`,
  );
}
