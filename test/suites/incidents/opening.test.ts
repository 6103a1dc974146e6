/** Compares the first paragraph of the report with the truth of each recorded incident. */

import { readdirSync } from "node:fs";
import { describe, expect } from "vitest";
import { diagnose } from "../../../src/index.ts";
import { sample, sampleEach } from "../../support/tiers.ts";
import { degrade, readRun } from "./degrade.mjs";

const root = "fixtures/incidents";

describe.each(sample(readdirSync(root).sort()))("%s", (name) => {
  const run = readRun(`${root}/${name}`);
  const { final, writes } = run.truth;

  sampleEach(["intact", "only-witness", "tail-200"])("as %s, the first paragraph is true", async (kind) => {
    const { files } = degrade(run, kind) ?? expect.unreachable();
    const [opening = ""] = (await diagnose(files, { width: 1000 })).split("\n");
    const truth = final.leader === null ? /The ensemble does not work/ : new RegExp(`\\bS${final.leader} leads`);
    const admitsDoubt = kind !== "intact" && /^Inconclusive: |hese logs do not show/.test(opening);
    if (!admitsDoubt) expect(opening).toMatch(truth);
    expect(opening).not.toContain(final.leader === null ? "The ensemble works" : "The ensemble does not work");
    if (writes.missing === 0) expect(opening).not.toContain("were lost");
    else if (writes.missing > 0 && kind === "intact") expect(opening).toContain("lost");
  });
});
