import { expect } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { bitnamiServices, composeFile, officialServices } from "../../support/compose-builder.ts";
import { logOf } from "../../support/log-builder.ts";

const log = logOf(1, [
  0,
  "Invalid config, exiting abnormally",
  "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg",
  "Caused by: java.lang.IllegalArgumentException: /opt/zookeeper/data/myid file is missing",
]);

sampleEach([
  ["Bitnami's", bitnamiServices(), "only if that folder is empty"],
  ["the official", officialServices(), "/data in the official image"],
])("the fix for a missing myid in %s image does not assume a mounted zoo.cfg", async (_, services, detail) => {
  const files = { ...composeFile(services), "zk1.log": log };
  const report = (await run(["diagnose", ...Object.keys(files)], { files })).out.replace(/\s+/g, " ");
  expect(report).toContain(detail);
  expect(report).toMatch(/If you use your own zoo\.cfg, .* write the server's id into the file myid/);
});
