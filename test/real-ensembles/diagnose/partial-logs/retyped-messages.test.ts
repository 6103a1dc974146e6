/** Tests log messages that were retyped, quoted, or copied without their context. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { cfg, logOf, refusedEntry } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

async function diagnoseNote(text: string): Promise<{ code: number; kinds: string[] }> {
  const { out, code } = await run(["diagnose", "note.md", "--json"], { files: { "note.md": text } });
  const { findings } = JSON.parse(out === "" ? '{"findings":[]}' : out) as { findings: object[] };
  return {
    code,
    kinds: findings.map((one) =>
      Object.values(one)
        .filter((each) => typeof each === "string")
        .join(" "),
    ),
  };
}

sampleEach([
  ["between backquotes", "We only see\n`Unable to load database on disk`\nin its log.\n", "database"],
  ["in bold", "**Unable to load database on disk**\n", "database"],
  [
    "followed by its exception on the same line",
    "Unable to load database on disk java.io.IOException: Unreasonable length=2429535\n",
    "too-long",
  ],
  [
    "only an exception from the systemd journal",
    "Sep 29 09:35:47 node1 zk-start[216]: java.io.IOException: Unable to create data directory /srv/zk/version-2\n",
    "disk-failed",
  ],
  [
    "only the exception about TLS without Netty",
    "java.lang.UnsupportedOperationException: SSL isn't supported in NIOServerCnxn\n",
    "netty",
  ],
])("a retyped message is recognized: %s", async (_, text, said) => {
  const { code, kinds } = await diagnoseNote(text);
  expect(code).toBe(1);
  expect(kinds.join()).toContain(said);
});

test("a rejected configuration is over if the server later starts an election", async () => {
  const log = logOf(
    2,
    [0, "Reading configuration from: /etc/zoo.cfg"],
    [1, "Invalid config, exiting abnormally", "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: x"],
    [60, "Reading configuration from: /etc/zoo.cfg"],
    [61, "Starting quorum peer, myid=2"],
    [62, "LOOKING"],
    [62.1, "New election. My id = 2, proposed zxid=0x0"],
    refusedEntry(63, 1),
    refusedEntry(80, 1),
  );
  const { findings } = await diagnoseTexts({ "zoo.cfg": cfg([1, 2, 3]), "zk2.log": log });
  expect(findings.map(({ kind, severity }) => `${severity} ${kind}`)).toEqual([
    "error no-quorum",
    "note invalid-config",
  ]);
});

test("a standalone server is not confused with a server whose election follows in the same file", async () => {
  const alone =
    "2026-11-22 09:59:00,000 [myid:] - WARN  [main:Some@1] - Either no config or no quorum defined in config, running in standalone mode\n";
  const { findings } = await diagnoseTexts({
    "a.txt": alone + logOf(2, [0, "LOOKING"], refusedEntry(1, 1), refusedEntry(20, 1)),
  });
  expect(findings.find(({ kind }) => kind === "stand-alone")).toMatchObject({ severity: "error", sids: [1] });
});

test("no route to a host is reported even in the last line of a log", async () => {
  const below = "java.net.NoRouteToHostException: No route to host";
  const call = "Cannot open channel to 1 at election address /10.0.0.1:3888";
  const looks = [0, "New election. My id = 3, proposed zxid=0x0"] as const;
  const { code, kinds } = await diagnoseNote(logOf(3, looks, [0.1, call, below]));
  expect(code).toBe(1);
  expect(kinds).toEqual(["warning unreachable /10.0.0.1:3888 no-route observed"]);
});
