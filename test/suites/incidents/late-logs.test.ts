/** Logs of Apache's releases, fetched long after the last election. Only thread names show who wrote them. */

import { readFileSync } from "node:fs";
import { describe, expect } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { ask } from "./same-answer/answers.ts";
import { type Log, readRecording } from "./same-answer/inputs.ts";

interface Truth {
  readonly final: { readonly leader: number; readonly servers: readonly { sid: number; mode: string }[] };
}

/** No name gives away an id. */
const hosts = ["cedar", "alder", "birch"];

function readLateLogs(folder: string): Log[] {
  return readRecording(folder).logs.map(({ entries }, at) => ({
    name: `${hosts[at]}/zookeeper.log`,
    entries: entries.slice(entries.findLastIndex((entry) => entry.includes("myid=")) + 1),
  }));
}

describe.each(["4001-kill-leader", "4003-wipe-with-loss", "4004-majority-down", "4005-rolling-restart"])(
  "the late logs of %s",
  (name) => {
    const folder = `fixtures/incidents/${name}`;
    const { final }: Truth = JSON.parse(readFileSync(`${folder}/truth.json`, "utf8"));
    const serving = final.servers.flatMap(({ sid, mode }) => (mode === "not-serving" ? [] : sid));

    sampleEach([
      ["as they were written", String],
      ["without a final line break", (text: string) => text.trimEnd()],
    ])("show the real leader and followers %s", async (_, encode) => {
      const logs = readLateLogs(folder).map((log) => ({ ...log, encode }));
      expect(logs.flatMap(({ entries }) => entries).join("")).not.toMatch(/myid[:=]\d|LOOKING|Notification/);

      const answer = await ask({ logs, others: {} });
      expect(answer.summary.leader).toBe(final.leader);
      expect(answer.serving).toEqual(serving);
      if (serving.length === final.servers.length) expect(answer.summary).toMatchObject({ exitCode: 0, findings: [] });
      else expect(answer.summary.exitCode).not.toBe(0);
    });
  },
);

slowTest("the late logs of a partition name no leader, because only the server that is cut off logs on", async () => {
  const { summary } = await ask({ logs: readLateLogs("fixtures/incidents/4002-partition-leader"), others: {} });
  expect(summary.leader).toBeNull();
  expect(summary.exitCode).not.toBe(0);
});
