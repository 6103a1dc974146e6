/** Tests that the findings do not depend on the layout of the log lines. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";
import { coarseLayouts, exactLayouts, type Layout, timelessLayouts } from "../../logs/support/collectors.ts";
import { parseRecordedLog, pickCyclically } from "../../logs/support/layouts.ts";
import { logOf } from "../support/log-builder.ts";

const folder = join(import.meta.dirname, "../../../../fixtures/logs");

function filesOf(name: string): Record<string, string> {
  const files = readdirSync(join(folder, name)).filter((file) => file !== ".observed.txt");
  return Object.fromEntries(files.map((file) => [file, readFileSync(join(folder, name, file), "utf8")]));
}

async function summariseFindings(files: Record<string, string>): Promise<string[]> {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: (Finding & { explained?: true })[] };
  return findings.filter(({ explained }) => !explained).map(({ kind, sids }) => `${kind} ${sids}`);
}

function rewriteInLayout(files: Record<string, string>, layout: Layout): Record<string, string> {
  const rewritten = Object.entries(files).map(([file, text]): [string, string] => {
    const sid = /zookeeper-(\d+)\.log$/.exec(file)?.[1];
    if (sid === undefined) return [file, text];
    const lines = parseRecordedLog(text).flatMap((line) => layout(line, sid));
    return [file, `${lines.join("\n")}\n`];
  });
  return Object.fromEntries(rewritten);
}

/** Most of these recordings contain a problem, and each has lines that are easy to misparse. */
const recordings = ["debug-staggered", "leader-port-blocked", "deposed-leader", "leader-crash", "port-taken"];

/** The findings of each recording in its original layout, computed once. */
const originalFindings = new Map<string, string[]>();

test.each(sample(Object.entries(exactLayouts).map(([name, layout], turn) => ({ name, layout, turn }))))(
  "the findings are the same in another layout: $name",
  async ({ layout, turn }) => {
    const recording = pickCyclically(recordings, turn);
    const files = filesOf(recording);
    const expected = originalFindings.get(recording) ?? (await summariseFindings(files));
    originalFindings.set(recording, expected);
    expect(await summariseFindings(rewriteInLayout(files, layout))).toEqual(expected);
  },
);

test.each(sample(Object.entries({ ...coarseLayouts, ...timelessLayouts }), 1))(
  "a later leader is not reported as a second leader if the timestamps are ambiguous: %s",
  async (_, layout) => {
    for (const name of ["leader-crash", "3.8.0-reconfig-add-server"]) {
      expect(await summariseFindings(rewriteInLayout(filesOf(name), layout))).toEqual([]);
    }
  },
);

test("exceptions without frames after a container prefix are not treated as wrapped lines", async () => {
  const attempts = [0, 120, 240].map((at) =>
    logOf(
      1,
      [at, "FOLLOWING"],
      [at + 60, "Exception when following the leader", "java.net.SocketTimeoutException: Read timed out"],
    ),
  );
  const text = attempts.join("").trimEnd().replace(/^/gm, "zoo1  | ");
  for (const log of [text, text.replaceAll("zoo1  |", "[pod/zk-0/zookeeper]")]) {
    expect(await summariseFindings({ "all.log": log })).toEqual(["cannot-follow 1"]);
  }
});

test("the thread field of a JSON line shows that a server has no client port", async () => {
  const thread = "QuorumPeer[myid=1](plain=disabled)(secure=disabled)";
  const messages = ["LOOKING", "FOLLOWING", "Peer state changed: following - broadcast"];
  const asText = logOf(1, ...messages.map((message, at) => [at, message] as const)).replaceAll("main:", `${thread}:`);
  const asJson = messages.map(
    (message, at) => `${JSON.stringify({ time: `2026-11-22T10:00:0${at}.000Z`, level: "INFO", thread, message })}\n`,
  );
  const expected = await summariseFindings({ "zk1.log": asText });
  expect(expected).toEqual(["no-client-port 1"]);
  expect(await summariseFindings({ "zk1.log": asJson.join("") })).toEqual(expected);
});
