/** Advice that was checked against ZooKeeper's source. */
import { describe, expect, test } from "vitest";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";

const common = { severity: "error", sids: [1], evidence: [], first: null, last: null, count: 1 } as const;

describe.each(["en", "zh-CN"] as const)("advice in %s", (language) => {
  const messages = diagnoseMessagesOf(language);

  // ZOOKEEPER-3781: a follower that gets a DIFF writes no snapshot, and would fail again at its next start.
  test("snapshot.trust.empty must stay set until the server has a snapshot", () => {
    const { fix } = describeFinding({ ...common, kind: "database", problem: "no-snapshot", reason: "" }, messages);
    expect(fix).toMatch(/until the version-2 folder has a snapshot\.\* file|出现 snapshot\.\* 文件之前/);
    expect(fix).toContain("3.5.6");
  });

  // FourLetterCommands.isEnabled adds srvr to every whitelist.
  test("a whitelist without srvr is not said to block srvr", () => {
    const { effect, fix } = describeFinding({ ...common, kind: "commands-closed", allowed: ["ruok"] }, messages);
    expect(effect).toMatch(/srvr command is always allowed|srvr 始终可用/);
    expect(fix).not.toContain("srvr");
  });
});
