/** `docker compose logs --tail=20 | zk-elect diagnose` must find what the same lines show in separate files. */

import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";
import { busyRecordings, cutEach, filesOf, joinedBy, type Logs, logsAt, readMoments, tails } from "./busy.ts";

function summarize({ out, code }: { out: string; code: number }) {
  const [opening = ""] = out.split("\n\n");
  const leader = /\bS(\d)\s+leads\b/.exec(opening)?.[1];
  return { code, leader, isAllClear: out.includes("No problem found") };
}

async function askFiles(command: string, logs: Logs) {
  const files = filesOf(logs);
  return summarize(await run([command, ...Object.keys(files)], { files }));
}

const askPipe = async (command: string, stdin: string) => summarize(await run([command, "-"], { stdin }));

// A server that rejects its configuration logs no id, so nothing shows whose lines `cat` has joined.
const recordings = busyRecordings.filter((name) => name !== "rolling-wrong");

describe.each(Object.entries(joinedBy))("the output of %s", (_command, join) => {
  test("gives no all-clear if two servers are dead and only probes fill the third log", async () => {
    const logs = tails(logsAt("only-probes", "two-dead-100s"), 20);
    expect(await askPipe("diagnose", join(logs))).toEqual({ code: 4, leader: undefined, isAllClear: false });
  });

  slowTest("gives the answers of separate files at every moment", async () => {
    for (const { name, logs } of recordings.flatMap(readMoments))
      for (const count of [20, 500])
        for (const command of ["diagnose", "explain"]) {
          const cut = tails(logs, count);
          const what = `${command}, ${count} lines at ${name}`;
          expect(await askPipe(command, join(cut)), what).toEqual(await askFiles(command, cut));
        }
  });
});

test.each(["kubectl logs --prefix", "tail zk*.log", "cat zk*.log"] as const)(
  "a long log that ends in the middle of the output of %s keeps the all-clear",
  async (command) => {
    const logs = tails(logsAt("followers-killed", "healthy-100s"), 500);
    expect(await askPipe("diagnose", joinedBy[command](logs))).toEqual({ code: 0, leader: "3", isAllClear: true });
  },
);

describe("explain names no dead leader", () => {
  const logs = tails(logsAt("two-killed", "t45"), 500);

  test("from a pipe", async () => {
    const answer = await askPipe("explain", joinedBy["docker compose logs"](logs));
    expect(answer).toMatchObject({ code: 0, leader: undefined });
  });

  test("after trace --since, which leaves the end of the logs as it is", async () => {
    const files = filesOf(logs);
    const trace = await run(["trace", ...Object.keys(files), "--since", "2000-01-01 00:00", "--json"], { files });
    expect(await askPipe("explain", trace.out)).toMatchObject({ code: 0, leader: undefined });
  });
});

test.each([
  ["--until", "02:00:50"],
  ["--election", "1"],
])("trace %s %s ends before the outage, and keeps the leader", async (option, value) => {
  const files = filesOf(tails(logsAt("two-killed", "t45"), 500));
  const trace = await run(["trace", ...Object.keys(files), option, value, "--json"], { files });
  expect(await askPipe("explain", trace.out)).toMatchObject({ code: 0, leader: "3" });
});

test.each(["02:05", "2027-01-05 00:00"])(
  "trace --until %s goes on to the end of the logs, and names no dead leader",
  async (time) => {
    const files = filesOf(tails(logsAt("two-killed", "t45"), 500));
    const trace = await run(["trace", ...Object.keys(files), "--until", time, "--json"], { files });
    expect(await askPipe("explain", trace.out)).toMatchObject({ code: 0, leader: undefined });
  },
);

test("a tail with nothing but stack frames gives no all-clear", async () => {
  const isFrame = ({ text }: { text: string }) => text.startsWith("\tat ");
  const logs = cutEach(logsAt("two-killed", "t45"), (lines, sid) =>
    sid === 1 ? lines.filter(isFrame).slice(-10) : lines.slice(-10),
  );
  expect(await askFiles("diagnose", logs)).toMatchObject({ code: 4, isAllClear: false });
});

describe("a failed start without an id, next to the log of S3", () => {
  const withFailedStart = (logs: Logs, began: string, failed = began) => ({
    "zookeeper-root-server-host.out": [
      `${began},000 [myid:] - INFO  [main:o.a.z.s.q.QuorumPeerConfig@177] - Reading configuration from: /conf/zoo.cfg\n`,
      `${failed},000 [myid:] - ERROR [main:o.a.z.s.q.QuorumPeerMain@99] - Invalid config, exiting abnormally\n`,
    ].join(""),
    "zookeeper-zk-server-host.out": filesOf(logs)["zk3.log"] ?? "",
  });
  const diagnose = (files: Record<string, string>, ...flags: string[]) =>
    run(["diagnose", ...Object.keys(files), ...flags], { files });
  const idle = logsAt("idle", "idle");

  test("is no further server", async () => {
    const { out } = await diagnose(withFailedStart(idle, "2027-01-01 10:00:00"), "--json");
    expect(JSON.parse(out).looked.servers).toEqual([3]);
  });

  test("is no further server if it fails only after --until", async () => {
    const files = withFailedStart(idle, "2027-01-04 02:09:00", "2027-01-04 02:10:00");
    const { out } = await diagnose(files, "--until", "2027-01-04 02:09:30", "--json");
    expect(JSON.parse(out).looked.servers).toEqual([3]);
  });

  test("leaves S3 the leader only if the tail of S3 is newer", async () => {
    const leaderAfter = async (failed: string) =>
      summarize(await diagnose(withFailedStart(tails(idle, 20), failed))).leader;
    expect(await leaderAfter("2027-01-01 10:00:00")).toBe("3");
    expect(await leaderAfter("2027-01-04 02:20:00")).toBeUndefined();
  });
});
