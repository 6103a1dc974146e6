import { expect, test } from "vitest";
import { explain, traceLogs } from "../../../src/index.ts";
import { looks, starts } from "../diagnose/support/ensemble-logs.ts";
import { logOf, notificationEntry } from "../diagnose/support/log-builder.ts";

test.each([
  ["FOLLOWING", 2],
  ["LEADING", 3],
])("one reply from a %s server names the leader that a server joins", async (state, sender) => {
  const replies = [notificationEntry(1.1, 1), notificationEntry(1.2, sender, state, 3)];
  const log = logOf(1, starts(0, 1), ...looks(1, 1), ...replies, [1.3, "FOLLOWING"]);
  expect(await explain(await traceLogs({ "zk1.log": log }), { width: 500 })).toContain(
    "S1 learns that S3 is the leader",
  );
});
