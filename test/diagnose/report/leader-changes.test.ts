/** Tests that `diagnose` and `trace` report the same outage duration. */
import { expect, test } from "vitest";
import { runIn } from "../../cli/fake-io.ts";

const root = `${import.meta.dirname}/../../..`;
const recordings = ["leader-crash", "observer-leader-crash", "paused-leader", "partition"];

test.each(recordings)("%s: the diagnosis and the election table report the same outage duration", async (name) => {
  const logs = `fixtures/logs/${name}`;
  const [diagnosis, electionTable] = await Promise.all([
    runIn(root, ["diagnose", logs]),
    runIn(root, ["trace", logs, "--all", "--format", "table"]),
  ]);
  const [, diagnosed] = /service was back after (\d+) ms/.exec(diagnosis.out) ?? [];
  const [, shown] = /Clients could not write for (?:at least )?(\d+) ms/.exec(electionTable.out) ?? [];
  expect(diagnosed).toBeDefined();
  expect(diagnosed).toBe(shown);
});
