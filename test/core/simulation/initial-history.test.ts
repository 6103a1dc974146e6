import { expect, test } from "vitest";
import { buildInitialHistories } from "../../../src/core/simulation/initial-history.ts";
import { z, zxidText } from "../trace/zab-events.ts";
import { logText } from "../zab/builders.ts";

test.each<[string, string, object, string]>([
  ["a last zxid has all earlier writes of any server", "2:3", {}, "[1:1-1:5 2:1-2:3] snapshot 0:0, files 1:1"],
  ["the start of an epoch is a snapshot", "3:0", {}, "[1:1-1:5 2:1-2:4] snapshot 3:0, files 1:1"],
  ["a new file begins after a snapshot", "1:4", { snapshot: z("1:2") }, "[1:1-1:4] snapshot 1:2, files 1:1,1:3"],
  [
    "a log follows a snapshot, and fills no gaps",
    "1:9",
    { log: ["1:4", "1:9"].map(z) },
    "[1:1-1:4 1:9] snapshot 1:3, files 1:1,1:4",
  ],
  ["a history is complete", "2:2", { history: [[z("2:1"), z("2:2")]] }, "[2:1-2:2] snapshot 0:0, files 2:1"],
  ["an empty disk has no file", "0:0", {}, "[] snapshot 0:0, files "],
])("the disk of a server whose peers are at 2:4 and 1:5: %s", (_, zxid, more, expected) => {
  const server = (sid: number, last: string) => ({ sid, zxid: z(last), epoch: 3, acceptedEpoch: 3 });
  const servers = [server(2, "2:4"), server(3, "1:5"), { ...server(1, zxid), ...more }];
  const { log, snapshot, files } = buildInitialHistories({ servers, commitLogCount: 500 }).get(1) ?? expect.fail();
  expect(`[${logText(log)}] snapshot ${zxidText(snapshot)}, files ${files.map(zxidText)}`).toBe(expected);
});
