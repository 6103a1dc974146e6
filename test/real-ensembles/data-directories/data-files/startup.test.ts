import { expect, test } from "vitest";
import type { Language } from "../../../../src/core/messages/languages.ts";
import { traceHeader } from "../../../../src/core/simulation/trace-header.ts";
import {
  emptyStartup,
  type RemarkKind,
  type Startup,
} from "../../../../src/real-ensembles/data-directories/data-files/startup.ts";
import {
  describeFaults,
  describeRemarks,
  diskMessagesOf,
} from "../../../../src/real-ensembles/data-directories/notes.ts";
import { z } from "../../../core/trace/zab-events.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { disk, five, unreadable, withHole } from "../disks.ts";
import { openEnsemble } from "../open-ensemble.ts";

const containing = (parts: readonly string[]) => parts.map((part) => expect.stringContaining(part));

/** The notes on S1, next to a sound server. */
async function listNotes(startup: Startup | undefined, language: Language = "en"): Promise<string[]> {
  const { cluster, diskSet } = await openEnsemble([startup, five]);
  const messages = diskMessagesOf(language);
  return [...describeFaults(cluster, diskSet, messages), ...describeRemarks(diskSet, messages)];
}

const remark = (kind: RemarkKind, file: string) => ({ kind, file });

sampleEach<[string[], string[], Startup | undefined]>([
  [["is damaged in the middle"], ["中间部分已损坏"], disk("", { remark: "unread-records" })],
  [["The data of S1 was not given"], ["没有给出 S1 的"], undefined],
  [["S1 cannot start: log is damaged. "], ["log 已损坏。"], unreadable],
  [
    ["its currentEpoch (3 > 2). "],
    ["currentEpoch（3 > 2）。"],
    { ...unreadable, reason: "accepted-epoch", values: "3 > 2" },
  ],
  [
    ["S1 cannot start", "skips it"],
    ["S1 无法启动", "会跳过它"],
    { ...unreadable, remarks: [remark("skipped-snapshot", "snapshot.5")] },
  ],
  [["S1 may not vote", "S1 really has no data"], ["不能投票", "S1 确实没有数据"], { kind: "abstains" }],
  [["S1 really has no data"], ["S1 确实没有数据"], emptyStartup],
  [
    ["S1 has a snapshot, but no", "skips it"],
    ["S1 有快照，但没有", "会跳过它"],
    { ...disk(""), remarks: [remark("skipped-snapshot", "snapshot.5"), remark("no-logs", "snapshot.0")] },
  ],
])("a disk gets the notes %j", async (inEnglish, inChinese, startup) => {
  expect(await listNotes(startup)).toEqual(containing(inEnglish));
  expect(await listNotes(startup, "zh-CN")).toEqual(containing(inChinese));
});

test.each([
  ["1:3", "1:6", "without the writes after 1:3 up to 1:6,", "它缺少 1:3 之后、直到 1:6 的"],
  ["0:0", "1:6", "without the writes up to 1:6,", "它缺少直到 1:6 的"],
  ["1:3", "2:0", "may lack writes after 1:3 from before epoch 2.", "可能缺少 1:3 之后、epoch 2 之前"],
  ["0:0", "2:0", "may lack writes from before epoch 2.", "可能缺少 epoch 2 之前"],
])("a hole from %s to %s is named, with a warning that it stays", async (after, upTo, inEnglish, inChinese) => {
  const startup = disk("2:1", { hole: [after, upTo] });
  expect(await listNotes(startup)).toEqual(containing([inEnglish, "may not repair S1"]));
  expect(await listNotes(startup, "zh-CN")).toEqual(containing([inChinese, "未必能补上"]));
});

test("only the first three holes are named", async () => {
  const holes = [2, 4, 6, 8].map((lost) => ({ after: z(`1:${lost - 1}`), upTo: z(`1:${lost}`), file: "log" }));
  expect(await listNotes({ ...disk("1:1 1:3 1:5 1:7 1:9"), holes })).toEqual(
    containing(["up to 1:2", "up to 1:4", "up to 1:6", "may not repair"]),
  );
});

test("each kind of remark is made once, and not about the snapshot that a hole names", async () => {
  const holes = ["snapshot.6", "log.7"].map((file) => ({ after: z("1:3"), upTo: z("1:6"), file }));
  const skipped = ["snapshot.6", "snapshot.2", "snapshot.1"].map((file) => remark("skipped-snapshot", file));
  const notes = await listNotes({ ...withHole, holes, remarks: [...skipped, remark("gap", "log.7")] });
  expect(notes.slice(3)).toEqual(containing(["snapshot.2 is damaged", "the gap before log.7"]));
});

test.each<[string, Startup | undefined, number[]]>([
  ["has a harmless remark", disk("1:1-1:5", { remark: "suffix" }), []],
  ["has a cut log", disk("1:1-1:5", { remark: "cut-log" }), [1]],
  ["has a hole", withHole, [1]],
  ["does not load", unreadable, [1]],
  ["is missing", undefined, [1]],
  ["has used a zxid of S2", disk("1:1", { timeMs: 1 }), [1, 2]],
])("the trace marks the damaged servers if the disk of S1 %s", async (_, startup, sids) => {
  const { cluster } = await openEnsemble([startup, five, emptyStartup]);
  const { servers } = traceHeader(cluster).cluster;
  expect(servers.filter(({ damaged }) => damaged).map(({ sid }) => sid)).toEqual(sids);
});
