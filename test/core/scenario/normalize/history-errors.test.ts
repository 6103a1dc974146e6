import { describe, expect, test } from "vitest";
import { readDescription } from "../../../../src/core/importers/read-scenario-text.ts";
import { applyFlags, type ScenarioFlags } from "../../../../src/core/scenario/flags/apply-flags.ts";
import { planSteps } from "../../../../src/core/scenario/plan/plan-steps.ts";
import { parseChanges } from "../../../../src/core/scenario/what-if.ts";
import { applyChanges, normalize } from "../../../../src/wiring/protocols/parse-scenario.ts";
import { slowTest } from "../../../support/tiers.ts";
import { failure, problemsOf, read } from "../helpers.ts";

/** Invalid YAML scenarios, each with all its expected errors (without the file name). */
const cases: { [what: string]: { text: string; problems: string[] } } = {
  "an accepted epoch below the current epoch": {
    text: 'servers:\n- { sid: 1, epoch: 2, acceptedEpoch: 1 }\n- { sid: 2, zxid: "3:1", acceptedEpoch: 2 }',
    problems: [
      "2:38: servers[0].acceptedEpoch: the accepted epoch (1) must not be less than the current epoch (2), because a server accepts an epoch before it uses that epoch",
      "3:41: servers[1].acceptedEpoch: the accepted epoch (2) must not be less than the current epoch (3), because a server accepts an epoch before it uses that epoch",
    ],
  },
  "logs out of order": {
    text: [
      "servers:",
      '- { sid: 1, log: ["1:8", "1:7"] }',
      '- { sid: 2, log: ["1:7", "1:7"] }',
      '- { sid: 3, log: ["1:7", "1:9", "1:10"] }',
      '- { sid: 4, log: ["1:8", "2:2", "2:3"] }',
      '- { sid: 5, log: ["2:1", "1:2"] }',
      '- { sid: 6, log: [0, 1, "1:0", "1:1"] }',
    ].join("\n"),
    problems: [
      "2:26: servers[0].log[1]: zxid 1:7 is listed after zxid 1:8; expected the log's zxids in ascending order, without duplicates",
      "3:26: servers[1].log[1]: zxid 1:7 is listed after zxid 1:7; expected the log's zxids in ascending order, without duplicates",
      "4:26: servers[2].log[1]: expected zxid 1:8 after zxid 1:7, found zxid 1:9",
      "5:26: servers[3].log[1]: expected zxid 2:1 as the first transaction of epoch 2, found zxid 2:2",
      "6:26: servers[4].log[1]: zxid 1:2 is listed after zxid 2:1; expected the log's zxids in ascending order, without duplicates",
      "7:19: servers[5].log[0]: zxid 0 cannot be in a transaction log, because the transactions of each epoch are numbered from 1",
      "7:25: servers[5].log[2]: zxid 1:0 cannot be in a transaction log, because the transactions of each epoch are numbered from 1",
    ],
  },
  "malformed logs": {
    text: ["servers:", "- { sid: 1, log: 8 }", '- { sid: 3, log: [-1, 18446744073709551616, "8", [8]] }'].join("\n"),
    problems: [
      '2:18: servers[0].log: expected a list of zxids such as ["1:7", "1:8"], found 8',
      '3:19: servers[1].log[0]: expected a zxid (an integer, "0x…" or "epoch:counter"), found -1',
      "3:23: servers[1].log[1]: 18446744073709551616 does not fit in 64 bits (0x0 to 0xffffffffffffffff)",
      '3:45: servers[1].log[2]: expected a zxid (an integer, "0x…" or "epoch:counter"), found "8"',
      '3:50: servers[1].log[3]: expected a zxid (an integer, "0x…" or "epoch:counter"), found a list',
    ],
  },
  "a zxid that is not the last of the log": {
    text: 'servers: [{ sid: 1, zxid: 8, log: ["1:7", "1:8"] }]',
    problems: [
      "1:27: servers[0].zxid: the zxid field is 8, but the server's transaction log ends at zxid 1:8; set the field to 1:8, or remove it",
    ],
  },
  "a zxid that differs from the snapshot when the log is empty": {
    text: 'servers: [{ sid: 1, zxid: "1:6", log: [], snapshot: "1:5" }]',
    problems: [
      "1:27: servers[0].zxid: the zxid field is 1:6, but the server's transaction log ends at zxid 1:5; set the field to 1:5, or remove it",
    ],
  },
  "snapshots beyond the last zxid": {
    text: 'servers:\n- { sid: 1, zxid: "1:8", snapshot: "1:9" }\n- { sid: 2, log: ["1:8"], snapshot: "2:0" }',
    problems: [
      "2:36: servers[0].snapshot: the snapshot (zxid 1:9) must not be newer than the server's last write (zxid 1:8)",
      "3:37: servers[1].snapshot: the snapshot (zxid 2:0) must not be newer than the server's last write (zxid 1:8)",
    ],
  },
  "a snapshot that ends before the log begins": {
    text: 'servers: [{ sid: 1, log: ["1:7", "1:8"], snapshot: "1:5" }]',
    problems: [
      "1:52: servers[0].snapshot: the snapshot ends at zxid 1:5, but the log begins at 1:7, which leaves a gap; the snapshot must reach at least 1:6",
    ],
  },
  "a committed proposal that no server has": {
    text: 'servers: [{ sid: 1, zxid: "1:8" }, { sid: 2, log: ["1:8", "2:1"] }]\ncommitted: "2:2"',
    problems: ["2:12: committed: zxid 2:2 is marked as committed, but no server has it"],
  },
  "a committed proposal that a later log does not have": {
    text: 'servers: [{ sid: 2, log: ["1:8", "2:1"] }]\ncommitted: "1:9"',
    problems: ["2:12: committed: zxid 1:9 is marked as committed, but no server has it"],
  },
  "a committed proposal that only a minority has": {
    text: [
      "servers:",
      '- { sid: 1, zxid: "1:8" }',
      '- { sid: 2, zxid: "1:7" }',
      '- { sid: 3, log: ["1:7"] }',
      '- { sid: 4, zxid: "1:8", role: observer }',
      'committed: "1:8"',
    ].join("\n"),
    problems: [
      "6:12: committed: zxid 1:8 is marked as committed, but it is on only 1 of 3 participants; a commit needs 2",
    ],
  },
  "a committed proposal that the initial leader lacks": {
    text: 'servers: [{ sid: 1, zxid: "1:8" }, { sid: 2, zxid: "1:8" }, { sid: 3, zxid: "1:7" }]\nleader: 3\ncommitted: "1:8"',
    problems: ["3:12: committed: zxid 1:8 is marked as committed, but the leader, server 3, does not have it"],
  },
  "numbers out of range": {
    text: "servers: [{ sid: 1, acceptedEpoch: 4294967296, snapshot: -1 }]\ncommitted: 1.5\ncommitLogCount: -1",
    problems: [
      "1:36: servers[0].acceptedEpoch: expected an integer from 0 to 4294967295, found 4294967296",
      '1:58: servers[0].snapshot: expected a zxid (an integer, "0x…" or "epoch:counter"), found -1',
      '2:12: committed: expected a zxid (an integer, "0x…" or "epoch:counter"), found 1.5',
      "3:17: commitLogCount: expected a number of transactions (an integer from 0 to 2147483647), found -1",
    ],
  },
};

test.each(Object.entries(cases))("reports %s", async (_, { text, problems }) => {
  expect(await problemsOf(text, "c.yaml")).toEqual(problems.map((problem) => `c.yaml:${problem}`));
});

test("an empty log means that the snapshot has all of the server's data", async () => {
  const text = 'servers: [{ sid: 1, log: [] }, { sid: 2, zxid: "1:5", log: [] }, { sid: 3, snapshot: "1:6", log: [] }]';
  const { servers } = await read(text);
  expect(servers.map(({ zxid, snapshot, log }) => [zxid, snapshot, log])).toEqual([
    [0n, undefined, undefined],
    [0x100000005n, 0x100000005n, undefined],
    [0x100000006n, 0x100000006n, undefined],
  ]);
});

slowTest("a log may have at most 10,000 entries", async () => {
  const log = (length: number) => `servers: [{ sid: 1, log: [${Array.from({ length }, (_, index) => index + 1)}] }]`;
  expect((await read(log(10_000))).servers[0]?.zxid).toBe(10_000n);
  expect(await problemsOf(log(10_001), "c.yaml")).toEqual([
    "c.yaml:1:26: servers[0].log: expected at most 10000 items, found 10001",
  ]);
});

test("a large zxid in JSON must be a string, in every field", async () => {
  const [large, hex] = ["9007199254740993", '"0x20000000000001"'];
  const text = `{"servers":[{"sid":1,"log":[${large}],\n"snapshot":${large}}],\n"committed":${large}}`;
  expect(await problemsOf(text, "c.json")).toEqual([
    `c.json:1:29: servers[0].log[0]: ${large} loses precision as a number; write it as a string, ${hex}`,
    `c.json:2:12: servers[0].snapshot: ${large} loses precision as a number; write it as a string, ${hex}`,
    `c.json:3:13: committed: ${large} loses precision as a number; write it as a string, ${hex}`,
  ]);
});

const history = `servers:
- { sid: 1, log: ["1:7", "1:8"], snapshot: "1:6", acceptedEpoch: 2 }
- { sid: 2, zxid: "1:8", snapshot: "1:3" }
committed: "1:8"
`;

describe("flags applied to a scenario file with transaction history", () => {
  const withFlags = async (flags: ScenarioFlags) =>
    normalize(planSteps(applyFlags(await readDescription(history, "c.yaml"), flags), {}));

  test("--zxid removes log, snapshot and committed", async () => {
    const { servers, committed } = await withFlags({ zxid: "1:5,1:4" });
    expect(committed).toBeUndefined();
    expect(servers).toEqual([
      { sid: 1, zxid: 0x100000005n, epoch: 1, acceptedEpoch: 2, electionEpoch: 0, role: "participant" },
      { sid: 2, zxid: 0x100000004n, epoch: 1, acceptedEpoch: 1, electionEpoch: 0, role: "participant" },
    ]);
  });

  test.each<ScenarioFlags>([{ epoch: "3" }, { zxid: "3:1" }])(
    "%j raises acceptedEpoch to the new epoch",
    async (flags) => {
      const { servers } = await withFlags(flags);
      expect(servers.map(({ epoch, acceptedEpoch }) => [epoch, acceptedEpoch])).toEqual([
        [3, 3],
        [3, 3],
      ]);
    },
  );

  test("other flags keep the history", async () => {
    expect(
      await withFlags({
        seed: "2",
        steps: [
          { flag: "start", text: "1" },
          { flag: "fail", text: "1" },
        ],
      }),
    ).toMatchObject({
      servers: (await read(history)).servers,
      committed: 0x100000008n,
    });
  });

  test("dropping the only server with the committed zxid is an error", async () => {
    const text = 'servers:\n- { sid: 1, zxid: "1:8" }\n- { sid: 2 }\ncommitted: "1:8"';
    const description = await readDescription(text, "c.yaml");
    expect(await failure(() => normalize(planSteps(applyFlags(description, { servers: "2,3" }), {})))).toEqual([
      "c.yaml:4:12: committed: zxid 1:8 is marked as committed, but no server has it",
    ]);
  });
});

describe("--what-if changes to servers with transaction history", async () => {
  const cluster = await read(history);
  const changed = (text: string) => applyChanges(cluster, parseChanges(text)).servers;

  test("a new zxid removes log and snapshot", () => {
    expect(changed("1.zxid=1:9")).toEqual([
      { sid: 1, zxid: 0x100000009n, epoch: 1, acceptedEpoch: 2, electionEpoch: 0, role: "participant" },
      cluster.servers[1],
    ]);
    expect(changed("1.zxid=1:8")).toEqual(cluster.servers);
  });

  test.each([
    ["1.epoch=0", [2, 1]],
    ["1.epoch=2", [2, 1]],
    ["1.epoch=3", [3, 1]],
    // S2's acceptedEpoch was equal to its epoch, so it follows the new epoch.
    ["2.epoch=0", [2, 0]],
    ["2.epoch=3", [2, 3]],
  ])("%s: the accepted epochs are %j", (text, accepted) => {
    expect(changed(text).map(({ acceptedEpoch }) => acceptedEpoch)).toEqual(accepted);
  });

  test("a change that removes the committed zxid from all servers is rejected", async () => {
    expect(await failure(() => changed("1.zxid=1:7 2.zxid=1:7"))).toEqual([
      "--what-if: zxid 1:8 is marked as committed, but no server has it",
    ]);
  });
});
