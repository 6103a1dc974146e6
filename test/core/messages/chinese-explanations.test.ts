import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { chineseTexts } from "./chinese-messages.ts";

const golden = join(import.meta.dirname, "../../../fixtures/golden");
const folder = join(golden, "explain");
const isChinese = (file: string) => file.includes(".zh-");
const chinese = readdirSync(folder).filter(isChinese);
/** States, terms and units, which are the same in every language. */
const terms =
  /^(S|ID|Leader|electionEpoch|n|round|LOOKING|LEADING|FOLLOWING|OBSERVING|sid|zxid|epoch|peerEpoch|eN|e|a|b|ms|DIFF|TRUNC|SNAP)$/;

describe("an explanation in Chinese", () => {
  test.each(chinese)(
    "%s has no untranslated word, no line break inside a vote, and no line that starts with punctuation",
    (file) => {
      const text = readFileSync(join(folder, file), "utf8");
      expect((text.match(/[A-Za-z]+/g) ?? []).filter((word) => !terms.test(word))).toEqual([]);
      for (const line of text.split("\n")) {
        expect(line).not.toMatch(/^ *[，；：、。）)]/);
        expect(line).not.toMatch(/（$/);
        expect(line).not.toMatch(/\([^)]*,$/);
      }
    },
  );
});

describe("Chinese output uses full-width punctuation", () => {
  test.each(readdirSync(golden, { recursive: true, encoding: "utf8" }).filter(isChinese))("%s", (file) => {
    const text = readFileSync(join(golden, file), "utf8");
    // Notation in Latin characters keeps ASCII punctuation: votes, and "2: (2, 8)" in a table.
    expect(text).not.toMatch(/\p{Script=Han}[,:;()]|[,:;()]\p{Script=Han}|\)[,:;]/u);
    expect(text).not.toMatch(/[，：；（、。] +[^ │]/);
  });
});

const leader3 = ["servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 8 }, { sid: 3, zxid: 9 }]", "epoch: 1", "leader: 3"];
const starts3 = ["servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 8 }, { sid: 3, zxid: 9 }]"];
const groups = [
  "servers:",
  "  - { sid: 1, group: 1 }",
  "  - { sid: 2, group: 2 }",
  "  - { sid: 3, group: 2 }",
  "  - { sid: 4, group: 3 }",
  "steps: [{ start: [1, 2] }]",
];

// Situations that no built-in scenario reaches.
const cases: [about: string, scenario: string[], en: string, zhCN: string, zhTW: string][] = [
  [
    "all servers being down",
    [...leader3, "steps: [{ fail: [1, 2, 3] }]"],
    "There is no leader: no voting server is up.",
    "没有 Leader：有投票权的服务器都不在线。",
    "沒有 Leader：有投票權的伺服器都不在線。",
  ],
  [
    "a leader that is cut off by a partition",
    [...leader3, "steps: [{ partition: [[1, 2], [3]] }]"],
    "S3  its side of the network had only 1 of 3 votes. Its vote would have won, because zxid 9 > 8",
    "S3  当时所在一侧在 3 票中只有 1 票（如果收到它的选票，它会胜出，zxid 9 > 8）",
    "S3  當時所在一側在 3 票中只有 1 票（如果收到它的選票，它會勝出，zxid 9 > 8）",
  ],
  [
    "the winner among the reachable servers",
    [...leader3, "steps: [{ partition: [[1, 2], [3]] }]"],
    "Among the servers that voted for S2, epochs and zxids were equal, and S2 had the higher server id (sid).",
    "投它的服务器中，epoch、zxid 都相同，它的 sid 更大。",
    "投它的伺服器中，epoch、zxid 都相同，它的 sid 較大。",
  ],
  [
    "a paused leader",
    [...leader3, "steps: [{ pause: [3] }]"],
    "S1 and S2 hear nothing from leader S3 until the syncLimit timeout expires, and go LOOKING, 10000 ms after this step begins. They enter election epoch 2 (n.round in logs; 选举轮次).",
    "S1、S2 在 syncLimit 个 tick 内没有收到 Leader S3 的消息，在这一步开始 10000 ms 后进入 LOOKING，当前是选举轮次 2（electionEpoch，日志中的 n.round）。",
    "S1、S2 在 syncLimit 個 tick 內沒有收到 Leader S3 的訊息，在這一步開始 10000 ms 後進入 LOOKING，目前是選舉輪次 2（electionEpoch，日誌中的 n.round）。",
  ],
  [
    "a better vote during the wait",
    [...starts3, "steps: [{ start: [1, 2], for: 100 }, { start: [3] }]"],
    "S1 had a quorum for S2 (zxid 8), but had not decided yet. A better vote, for S3 (zxid 9), arrived 100 ms later. This is why servers wait before they decide.",
    "先前 S1 统计到 S2（zxid 8）得票过半，但 100 ms 后又收到投给 S3（zxid 9）的更优选票：等待就是为了应对这种情况。",
    "先前 S1 統計到 S2（zxid 8）得票過半，但 100 ms 後又收到投給 S3（zxid 9）的更優選票：等待就是為了應對這種情況。",
  ],
  [
    "a quorum that has not waited long enough",
    [...starts3, "steps: [{ start: [1, 2], for: 50 }]"],
    "S2 (zxid 8) has a quorum (2 of 3 votes), but the wait for a better vote is not over",
    "S2（zxid 8）获得 2 票（共 3 票），已过半，但等待更优选票的时间还没有过去",
    "S2（zxid 8）獲得 2 票（共 3 票），已過半，但等待更優選票的時間還沒有過去",
  ],
  [
    "groups without a quorum",
    groups,
    "There is no leader: the running servers (S1 and S2) have a majority in only 1 of the 3 server groups, and a quorum needs 2. The voting weight of the running servers is 1 of 1 in group 1 (a majority), 1 of 2 in group 2 (2 needed) and 0 of 1 in group 3 (1 needed).",
    "没有 Leader：在线的服务器（S1、S2）只能凑成 1/3 组，需要 2 组（组 1 的权重为 1/1，需要 1；组 2 的权重为 1/2，需要 2；组 3 的权重为 0/1，需要 1）。",
    "沒有 Leader：在線的伺服器（S1、S2）只能湊成 1/3 組，需要 2 組（組 1 的權重為 1/1，需要 1；組 2 的權重為 1/2，需要 2；組 3 的權重為 0/1，需要 1）。",
  ],
  [
    "an unmet expectation after a step without an election",
    [...leader3, "steps: [{ write: 3 }]", "expect: { leader: 1 }"],
    "Expected leader S1, found S3.",
    "预期 Leader 是 S1，实际是 S3。",
    "預期 Leader 是 S1，實際是 S3。",
  ],
  [
    "a write step that causes no election",
    [...leader3, "steps: [{ write: 3 }]"],
    "Clients send 3 writes.",
    "客户端发来 3 次写入。",
    "用戶端發來 3 次寫入。",
  ],
];

sampleEach(cases)("every language has the expected sentence for %s", async (_, scenario, ...expected) => {
  for (const [at, lang] of ["en", "zh-CN", "zh-TW"].entries()) {
    const { out } = await run(["explain", "my.yaml", "--full", "--lang", lang, "--no-color"], {
      files: { "my.yaml": scenario.join("\n") },
      columns: 1000,
    });
    expect(out, lang).toContain(expected[at]);
  }
});

test("a server that receives only its own vote is fully explained", async () => {
  const { out } = await run(["explain", "my.yaml", "--full"], {
    files: { "my.yaml": [...leader3, "steps: [{ fail: [1, 2] }]"].join("\n") },
  });
  expect(out).toContain("S3 stays LOOKING");
  expect(out).not.toContain("What the trace does not show");
});

test("simplified Chinese has one term for an election epoch, and one for changing a vote", () => {
  // The glossary also lists the other term, so that `rules` finds it.
  const lines = chineseTexts.flatMap(({ file, "zh-CN": text }) => (file.includes("glossary") ? [] : text.split("\n")));
  expect(lines.filter((line) => /改票|选举 \$\{(?:epoch|election)\}/.test(line))).toEqual([]);
});
