import { describe, expect, test } from "vitest";
import type { Language } from "../../../src/core/messages/languages.ts";
import type { Block } from "../../../src/core/render/document.ts";
import { emptyStartup } from "../../../src/real-ensembles/data-directories/data-files/startup.ts";
import { toDownEnsemble } from "../../../src/real-ensembles/data-directories/render.ts";
import { runIn } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { disk, five, movedOn, nine, observer, unreadable, weighS3, withHole } from "./disks.ts";
import { openEnsemble, type Setup, type Startups } from "./open-ensemble.ts";

function toLines(block: Block): string[] {
  if (block.kind === "table") return block.table.rows.map((row) => row.map(([line]) => line?.text).join(" | "));
  return "text" in block ? [block.text] : [];
}

async function explain(startups: Startups, setup?: Setup, language: Language = "en") {
  const { cluster, diskSet } = await openEnsemble(startups, setup);
  const ensemble = toDownEnsemble(cluster, diskSet);
  const brief = ensemble.summarize(language);
  const blocks = ensemble.render(["."], language);
  const isStep = (sentence: string) => /^\d\. /.test(sentence);
  return {
    advice: brief.filter((sentence) => !isStep(sentence)),
    steps: brief.filter(isStep),
    lines: blocks.flatMap(toLines),
    tables: blocks.filter(({ kind }) => kind === "table").map(toLines),
    afterTables: blocks.slice(blocks.findLastIndex(({ kind }) => kind === "table") + 1).flatMap(toLines),
  };
}

const containing = (parts: readonly string[]) => parts.map((part) => expect.stringContaining(part));

const six = disk("1:1-1:6");
const diverged = disk("1:1-1:5 2:1");
const otherFive = disk("1:1-1:5", { timeMs: 1 });
const partlyRead = disk("1:1-1:5", { remark: "unread-records" });
const withoutLogs = disk("", { remark: "no-logs" });
const fiveInSnapshot = disk("", { snapshot: "1:5" });
const threeInSnapshot = disk("1:4-1:5", { snapshot: "1:3" });
const newlyJoined = disk("", { snapshot: "3:0" });
const s1Down: Setup = { flags: { down: "1" } };

describe("the advice", () => {
  /** A part of one sentence, in English and in Chinese. */
  type Sentence = readonly [string, string];
  const wait: Sentence = ["Do not start the servers yet.", "先不要启动服务器。"];
  const order: Sentence = [
    "Stop S3, if running. Start only S1 and S2. Wait for a leader. Then start S3.",
    "停止 S3（如果还在运行）。先只启动 S1、S2，等待选出 Leader。然后再启动 S3。",
  ];
  const needsS1: Sentence = [
    "S1 must be in the first quorum: only S1 has the writes 1:6 to 1:9.",
    "必须有 S1：只有它有 zxid 为 1:6 到 1:9 的写入",
  ];
  const s3Lacks: Sentence = [
    "No leader has everything: even S3 lacks the writes 1:6 to 1:9.",
    "即使是 S3，也缺少 zxid 为 1:6 到 1:9",
  ];
  const otherOrder: Sentence = ["Another order", "换一种顺序"];
  const acknowledged: Sentence = ["acknowledged to clients", "向客户端确认过"];
  const onlyRead: Sentence = ["covers only the zxids that were read", "只依据已读到的"];
  const giveUp: Sentence = ["folders, and start the servers in any order", "再按任意顺序启动"];
  const choose: Sentence = ["To keep the data of one server", "要保留某一台的数据"];
  const s3Unread: Sentence = ["the data of S3 could not be read", "读不到 S3"];
  const s3PartlyRead: Sentence = ["hides part of the transaction log of S3", "S3 的事务日志已损坏"];
  const s3WithoutLogs: Sentence = ["no transaction log was found for S3", "没有找到 S3 的事务日志"];

  sampleEach<[string, Startups, Sentence[], Setup?]>([
    ["all disks are equal", [five, five, five], [["can start in any order:", "可以按任意顺序启动"]]],
    [
      "a snapshot has older writes",
      [five, five, threeInSnapshot],
      [["any order, if they agree on the older", "如果各自快照中较早的写入彼此一致，"]],
    ],
    ["only one server can start", [five, unreadable, undefined], [["Too few servers", "服务器太少"]]],
    ["every leader has a hole", [withHole, withHole, disk("1:1")], [["a leader with a hole", "都有缺口"]]],
    ["one server is ahead", [nine, five, five], [order, needsS1, otherOrder]],
    [
      "two of five are one write ahead",
      [six, six, five, five, five],
      [
        ["Start only S1, S2 and S3.", "先只启动 S1、S2、S3"],
        [
          "S1 or S2 must be in the first quorum: only they have the write 1:6.",
          "S1、S2 中的一台：只有它们有 zxid 为 1:6 的",
        ],
        otherOrder,
      ],
    ],
    [
      "an observer is ahead too",
      [nine, five, five, nine],
      [["Then start S3 and S4.", "再启动 S3、S4"], ["S1 has the newest data", "它的数据最新"], otherOrder],
      { roles: { 4: observer } },
    ],
    ["a stale server would win", [nine, five, movedOn], [order, ["S3 must not be in", "不能有 S3"], otherOrder]],
    [
      "a stale server wins in every order",
      [nine, movedOn, movedOn],
      [wait, s3Lacks, ["loses to the higher epoch of S2 and S3", "S2、S3 的 epoch 更大"], acknowledged],
    ],
    [
      "a stale server is a quorum alone",
      [nine, five, five],
      [wait, ["no start order makes sure", "没有哪种启动顺序能保证"], otherOrder],
      weighS3(3),
    ],
    ["no server has every write", [nine, diverged, diverged], [wait, s3Lacks, giveUp, choose, acknowledged]],
    [
      "no server has every write, and the order matters",
      [nine, movedOn, diverged],
      [
        wait,
        s3Lacks,
        [
          "keep to this order. Stop S1, if running. Start only S2 and S3.",
          "顺序启动。停止 S1（如果还在运行）。先只启动 S2、S3",
        ],
        choose,
        acknowledged,
      ],
    ],
    [
      "no server has every write, and no order helps",
      [nine, diverged, five],
      [wait, ["even S2 lacks", "即使是 S2"], choose, acknowledged],
      weighS3(3),
    ],
    [
      "writes are lost, and a disk is missing",
      [nine, movedOn, movedOn, undefined],
      [wait, ["S4 could not be read", "读不到 S4"], onlyRead, s3Lacks, giveUp, choose, acknowledged],
    ],
    [
      "two servers may have been wiped",
      [five, newlyJoined, newlyJoined],
      [wait, ["whether S3 has the writes of S1", "看不出 S3 是否有 S1"], choose],
    ],
    [
      "zxids were used twice",
      [five, otherFive, unreadable],
      [wait, s3Unread, ["S1 logged other writes than S2", "S1 与 S2 在相同的 zxid"], acknowledged],
    ],
    [
      "the server that is ahead stays down",
      [nine, five, five],
      [["leaves out S1", "不含已宕机的 S1"], ["Without S1, no leader", "少了 S1，就"], acknowledged],
      s1Down,
    ],
    [
      "a snapshot hides writes",
      [nine, nine, fiveInSnapshot],
      [
        ["whether S2 has the writes of S3", "看不出 S2 是否有 S3"],
        ["rules rebuild", "rules rebuild"],
      ],
    ],
    ["a snapshot hides writes, and a disk does not load", [nine, fiveInSnapshot, unreadable], [s3Unread]],
    ["a log is read in part", [nine, five, partlyRead], [s3PartlyRead, onlyRead, order, needsS1, otherOrder]],
    ["logs may have been left out", [five, five, withoutLogs], [s3WithoutLogs]],
  ])("says this and no more if %s", async (_, startups, sentences, setup) => {
    const { advice, steps } = await explain(startups, setup);
    expect(advice).toEqual(containing(sentences.map(([english]) => english)));
    expect(steps.length > 0, "the steps of a rebuild").toBe(sentences.includes(wait));
    expect((await explain(startups, setup, "zh-CN")).advice).toEqual(
      containing(sentences.map(([, chinese]) => chinese)),
    );
  });

  test.each<[Language, Startups, string]>([
    ["en", [nine, five, withHole], "Stop S3, if running. Start only S1 and S2. Wait for a leader."],
    ["zh-CN", [nine, five, withHole], "停止 S3（如果还在运行）。先只启动 S1、S2，等待选出 Leader。"],
    ["zh-CN", [five, five, five], "服务器可以按任意顺序启动：无论哪些先过半，选出的 Leader 都有这些磁盘上的全部写入。"],
    ["zh-CN", [six, movedOn, movedOn], "没有哪个 Leader 拥有全部写入：即使是 S3，也缺少 zxid 为 1:6 的写入。"],
    [
      "en",
      [disk("1:1-1:6 2:1"), disk("1:1-1:5 3:1")],
      "No leader has everything: even S2 lacks the writes 1:6 and 2:1.",
    ],
  ])("fits its sentence to the number of servers and writes (%#)", async (language, startups, sentence) => {
    expect((await explain(startups, {}, language)).advice).toContain(sentence);
  });

  test("asks for the other disks if two are given without a member list", async () => {
    const { out } = await runIn("fixtures/disks", ["explain", "one-wiped/zk1", "one-wiped/zk3", "--brief"]);
    expect(out).toMatch(/^To find a safe start order, pass the data directories of the other servers too\./);
  });
});

describe("a rebuild", () => {
  test("begins an epoch that no server has accepted", async () => {
    // The acceptedEpoch files hold 2, 1 and 2.
    const { out } = await runIn("fixtures/disks", ["explain", "ahead-in-old-epoch"]);
    expect(out.replace(/\s+/g, " ")).toContain("The files that were read give 3,");
  });

  test("names no epoch if a disk does not load", async () => {
    const { steps } = await explain([nine, movedOn, movedOn, unreadable]);
    expect(steps).toContainEqual(expect.stringMatching(/and currentEpoch in the new folder\.$/));
  });

  test("copies the server that has every write", async () => {
    const { steps } = await explain([movedOn, nine, movedOn, { kind: "abstains" }]);
    expect(steps.slice(0, 4)).toEqual(
      containing(["1. Stop the clients", "to a safe place", "saved folders of S2 ", "give 4,"]),
    );
  });

  test("otherwise offers the servers that have data", async () => {
    const { steps } = await explain([nine, diverged, emptyStartup, unreadable]);
    expect(steps[0]).toContain(
      "no hole. S1 ends at zxid 1:9 (snapshot and 9 transactions). S2 ends at zxid 2:1 (snapshot and 6 transactions). To see",
    );
    expect(steps[3]).toContain("saved folders of the source ");
  });

  test("first asks for logs that may have been left out", async () => {
    const { steps } = await explain([nine, movedOn, disk("", { remark: "no-logs", epoch: 2 })]);
    expect(steps[0]).toMatch(/^1\. No transaction log was found for S3\./);
  });
});

describe("the tables", () => {
  sampleEach<[string, Startups[number], string, string]>([
    ["2 | 1:5", movedOn, "snapshot and 5 transactions", "snapshot、5 个事务"],
    ["1 | 1:5", fiveInSnapshot, "snapshot", "snapshot"],
    ["0 | 0", disk(""), "snapshot", "snapshot"],
    ["1 | 1:5", { ...five, snapshot: undefined }, "5 transactions", "5 个事务"],
    ["1 | 1:9", withHole, "snapshot and 6 transactions, with a hole", "snapshot、6 个事务，有缺口"],
    ["0 | 0", emptyStartup, "no data", "没有数据"],
    ["- | -", { kind: "abstains" }, "no data", "没有数据"],
    ["- | -", unreadable, "cannot start", "无法启动"],
  ])("show the vote %s, and what it was read from (%#)", async (vote, startup, english, chinese) => {
    expect((await explain([startup, five])).lines).toContain(`S1 | ${vote} | zk1 | ${english}`);
    expect((await explain([startup, five], {}, "zh-CN")).lines).toContain(`S1 | ${vote} | zk1 | ${chinese}`);
  });

  const emptyLeader = disk("", { epoch: 9 });
  sampleEach<[string, string, Startups]>([
    ["none", "无", [five, five]],
    ["none, if the snapshots agree on older writes", "无，前提是各快照中较早的写入一致", [five, threeInSnapshot]],
    ["unknown", "未知", [five, five, undefined]],
    ["unknown; S2 has a hole, and serves with it", "未知；S2 会带着缺口提供服务", [disk("1:1"), withHole]],
    [
      "at least 1:6; S1 may delete them when it joins",
      "至少 1:6；S1 加入时可能删掉这些写入",
      [six, movedOn, undefined],
    ],
    [
      "1:6; S3 cannot join at first, and may delete them later",
      "1:6；S3 起初无法加入，之后可能删掉这些写入",
      [five, five, disk("1:1-1:6", { accepted: 4 })],
    ],
    [
      "1:1, 2:1, 3:1 and 4:1; S1 may delete them when it joins",
      "1:1、2:1、3:1、4:1；S1 加入时可能删掉这些写入",
      [disk("1:1 2:1 3:1 4:1"), emptyLeader],
    ],
    [
      "1:1, 2:1, 3:1, 4:1 and more; S1 may delete them when it joins",
      "1:1、2:1、3:1、4:1 等；S1 加入时可能删掉这些写入",
      [disk("1:1 2:1 3:1 4:1 5:1"), emptyLeader],
    ],
  ])("say what a leader lacks: %s", async (english, chinese, startups) => {
    expect((await explain(startups)).lines).toContain(`S1 and S2 | S2 | ${english}`);
    expect((await explain(startups, {}, "zh-CN")).lines).toContain(`S1、S2 | S2 | ${chinese}`);
  });

  test("have one row for each leader of more than five voters", async () => {
    expect((await explain(Array(6).fill(five))).tables[1]).toEqual([
      "S6, with enough of S1 to S5 | S6 | none",
      "S5, with enough of S1 to S4 | S5 | none",
      "S1 to S4 | S4 | none",
    ]);
  });

  test("name each quorum of five voters, even if its leader's vote is not needed", async () => {
    const roles = { ...weighS3(9).roles, 4: { group: 1 }, 5: { group: 1 } };
    expect((await explain(Array(5).fill(five), { roles })).lines).toContain("S3 and S5 | S5 | none");
  });

  test("list only the disks if no quorum can start", async () => {
    expect((await explain([five, undefined, undefined])).tables).toEqual([containing(["zk1"])]);
  });
});

describe("the text below the tables", () => {
  const copy = "Copy the version-2 folders";
  const acknowledged = "acknowledged to clients";
  const run = (order: string) => ["To see the loss", `simulate . --start ${order}`];

  sampleEach<[string, Startups, string[]]>([
    ["nothing is lost", [five, five, five], [copy]],
    ["a minority has more", [nine, five, five], ["No quorum has", copy, ...run("2+3,1")]],
    ["a quorum has more", [nine, nine, movedOn], [acknowledged, copy, ...run("2+3,1")]],
    [
      "a snapshot has more",
      [disk("1:7", { snapshot: "1:6" }), five, five],
      [acknowledged, "in a snapshot of S1,", copy, ...run("2+3,1")],
    ],
    ["only a hole loses writes", [nine, nine, withHole], [acknowledged, copy]],
  ])("fits the loss if %s", async (_, startups, parts) => {
    expect((await explain(startups)).afterTables).toEqual(containing(parts));
  });

  test("suggests a run without the servers that stay down", async () => {
    expect((await explain([nine, five, five], s1Down)).lines.at(-1)).toMatch(/ --start 2\+3$/);
  });
});
