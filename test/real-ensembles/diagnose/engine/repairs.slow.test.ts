/** In each recording, real servers lose data, are rebuilt at `REPAIR`, and are all restarted at `AGAIN`. */
import { describe, expect, test } from "vitest";
import { blocksToMarkdown } from "../../../../src/core/render/markdown.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { buildDiagnosisBlocks } from "../../../../src/real-ensembles/diagnose/report/render-report.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { threeServers } from "../support/case-inputs.ts";
import { follows, looks, starts, startsWith } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "../support/log-builder.ts";
import { diagnoseRecording } from "../support/repair-recordings.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

const listProblems = ({ findings }: Diagnosis) =>
  findings.filter(({ severity }) => severity !== "note").map(({ kind }) => kind);
const listPast = ({ findings }: Diagnosis) => findings.filter(({ past }) => past).map(({ kind }) => kind);
const listAdvice = ({ findings }: Diagnosis) => findings.flatMap(({ dataAdvice }) => dataAdvice ?? []);
const openingOf = (diagnosis: Diagnosis) =>
  blocksToMarkdown(buildDiagnosisBlocks(diagnosis, diagnoseMessagesOf("en"))).split("\n")[0];

// In a rebuild "from one server", only S1 gets the copy, the others are emptied, and no epoch is raised.
describe.each([
  ["empty-leader", "two emptied servers overwrite S1", ["overwritten"]],
  ["empty-leader-from-one-server", "two emptied servers overwrite S1", ["overwritten"]],
  ["lagging-leader", "an emptied server elects a lagging one, which overwrites S1", ["overwritten"]],
  ["two-emptied", "two emptied servers serve and restart while S1 is down", ["data-lost"]],
  ["two-emptied-from-one-server", "two emptied servers serve and restart while S1 is down", ["data-lost"]],
  ["old-backup", "two servers get an old backup, and overwrite S1", ["data-lost", "overwritten"]],
])("%s: %s", (name, _, kinds) => {
  test("the loss is a problem before the rebuild", async () => {
    const diagnosis = await diagnoseRecording(name, "REPAIR");
    const isS1Down = name.startsWith("two-emptied");
    expect(listProblems(diagnosis)).toEqual(isS1Down ? [...kinds, "server-down"] : kinds);
    // S1 has the only copy, so its start must wait for the rebuild.
    if (isS1Down) expect(diagnosis.situation?.startOrder?.kind).toBe("repair");
    expect(listAdvice(diagnosis)).toHaveLength(kinds.length);
    expect(openingOf(diagnosis)).toMatch(/(?:were|may be) lost/);
  });

  test.each(["AGAIN", undefined] as const)("the rebuild ends the loss (logs until %s)", async (until) => {
    const diagnosis = await diagnoseRecording(name, until);
    expect(listProblems(diagnosis)).toEqual([]);
    expect(listPast(diagnosis)).toEqual(kinds);
    expect(listAdvice(diagnosis)).toEqual([]);
    expect(openingOf(diagnosis)).toMatch(/^\*\*The ensemble was rebuilt after a loss of data/);
  });

  test.each([[[1]], [[2]], [[3]], [[1, 2]], [[1, 3]], [[2, 3]]])(
    "no second rebuild is advised without the logs of %j",
    async (without) => {
      const diagnosis = await diagnoseRecording(name, undefined, ...without);
      expect(listAdvice(diagnosis).filter(({ action }) => action !== "compare")).toEqual([]);
    },
  );
});

test("a rebuild of a healthy ensemble from an older copy is no loss", async () => {
  const diagnosis = await diagnoseRecording("planned-restore");
  expect([...listProblems(diagnosis), ...listPast(diagnosis)]).toEqual([]);
});

test("a rebuild that copied only the epoch files is a loss", async () => {
  const log = (sid: number) =>
    logOf(
      sid,
      ...startsWith(0, sid, { zxid: "0x100000009", epoch: 1, leader: 3 }),
      ...startsWith(3600, sid, { zxid: "0x0", epoch: 7, leader: 3 }),
    );
  const diagnosis = await diagnoseFiles({
    "zoo.cfg": threeServers,
    "zk1.log": log(1),
    "zk2.log": log(2),
    "zk3.log": log(3),
  });
  expect(listProblems(diagnosis)).toEqual(["data-lost"]);
});

describe("after two emptied servers have served without S1", () => {
  const old = { zxid: "0x200000009", epoch: 2, leader: 3 };
  const emptied = (sid: number, had = old) => [
    ...startsWith(0, sid, had),
    ...startsWith(3600, sid, { zxid: "0x0", epoch: 0, leader: 3 }),
  ];

  test.each([
    ["the copy of S1 ends the loss", old, []],
    ["data from an epoch that the logs skip ends nothing", { zxid: "0x400000003", epoch: 4, leader: 3 }, ["data-lost"]],
  ])("a start of all servers with %s", async (_, start, kinds) => {
    const diagnosis = await diagnoseFiles({
      "zoo.cfg": threeServers,
      "zk1.log": logOf(1, ...startsWith(0, 1, old), ...startsWith(20_000, 1, start)),
      "zk2.log": logOf(2, ...emptied(2), ...startsWith(20_000, 2, start)),
      "zk3.log": logOf(3, ...emptied(3), ...startsWith(20_000, 3, start)),
    });
    expect(listProblems(diagnosis)).toEqual(kinds);
  });

  const reused = { zxid: "0x100000009", epoch: 1, leader: 3 };
  test.each([
    ["ends the loss if the lost zxid is back", [], []],
    ["ends nothing if new writes had reached the lost zxid", startsWith(7200, 2, reused).slice(1), ["data-lost"]],
  ])("in a follower's log alone, a start in a skipped epoch %s", async (_, between, kinds) => {
    const log = logOf(2, ...emptied(2, reused), ...between, ...startsWith(20_000, 2, { ...reused, epoch: 7 }));
    expect(listProblems(await diagnoseFiles({ "zoo.cfg": threeServers, "zk2.log": log }))).toEqual(kinds);
  });
});

describe("after two emptied servers have overwritten S1", () => {
  const healthy = (sid: number) => startsWith(0, sid, { zxid: "0x100000009", epoch: 1, leader: 3 });
  const overwritten: LogEntry[] = [
    starts(15_000, 1),
    ...looks(15_000, 1, "0x100000009"),
    notificationEntry(15_000.1, 3, "LEADING"),
    [15_000.2, "FOLLOWING"],
    [15_000.3, "Getting a snapshot from leader 0x300000000"],
    [15_000.5, "Peer state changed: following - broadcast"],
  ];
  const emptied = (sid: number) => [
    ...startsWith(3600, sid, { zxid: "0x0", epoch: 0, leader: 3 }),
    // Two more elections, without a restart, take the epoch beyond that of S1.
    ...[1, 2].flatMap((epoch) => startsWith(3600 * (epoch + 1), sid, { zxid: "0x0", epoch, leader: 3 }).slice(1)),
  ];
  const diagnoseWith = (later: (sid: number) => LogEntry[], logged = [1, 2, 3]) => {
    const logs = logged.map((sid) => [
      `zk${sid}.log`,
      logOf(sid, ...healthy(sid), ...(sid === 1 ? overwritten : emptied(sid)), ...later(sid)),
    ]);
    return diagnoseFiles({ "zoo.cfg": threeServers, ...Object.fromEntries(logs) });
  };
  const listErrors = ({ findings }: Diagnosis) =>
    findings.filter(({ severity }) => severity === "error").map(({ kind }) => kind);

  test.each(["0x300000000", "0x300000004"])("a restart with the zxid %s ends nothing", async (zxid) => {
    const diagnosis = await diagnoseWith((sid) => startsWith(20_000, sid, { zxid, epoch: 3, leader: 2 }));
    expect(listErrors(diagnosis)).toEqual(["data-lost", "overwritten"]);
  });

  test.each([
    [[1], ["overwritten"]],
    [[2], ["data-lost"]],
    [
      [1, 2],
      ["data-lost", "overwritten"],
    ],
  ])("the logs of the followers %j do not show that a skipped epoch was raised by hand", async (logged, kinds) => {
    // Failed elections have used up the epochs 4 and 5, so S3 begins epoch 6. Only its own log would say so.
    const diagnosis = await diagnoseWith(
      (sid) => [
        ...startsWith(18_000, sid, { zxid: "0x300000004", epoch: 3, leader: 3 }),
        ...startsWith(20_000, sid, { zxid: "0x300000004", epoch: 6, leader: 3 }),
      ],
      logged,
    );
    expect(listErrors(diagnosis)).toEqual(kinds);
  });

  test("the log of S1 alone shows a rebuild from the data that it had dropped", async () => {
    const diagnosis = await diagnoseWith(
      (sid) => startsWith(20_000, sid, { zxid: "0x100000009", epoch: 7, leader: 3 }),
      [1],
    );
    expect(listPast(diagnosis)).toEqual(["overwritten"]);
  });

  test("a rebuild has failed if only S1 got the copy, and the others serve without data", async () => {
    const diagnosis = await diagnoseWith((sid) =>
      sid === 1
        ? startsWith(20_010, 1, { zxid: "0x100000009", epoch: 7, leader: 3 }).slice(0, 5)
        : startsWith(20_000, sid, { zxid: "0x0", epoch: 0, leader: 3 }).map(([at, text]) => [
            at === 20_000 ? at : at + 20,
            text,
          ]),
    );
    expect(listPast(diagnosis)).toEqual([]);
    expect(listErrors(diagnosis)).toContain("overwritten");
  });

  test("a rebuild has failed if the running leader overwrites S1 again", async () => {
    const diagnosis = await diagnoseWith((sid) =>
      sid === 1
        ? startsWith(20_000, 1, { zxid: "0x100000009", epoch: 7, leader: 3 }).map(([at, text]) => [
            at,
            text.replace(/a diff from the leader .*/, "a snapshot from leader 0x800000000"),
          ])
        : [],
    );
    expect(listErrors(diagnosis)).toEqual(["data-lost", "overwritten"]);
  });

  test("a rebuild is not finished until the servers serve", async () => {
    const diagnosis = await diagnoseWith((sid) =>
      startsWith(20_000, sid, { zxid: "0x100000009", epoch: 7, leader: 2 }).filter(([at]) => at === 20_000),
    );
    expect(listProblems(diagnosis)).toEqual(expect.arrayContaining(["data-lost", "overwritten"]));
  });

  test.each([1, 2, 3])("a rebuild from the old data of S1 ends the loss if S%i wins", async (leader) => {
    const diagnosis = await diagnoseWith((sid) => startsWith(20_000, sid, { zxid: "0x100000009", epoch: 7, leader }));
    expect(listProblems(diagnosis)).toEqual([]);
    expect(listPast(diagnosis)).toEqual(["data-lost", "overwritten"]);
  });

  test.each([
    ["the new data", "0x300000004"],
    ["a part of the old data", "0x100000005"],
  ])("a rebuild from %s leaves warnings without steps", async (_, zxid) => {
    const diagnosis = await diagnoseWith((sid) => startsWith(20_000, sid, { zxid, epoch: 7, leader: 2 }));
    expect(diagnosis.findings.filter(({ severity }) => severity !== "note")).toMatchObject([
      { kind: "data-lost", severity: "warning", abandoned: true },
      { kind: "overwritten", severity: "warning", abandoned: true },
    ]);
    expect(listAdvice(diagnosis)).toEqual([]);
    expect(openingOf(diagnosis)).toMatch(/^\*\*Writes were lost/);
  });
});

test("the placeholder that an observer proposes is not the newest data", async () => {
  const voter = (sid: number) =>
    logOf(sid, starts(0, sid), ...looks(0, sid, "0x100000009"), starts(100, sid), ...follows(100, sid, 3));
  const { findings } = await diagnoseFiles({
    "zoo.cfg": `${cfg([1, 2, 3])}\nserver.4=zk4:2888:3888:observer\n`,
    ...Object.fromEntries([1, 2, 3].map((sid) => [`zk${sid}.log`, voter(sid)])),
    "zk4.log": logOf(
      4,
      starts(110, 4),
      [110, "Snapshot loaded in 12 ms, highest zxid is 0x100000009, digest is 1371985504"],
      ...looks(110, 4, "0x8000000000000000"),
    ),
  });
  expect(findings.find(({ kind }) => kind === "data-lost")).toMatchObject({ holder: { sid: 4, zxid: "0x100000009" } });
});
