/** From some of a recording's logs, `explain` and `table` state no time and no state that the other logs disprove. */
import { describe, expect, test } from "vitest";
import { explain, table, traceLogs } from "../../../../src/index.ts";
import { sample } from "../../../support/tiers.ts";
import { readSpecialLogs } from "../../diagnose/support/special-logs.ts";
import { readLogs, serverOf } from "../../logs/support/all-recordings.ts";
import { comparableFolders } from "../support/one-log.ts";
import type { Logs } from "../support/trace-logs.ts";
import { orNothing } from "./claims.ts";
import { readFacts, readFullExplanation, readShortExplanation, readTable, WholeLogs } from "./stated-times.ts";

function select(logs: Logs, isKept: (sid: number) => boolean): Logs {
  return Object.fromEntries(Object.entries(logs).filter(([file]) => isKept(serverOf(file))));
}

function takeTails(logs: Logs): Logs {
  return Object.fromEntries(Object.entries(logs).map(([file, log]) => [file, log.split("\n").slice(-101).join("\n")]));
}

/** In most recordings, the server with the highest id is the first leader. */
function listSubsets(logs: Logs): [name: string, logs: Logs][] {
  const sids = Object.keys(logs).map(serverOf);
  const [first, last] = [Math.min(...sids), Math.max(...sids)];
  return [
    [`only S${first}`, select(logs, (sid) => sid === first)],
    [`only S${last}`, select(logs, (sid) => sid === last)],
    [`without S${last}`, select(logs, (sid) => sid !== last)],
    ["100 lines", takeTails(logs)],
  ];
}

/** No line is wrapped. */
async function ask(logs: Logs, language: "en" | "zh-CN" = "en") {
  const run = await orNothing(traceLogs(logs, { all: true }));
  if (!run) return { short: "", full: "", json: '{"parts":[]}', table: "" };
  return {
    short: await explain(run, { width: 2000, language }),
    full: await explain(run, { width: 2000, language, full: true }),
    json: await explain(run, { format: "json" }),
    table: await table(run, { format: "markdown", language, full: true }),
  };
}

async function readStatements(logs: Logs) {
  const said = await ask(logs);
  return [
    readShortExplanation(said.short),
    readFullExplanation(said.full),
    readFacts(said.json),
    readTable(said.table),
  ];
}

/** By recording, what the logs that were left out still disprove. */
const known: Readonly<Record<string, string[]>> = {
  // A refused connection counts as a stop from the start of the election, or from the first attempt to connect. But the
  // server was still frozen, or was starting again, or the address was wrong.
  "logs/3.5.9-restarts-and-pauses": ["only S1: S3 DOWN", "only S3: S2 DOWN", "100 lines: S2 DOWN"],
  "logs/removed-member": ["without S3: S3 DOWN"],
  "logs/swapped-ports": ["100 lines: S2 DOWN"],
  "incidents/186-split-brain": ["only S1: S3 DOWN"],
  // A leader that `reconfig` removes counts as stopped, although it runs on.
  "logs/3.8.0-reconfig-add-server": ["only S1: S3 DOWN", "only S4: S3 DOWN"],
  // A row of the table also shows a server whose log begins seconds later, or keeps the role of one whose log has a gap.
  "logs/with-reconfigured-members": ["100 lines: S5 LEADING"],
  "logs/with-restarted-members": ["100 lines: S4 LEADING"],
  "incidents/3128-one-way-loss": ["100 lines: S3 FOLLOWING"],
};

// The check takes a server's id from the name of its file.
const folders = comparableFolders.filter((folder) => !folder.endsWith("swapped-ids"));

test.each(sample(folders, 6))("the whole logs of %s bear out what a part of them gives", async (folder) => {
  const logs = readLogs(folder);
  const whole = new WholeLogs(logs);
  const disproved = new Set<string>();
  for (const [name, subset] of listSubsets(logs)) {
    const statements = (await readStatements(subset)).flat();
    for (const { sid, state } of statements.filter((one) => whole.disproves(one)))
      disproved.add(`${name}: S${sid} ${state}`);
  }
  expect([...disproved]).toEqual(known[folder.replace("fixtures/", "")] ?? []);
});

const pausedLeader = readLogs("fixtures/logs/paused-leader");

test("the check finds statements in each format, and disproves them if they are a minute late", async () => {
  const whole = new WholeLogs(pausedLeader);
  for (const statements of await readStatements(select(pausedLeader, (sid) => sid === 3))) {
    const late = statements.map((one) => ({ ...one, from: one.from + 60_000, to: one.to + 60_000 }));
    expect(late.some((one) => whole.disproves(one))).toBe(true);
  }
});

const factsOf = (json: string): { kind: string; sid: number }[] =>
  JSON.parse(json).parts.flatMap(({ facts }: { facts: object[] }) => facts);

describe("a leader without the others' logs wakes from a pause, and reads their old votes", () => {
  const logs = readSpecialLogs("paused-leader-own-log");

  test("each format says when the votes arrive, and not when their senders were LOOKING", async () => {
    const { short, full, json, table } = await ask(logs);
    expect(short).toMatch(/14:36:38 +A vote arrives from S3, for itself: \(sid, zxid\) = \(3, 5\)\./);
    expect(short).toContain("A vote arrives from S1, for S3 (zxid 5): same zxid, higher sid (3 > 1).");
    expect(short).toContain("S3 is reported to be LEADING.");
    expect(full).toContain("A vote arrives from S3 in election epoch 2. The logs do not show when it became LOOKING.");
    expect(full).toContain("A vote arrives from S1, for S3 (zxid 1:5).");
    expect(table).toContain("| by 14:36:38 |");
    expect(table).toContain("Cells of S1 and S3 are inferred");
    const voting = factsOf(json).filter(({ kind }) => ["looking", "initial-vote", "joined"].includes(kind));
    expect(new Set(voting.map((fact) => `S${fact.sid} ${"inferred" in fact}`))).toEqual(
      new Set(["S1 true", "S2 false", "S3 true"]),
    );
  });

  test("only its own log shows that a server joins", async () => {
    const { short, full } = await ask(logs);
    for (const text of [short, full])
      expect(text).toContain("S3 is told that S2 is the leader, and probably joins it.");
    expect(short).toContain("S2 learns that S3 is the leader and becomes FOLLOWING.");
    expect(full).toContain("S2 joins leader S3");
  });

  test("in Chinese too", async () => {
    const { short, full, table } = await ask(logs, "zh-CN");
    expect(short).toContain("收到 S3 投给自己的选票");
    expect(short).toContain("据其他服务器的日志，S3 处于 LEADING");
    for (const text of [short, full]) expect(text).toContain("S3 被告知 S2 是 Leader，很可能随即加入。");
    expect(table).toContain("最迟 14:36:38");
  });
});

test("the table does not deny the log of a frozen leader, whose role it infers", async () => {
  const run = await traceLogs(readLogs("fixtures/incidents/2003-pause-leader"));
  expect(await table(run, { width: 2000 })).toContain("Cells of S2 are inferred from other servers' logs");
});

test("a shortened row does not say that a server has joined by the time of an earlier vote", async () => {
  const run = await traceLogs(select(readLogs("fixtures/logs/follower-restarts"), (sid) => sid === 1));
  expect(await table(run, { width: 2000 })).toMatch(/^ *17:06:12: S1 joins/m);
});

describe("a stop", () => {
  test("that only the next start reveals has no time", async () => {
    const logs = readLogs("fixtures/incidents/3170-power-cut");
    const { short, full, json, table } = await ask(logs);
    expect(short).toContain("Leader S2 has stopped by now. The logs do not show when.");
    expect(full).toContain("S1, S2 and S3 have stopped by now. The logs do not show when.");
    expect(table).toContain("by 09:43:11: S1, S2 and S3 stop");
    expect(factsOf(json)).toContainEqual(expect.objectContaining({ kind: "crashed", sid: 2, bound: "latest" }));
    expect((await ask(logs, "zh-CN")).short).toContain("Leader S2 此时已经停止。从日志看不出何时停止。");
  });

  test("that the logs reveal after a decision is only found then", async () => {
    const { full } = await ask(select(readLogs("fixtures/logs/damaged-log"), (sid) => sid === 1));
    expect(full).toContain("S1 is found to be down after a leader has been chosen (2539 ms later).");
  });

  test.each(["leader-crash", "with-promoted-observers"])("that ends a connection keeps its time: %s", async (name) => {
    const said = await ask(readLogs(`fixtures/logs/${name}`));
    expect(said.short).toMatch(/Leader S\d goes down\./);
    expect(Object.values(said).join()).not.toMatch(/stopped by now|"bound"|\| by \d|are inferred/);
  });

  test("that a start reveals seconds after a follower lost its leader has no time", async () => {
    const logs = select(readLogs("fixtures/logs/rejoin-established"), (sid) => sid === 1 || sid === 3);
    const signsOfStop = /^.*(Connection broken|Cannot open channel).*\n/gm;
    const rest = Object.entries(logs).map(([file, log]) => [file, log.replace(signsOfStop, "")]);
    expect((await ask(Object.fromEntries(rest))).short).toMatch(/09:53:50 +Leader S3 has stopped by now/);
  });

  test("that has no time leaves its row without one, although another stop in that row has one", async () => {
    const run = await traceLogs(readLogs("fixtures/incidents/3170-power-cut"), { all: true });
    const first = run.events.find((event) => "bound" in event);
    const events = run.events.map((event) => (event === first ? { ...event, bound: undefined } : event));
    const text = await table({ ...run, events } as typeof run, { format: "markdown", full: true });
    expect(text).toContain("by 09:43:11: S1, S2 and S3 stop");
  });

  test("that a LOOKING server finds at once leaves no role in that server's row", async () => {
    const { table } = await ask(takeTails(readLogs("fixtures/incidents/31-majority-down")));
    expect(table).toContain("| 19:11:49: S1 stops | down | FOLLOWING | unknown |");
    expect(table).toContain("| 19:12:41 | down | unknown | LOOKING |");
  });
});

test.each([
  [
    "voted for the winner, and has no log",
    select(readLogs("fixtures/incidents/2001-kill-follower"), (sid) => sid === 1),
  ],
  ["has a log that begins in the election", takeTails(readLogs("fixtures/incidents/77-blocked-election-port"))],
])("a server that %s was not already following", async (_, logs) => {
  const { short, full } = await ask(logs);
  expect(short).toContain("Why not the others");
  expect(short + full).not.toContain("already following");
});

test("a server's own change of vote is told apart from the same vote of a server without a log", async () => {
  const { short } = await ask(select(readLogs("fixtures/logs/leader-crash"), (sid) => sid === 1));
  expect(short).toContain("S1 changes its vote to S4");
  expect(short).toContain("A vote arrives from S2, for S4");
});

test("a server's vote after a restart does not stand in for its first vote, which no log shows", async () => {
  const { json } = await ask(select(readLogs("fixtures/incidents/2001-kill-follower"), (sid) => sid === 1));
  expect(JSON.parse(json).others).toContainEqual(expect.objectContaining({ sid: 2, criterion: "unknown", own: null }));
});

test("the last lines of an election that goes on are not said to contain no votes", async () => {
  const { short } = await ask(takeTails(readLogs("fixtures/logs/no-quorum")));
  expect(short).toMatch(/^These logs show too little of the election to say which server leads at the end\./);
  expect(short).toContain("S1 and S2 are LOOKING.");
});

test("the key to the zxids explains each epoch that the text shows", async () => {
  const logs = readLogs("fixtures/logs/restored-copy");
  expect((await ask(logs)).short).toContain("Zxids omit their epoch: 6 is 1:6 and 21 is 2:21.");
  expect((await ask(logs, "zh-CN")).short).toContain("zxid 省略了 epoch：6 即 1:6，21 即 2:21。");
});
