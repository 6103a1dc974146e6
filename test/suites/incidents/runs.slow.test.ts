/** Compares `trace`, `explain` and `diagnose` with the truth of each recorded incident. README.md has the details. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import * as library from "../../../src/index.ts";
import { runIn } from "../../cli/fake-io.ts";
import { sample } from "../../support/tiers.ts";
import { grade } from "./checks.mjs";
import { readRun } from "./degrade.mjs";

const root = "fixtures/incidents";

describe.each(sample(readdirSync(root).sort(), 4))("%s", (name) => {
  const folder = join(root, name);
  const run = readRun(folder);
  const sids: number[] = run.sids;

  test("nothing that is said is false, and nothing is missed", async () => {
    expect(await grade(run, "intact", library)).toEqual([]);
  });

  test.runIf(run.truth.final.leader === null)("the exit code is not 0, because nobody serves", async () => {
    const { code } = await runIn(folder, ["diagnose", ...sids.map((sid) => `zk${sid}`)]);
    expect([1, 4]).toContain(code);
  });

  test.each(["no-cfg", ...sids.map((sid) => `without-${sid}`)])(
    "as %s, nothing that is said is false",
    async (kind) => {
      expect((await grade(run, kind, library)) ?? []).toEqual([]);
    },
  );
});

test.each([
  ["2016-kill-follower", 3, 2],
  ["15-none", 2, 3],
  ["63-slow-snapshot", 1, 5],
])("in %s without its log, S%i follows the leader that logs its connection", async (name, sid, leader) => {
  const folders = readdirSync(join(root, name)).filter((one) => one.startsWith("zk") && one !== `zk${sid}`);
  const { out } = await runIn(join(root, name), ["trace", ...folders, "--all", "--json"]);
  const { servers } = JSON.parse(out.trim().split("\n").at(-1) ?? "");
  expect(servers).toContainEqual(expect.objectContaining({ sid, state: "FOLLOWING", leader, inferred: true }));
});
