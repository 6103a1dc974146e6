import { describe, expect, test } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { argumentsOf, run, runIn } from "../fake-io.ts";

const call = (line: string, files: Record<string, string> = {}) => run(line.split(" "), { files });
const linesOf = (text: string) => text.split("\n").filter((line) => line !== "");

describe("a stray word after a scenario", () => {
  const files = { "c.yaml": "servers: 3\nleader: 3\n" };

  sampleEach(["c.yaml", "five-server-restart"])("is the only error about %s, whose command answers", async (name) => {
    const { code, err } = await call(`explain ${name} S1 --fail leader`, files);
    expect([code, linesOf(err)]).toEqual([2, [expect.stringContaining('unexpected argument "S1"')]]);
    const [, command = ""] = /run: (.*)/.exec(err) ?? [];
    expect((await run(argumentsOf(command), { files })).out).toContain("S1 lost to S2");
  });

  test("gets no command if it names no server", async () => {
    expect((await call("explain c.yaml why?", files)).err).toMatch(/^[^\n]*"why\?"[^\n]*Remove it\n$/);
  });

  test("is not assumed after a zoo.cfg, where it may be a mistyped folder", async () => {
    const config = [1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888\n`).join("");
    expect((await call("explain zoo.cfg dta", { "zoo.cfg": config })).err).toContain("dta: no such file");
  });

  slowTest("is not assumed next to a folder of logs", async () => {
    const { err } = await runIn("fixtures", [
      "explain",
      "scenarios/five-server-restart.yaml",
      "logs/leader-crash",
      "typo",
    ]);
    expect(err).toContain("typo: no such file");
  });

  test("that belongs to a list is joined to it", async () => {
    expect((await call("explain c.yaml --fail 1,2 3", files)).err).toContain("--fail 1,2,3");
  });

  sampleEach([
    ["logs/leader-crash/zoo*.log", "leads"],
    ["logs/leader-crash", "leads"],
  ])("is not assumed for %s", async (logs, answer) => {
    const { out } = await runIn("fixtures", ["explain", "scenarios/five-server-restart.yaml", logs]);
    expect(out).toContain(answer);
  });
});
