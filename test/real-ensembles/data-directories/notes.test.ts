import { expect, test } from "vitest";
import { emptyStartup } from "../../../src/real-ensembles/data-directories/data-files/startup.ts";
import {
  describeHiddenLoss,
  describeLoadingTimes,
  describeMembers,
  diskMessagesOf,
} from "../../../src/real-ensembles/data-directories/notes.ts";
import { disk, five, nine, unreadable } from "./disks.ts";
import { openEnsemble, type Startups } from "./open-ensemble.ts";

const english = diskMessagesOf("en");
const containing = (parts: readonly string[]) => parts.map((part) => expect.stringContaining(part));

test.each<[string, Startups, string[]]>([
  ["the logs show every write", [nine, five, unreadable], []],
  ["a snapshot hides writes", [nine, five, disk("", { snapshot: "1:5" })], ["may lose more"]],
  ["only one server cannot be compared", [nine, disk("1:1-1:3"), disk("1:6", { snapshot: "1:5" })], ["may lose more"]],
  ["the only other server is empty", [emptyStartup, disk("", { snapshot: "1:5" })], []],
  [
    "two servers used the same zxids",
    [five, disk("1:1", { timeMs: 1 }), emptyStartup],
    ["may lose more", "same zxids"],
  ],
])("a run warns only of a loss that it cannot show: %s", async (_, startups, parts) => {
  const { diskSet } = await openEnsemble(startups);
  expect(describeHiddenLoss(diskSet, english)).toEqual(containing(parts));
});

test("a run mentions loading times only if the start order matters", async () => {
  const notesOn = async (startups: Startups) => {
    const { cluster, diskSet } = await openEnsemble(startups);
    return describeLoadingTimes(cluster, diskSet, english);
  };
  expect(await notesOn([nine, five, five])).toEqual(containing(["equally fast"]));
  expect(await notesOn([nine, nine, five])).toEqual([]);
});

test.each([
  ["2 votes", "2 票", {}],
  ["2 groups", "2 个组", { 1: { group: 1 }, 2: { group: 2 }, 3: { group: 3 } }],
])("the note on the members says that %s are needed", async (inEnglish, inChinese, roles) => {
  const { cluster, diskSet } = await openEnsemble([five, five, five], { roles });
  expect(describeMembers(cluster, diskSet, english)).toContain(`those of zoo.cfg, so ${inEnglish} are needed`);
  expect(describeMembers(cluster, diskSet, diskMessagesOf("zh-CN"))).toContain(`需要 ${inChinese}`);
});
