/** Advice that was checked against ZooKeeper's source. */
import { describe, expect, test } from "vitest";
import { unknownSituation } from "../../../../src/real-ensembles/diagnose/report/check-fix.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { samples } from "../support/samples.ts";

const common = { severity: "error", sids: [1], evidence: [], first: null, last: null, count: 1 } as const;

describe.each(["en", "zh-CN"] as const)("advice in %s", (language) => {
  const messages = diagnoseMessagesOf(language);

  // ZOOKEEPER-3781: a follower that gets a DIFF writes no snapshot, and would fail again at its next start.
  test("snapshot.trust.empty must stay set until the server has a snapshot", () => {
    const { fix } = describeFinding({ ...common, kind: "database", problem: "no-snapshot", reason: "" }, messages);
    expect(fix).toMatch(/until the version-2 folder has a snapshot\.\* file|出现 snapshot\.\* 文件之前/);
    expect(fix).toContain("3.5.6");
  });

  const fixes = samples.map((finding) => describeFinding(finding, messages).fix);

  test("every upgrade goes to the newest patch release, and not to one that will go stale", () => {
    const upgrades = fixes.filter((fix) => /newest patch release|最新补丁版本/.test(fix));
    expect(upgrades.length).toBeGreaterThan(10);
    const namesPatchRelease = /(?:upgrade (?:[a-z ]+ )?to|\buse|升级到|使用) 3\.\d+\.\d/i;
    expect(fixes.filter((fix) => namesPatchRelease.test(fix))).toEqual([]);
  });

  test("every advice to turn FIPS mode off names the variable with which Bitnami's image overrides the flag", () => {
    const turningOff = fixes.filter((fix) => fix.includes("fips-mode=false"));
    expect(turningOff.length).toBeGreaterThan(2);
    for (const fix of turningOff) expect(fix).toContain("ZOO_FIPS_MODE=no");
  });

  test("every advice to add a member with reconfig names the setting and the permission that it needs", () => {
    const adding = fixes.filter((fix) => fix.includes("reconfig -add"));
    expect(adding.length).toBeGreaterThan(3);
    for (const fix of adding) expect(fix).toMatch(/reconfigEnabled=true.*\/zookeeper\/config/);
  });

  test.each([
    [[], true],
    [["3.8.4"], true],
    [["3.9.1"], true],
    [["3.8.4", "3.9.4"], true],
    [["3.8.5"], false],
    [["3.9.2"], false],
  ])("on the releases %j, blaming ZOOKEEPER-4643 is %s", (releases, isBlamed) => {
    const loss = { kind: "overwritten", had: "0x100000005", leader: 3, taken: "0x100000001", isCut: true } as const;
    const situation = { ...unknownSituation, releases };
    const { effect } = describeFinding({ ...common, ...loss, heldBy: [1, 2] }, messages, { situation });
    expect(effect.includes("ZOOKEEPER-4643")).toBe(isBlamed);
    expect(effect).toMatch(/S1 and S2|S1、S2|S1 和 S2/);
  });

  test("an empty last log is said to stop only releases before 3.9.3, unless a log shows the failed start", () => {
    const finding = { ...common, kind: "database", problem: "cut-short", reason: "", isLastLog: true } as const;
    const first = { file: "zk1.log", line: 1, at: null, ms: null, text: "" };
    expect(describeFinding(finding, messages).effect).toContain("3.9.3");
    expect(describeFinding({ ...finding, first }, messages).effect).not.toContain("3.9.3");
  });

  // FourLetterCommands.isEnabled adds srvr to every whitelist.
  test("a whitelist without srvr is not said to block srvr", () => {
    const { effect, fix } = describeFinding({ ...common, kind: "commands-closed", allowed: ["ruok"] }, messages);
    expect(effect).toMatch(/srvr command is always allowed|srvr 始终可用/);
    expect(fix).not.toContain("srvr");
  });
});
