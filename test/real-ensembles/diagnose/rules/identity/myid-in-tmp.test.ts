import { expect } from "vitest";
import { describeFinding } from "../../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../../src/real-ensembles/diagnose/report/translations.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { threeServers } from "../../support/case-inputs.ts";
import { logOf } from "../../support/log-builder.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

sampleEach<[Record<string, string>, string, boolean]>([
  [{ "zoo.cfg": "/tmp/zookeeper" }, "myid", true],
  [{ "zoo.cfg": "/var/tmp" }, "myid", true],
  [{ "zk1/zoo.cfg": "/tmp/zk", "zk2/zoo.cfg": "/srv/zk" }, "myid", true],
  [{}, "/tmp/zookeeper/myid", true],
  [{}, "myid", false],
  [{ "zoo.cfg": "/tmpdata" }, "myid", false],
  [{ "zoo.cfg": "/opt/zookeeper/tmp/data" }, "myid", false],
  [{ "zoo.cfg": "/tmp/zookeeper" }, "/srv/zk/myid", false],
  [{ "zk2/zoo.cfg": "/tmp/zk" }, "myid", false],
  [{ "zk1/zoo.cfg": "/srv/zk", "zoo.cfg": "/tmp/zk" }, "myid", false],
  [{ "a/zoo.cfg": "/tmp/zk", "b/zoo.cfg": "/srv/zk" }, "myid", false],
])("with the dataDirs %j, the fix for the missing %s of S1 blames /tmp: %s", async (dataDirs, path, blamesTmp) => {
  const configs = Object.entries(dataDirs).map(([file, folder]) => [
    file,
    threeServers.replace(/dataDir=.*/, `dataDir=${folder}`),
  ]);
  const log = logOf(1, [0, `Caused by: java.lang.IllegalArgumentException: ${path} file is missing`]);
  const { findings } = await diagnoseFiles({ "zk1.log": log, ...Object.fromEntries(configs) });
  const finding = findings.find(({ kind }) => kind === "myid-missing") ?? expect.fail("myid is not reported");
  const { fix } = describeFinding(finding, diagnoseMessagesOf("en"));
  expect(fix.includes("cleanup of /tmp")).toBe(blamesTmp);
  // zoo_sample.cfg uses /tmp, so a first installation must still get the simple fix.
  expect(fix).toContain("id into the file myid in its dataDir");
});
