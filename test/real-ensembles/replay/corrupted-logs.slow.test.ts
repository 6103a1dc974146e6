/** Tests that logs give a valid trace however they are damaged. */
import { describe, expect, test } from "vitest";
import { ndjson, read } from "../../core/trace/helpers.ts";
import { sample } from "../../support/tiers.ts";
import { configOf, type Logs, logsOf, traceLogs } from "./support/trace-logs.ts";

const names = ["leader-crash", "article-8-8-8-7-7", "hierarchical", "duplicate-myid", "follower-restarts"];

/** Yields pseudo-random numbers between 0 and 1 that depend only on the seed. */
function* generateRandomNumbers(seed: number): Generator<number> {
  for (let state = seed; ; state = (state * 1_103_515_245 + 12_345) % 2_147_483_648) yield state / 2_147_483_648;
}

function mapLogs(logs: Logs, change: (text: string, file: string) => string): Logs {
  return Object.fromEntries(Object.entries(logs).map(([file, text]) => [file, change(text, file)]));
}

/** Patterns for the kinds of log lines from which an election is reconstructed. */
const linePatterns = [
  /New election\. My id/g,
  /Notification: my state:LOOKING/g,
  /Notification time out/g,
  / - LOOKING$/gm,
  / - (?:LEADING|FOLLOWING)$/gm,
  /LEADER ELECTION TOOK/g,
  /Peer state changed/g,
  /Cannot open channel/g,
];

/**
 * Returns an offset inside the middle one of the log lines that match `kind`, or the middle of the text if none
 * matches.
 */
function findOffsetInLine(text: string, kind: RegExp): number {
  const places = [...text.matchAll(kind)].map(({ index }) => index + 8);
  return places[places.length >> 1] ?? text.length >> 1;
}

async function replayAndValidate(logs: Logs, config?: string) {
  const trace = await traceLogs(logs, config === undefined ? {} : { config });
  // If the logs have no readable record, there are no servers and no events. The command line rejects such logs before
  // it writes a trace.
  if (trace.header.cluster.servers.length === 0) expect(trace.events).toEqual([]);
  else expect(await read(ndjson(trace.lines))).toEqual(trace.lines);
  return trace;
}

describe.each(sample(names, 1))("%s", (name) => {
  const [logs, config] = [logsOf(name), configOf(name)];

  test("junk between all lines changes nothing", async () => {
    const junk = [
      "\u0000\u0001\u001b[31m\u0007",
      "Notification: nonsense",
      '{"type":"trace"}',
      "\ufffd".repeat(90),
      "",
    ];
    const original = await traceLogs(logs, { config });
    const changed = await replayAndValidate(
      mapLogs(logs, (text) => text.replace(/\n(?=20\d\d-)/g, (_, at: number) => `\n${junk[at % junk.length]}\n`)),
      config,
    );
    expect(changed.elections.map(({ outcome }) => outcome)).toEqual(original.elections.map(({ outcome }) => outcome));
    expect(changed.result).toEqual(original.result);
  });

  test("the replay survives one log being truncated in any kind of line", async () => {
    const [[file, text] = ["", ""]] = Object.entries(logs);
    for (const kind of linePatterns) {
      const at = findOffsetInLine(text, kind);
      await replayAndValidate({ ...logs, [file]: text.slice(0, at) }, config);
      await replayAndValidate({ ...logs, [file]: text.slice(at) }, config);
    }
  });

  test("the replay survives all logs being truncated in any kind of line", async () => {
    for (const kind of linePatterns) {
      await replayAndValidate(mapLogs(logs, (text) => text.slice(0, findOffsetInLine(text, kind))));
      await replayAndValidate(mapLogs(logs, (text) => text.slice(findOffsetInLine(text, kind))));
    }
  });

  test("the replay survives shuffled lines", async () => {
    for (let seed = 1; seed <= 3; seed++) {
      const chance = generateRandomNumbers(seed);
      const shuffled = mapLogs(logs, (text) => {
        const lines = text.split("\n").map((line) => ({ line, key: chance.next().value as number }));
        return lines
          .sort((a, b) => a.key - b.key)
          .map(({ line }) => line)
          .join("\n");
      });
      await replayAndValidate(shuffled, config);
      await replayAndValidate(shuffled);
    }
  });

  test("the replay survives arbitrary numbers", async () => {
    const odd = [
      "0xffffffffffffffff",
      "0x0",
      "0x8000000000000000",
      "0x7fffffffffffffff",
      "0xfffffffffffffffe",
      "0xffffffff",
    ];
    for (const field of ["n.round", "n.peerEpoch", "n.zxid", "proposed zxid"]) {
      const pattern = new RegExp(`${field.replace(".", "\\.")}[:=]0x\\w+`, "g");
      for (const third of [0, 1, 2]) {
        const text = (log: string) => {
          let count = 0;
          return log.replace(pattern, (found) =>
            count++ % 3 === third ? found.replace(/0x\w+/, odd[((count / 3) % odd.length) | 0] ?? "") : found,
          );
        };
        await replayAndValidate(mapLogs(logs, text), config);
      }
    }
  });
});
