import { describe, expect, test } from "vitest";
import type { Diagnosis } from "../../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Finding } from "../../../../../src/real-ensembles/diagnose/model/finding.ts";
import { unknownSituation } from "../../../../../src/real-ensembles/diagnose/report/check-fix.ts";
import { describeFinding } from "../../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../../src/real-ensembles/diagnose/report/translations.ts";
import { follows, leads, looks } from "../../support/ensemble-logs.ts";
import type { LogEntry } from "../../support/log-builder.ts";
import { works } from "../../support/long-logs.ts";
import { ensembleOf } from "../../support/small-ensembles.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const attempts = [5, 30];
const drops = attempts.flatMap((at): LogEntry[] => [
  [at + 0.3, "Follower sid: 1 : info : zk1:2888:3888:participant"],
  [at + 20, "Unexpected exception in LearnerHandler: ", "java.net.SocketTimeoutException: Read timed out"],
  [at + 20, "Synchronously closing socket to learner 1."],
]);
const failedJoins = attempts.flatMap((at) => [...follows(at, 1, 3).slice(0, -1), ...looks(at + 21, 1)]);

/** S3 drops S1 twice. `later` is the rest of S1's log. */
const diagnoseDrops = (...later: LogEntry[]) =>
  diagnoseFiles(
    ensembleOf({
      1: [...failedJoins, ...later],
      2: [...follows(0, 2, 3), works(60)],
      3: [...leads(0, 3), [1, "Follower sid: 2 : info : zk2:2888:3888:participant"], ...drops, works(60)],
    }),
  );

function fixOf(diagnosis: Diagnosis, language: "en" | "zh-CN" = "en"): string {
  const finding: Finding = diagnosis.findings.find(({ kind }) => kind === "follower-silent") ?? expect.fail("no drop");
  return describeFinding(finding, diagnoseMessagesOf(language), diagnosis).fix;
}

describe("the fix for a follower that cannot synchronize within initLimit", () => {
  test("warns of the outage, restarts the serving servers, and only then the stuck one", async () => {
    const diagnosis = await diagnoseDrops();
    expect(fixOf(diagnosis).split("\n").slice(1)).toEqual([
      "Caution: stopping one of S2 and S3 ends the quorum, so expect an outage until that server is back. " +
        "Restart the servers that serve clients one at a time, the leader last. " +
        "After each restart, wait until they all serve again (echo srvr | nc HOST 2181), but do not wait for S1.",
      "Then restart S1.",
    ]);
    expect(fixOf(diagnosis, "zh-CN")).toMatch(/服务会中断.*不要等待 S1。\n然后重启 S1。$/);
  });

  test("does not wait for a follower that counts as joined during another attempt", async () => {
    const diagnosis = await diagnoseDrops();
    const service = { ...diagnosis.service, following: [1, 2] };
    expect(fixOf({ ...diagnosis, service })).toContain("do not wait for S1");
  });

  test("warns of no outage if the quorum has a server to spare", async () => {
    const running = [1, 2, 3, 4, 5];
    const situation = { ...unknownSituation, running, spare: running, isCertain: true };
    expect(fixOf({ ...(await diagnoseDrops()), situation })).not.toContain("Caution");
  });

  test("keeps the advice for Kubernetes, whose rolling update would wait for the stuck pod", async () => {
    expect(fixOf({ ...(await diagnoseDrops()), manifests: "statefulset" })).toContain(
      "stalls while a pod is not ready",
    );
  });

  test("is an ordinary rolling restart once the follower has joined", async () => {
    expect(fixOf(await diagnoseDrops(...follows(55, 1, 3), works(60)))).toMatch(
      /Restart the servers one at a time\. If the ensemble has a leader, wait for each server to rejoin[^.]*\.$/,
    );
  });
});
