import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { cfg } from "../support/log-builder.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

const settings = cfg([1, 2, 3]).trimEnd();

test.each([
  `Our settings:\n{noformat}\n${settings}{noformat}\nWhat is wrong?\n`,
  `Our settings:\n{code:java}${settings}{code}\n`,
  `Our settings: {code}\r\n${settings.replaceAll("\n", "\r\n")} {code}\r\n`,
])("a Jira tag is not part of the configuration line that it touches (%#)", async (text) => {
  const { findings, looked } = await diagnoseFiles({ "report.txt": text });
  expect(looked.configs).toBe(1);
  expect(findings.filter(({ severity }) => severity !== "note")).toEqual([]);
});

const withPrefix = (container: string, ...lines: string[]) =>
  lines.map((line) => `${container}  |   ${line}\n`).join("");
const wrongName =
  "Caused by: java.security.cert.CertificateException: Failed to verify both host address and host name";

test.each([
  [wrongName, { kind: "tls", problem: "name" }],
  ["Caused by: java.lang.IllegalArgumentException: myid file is missing", { kind: "myid-missing" }],
  ["Caused by: java.lang.IllegalStateException: odd", { kind: "unknown-error" }],
])("a server's line is read behind a Compose prefix: %s", async (line, expected) => {
  expect((await diagnoseFiles({ "paste.txt": withPrefix("demo-zk1-1", line) })).findings).toMatchObject([expected]);
});

test("the stack trace of another container is not blamed on a server", async () => {
  const { code } = await run(["diagnose", "paste.txt"], {
    files: { "paste.txt": withPrefix("demo-kafka-1", wrongName) },
  });
  expect(code).toBe(2);
});

const statefulSet = `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  replicas: 1
  template:
    spec:
      containers:
        - name: zk
          image: zookeeper:3.9
`;

sampleEach([
  ["PersistentVolume", 0],
  ["NetworkPolicy", 4],
])("a %s next to a StatefulSet gives the exit code %i", async (kind, expected) => {
  const files = { "zk.yaml": statefulSet, "other.yaml": `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: zk-0\n` };
  expect((await run(["diagnose", ...Object.keys(files)], { files })).code).toBe(expected);
});
