import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { run, runIn } from "../../cli/fake-io.ts";
import { disks } from "../../real-ensembles/data-directories/data-files/helpers.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

describe("with data directories", () => {
  const root = mkdtempSync(join(tmpdir(), "zk-elect-names-"));
  afterAll(() => rmSync(root, { recursive: true }));
  for (const sid of [1, 2, 3])
    cpSync(join(disks, `one-wiped/zk${sid}`), join(root, `pods/zk-${sid - 1}`), { recursive: true });
  const servers = [1, 2, 3].map((sid) => `server.${sid}=host${sid + 6}:2888:3888\n`).join("");
  writeFileSync(join(root, "zoo.cfg"), `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\n${servers}`);

  sampleEach([
    ["simulate pods --json --down", "zk-1"],
    ["simulate pods zoo.cfg --json --down", "host8"],
    ["simulate pods --server", "zk-1"],
    ["explain pods --why-not", "zk-1"],
  ])("%s %s means the server whose folder or host has that name", async (line, name) => {
    const byName = await runIn(root, [...line.split(" "), name]);
    expect(byName.code).toBe(0);
    expect(byName).toEqual(await runIn(root, [...line.split(" "), "2"]));
  });

  test("explain tells the steps after --then, and not how to start the ensemble", async () => {
    expect((await runIn(root, ["explain", "pods"])).out).not.toContain("What happened");
    expect((await runIn(root, ["explain", "pods", "--then", "--stop", "zk-0"])).out).toMatch(/step 2 +Leader S1 fails/);
  });
});

describe("a host that the input does not name", () => {
  const files = { "named.csv": "sid,host\n1,zk1\n2,zk2\n3,zk3\n" };

  slowTest("stands for the sid in its name, and a note says so", async () => {
    const trace = await run("simulate named.csv --json".split(" "), { files });
    expect((await run("explain --why-not zk-1".split(" "), { stdin: trace.out })).err).toContain("zk-1 = S1");
    expect((await run("simulate --then --start node3".split(" "))).err).toContain("node3 = S3");
  });

  sampleEach(["named.csv --fail zk1", "--servers zk1,zk2,zk3 --fail zk1", "--servers 3 --fail S1,server2"])(
    "simulate %s needs no such note",
    async (flags) => {
      const { code, err } = await run(`simulate ${flags}`.split(" "), { files });
      expect(code).toBe(0);
      expect(err).not.toContain("= S");
    },
  );
});
