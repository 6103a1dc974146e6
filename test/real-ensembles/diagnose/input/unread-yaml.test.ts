import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseAllDocuments, stringify } from "yaml";
import { maxConfigLength } from "../../../../src/real-ensembles/diagnose/input/peek.ts";
import { run } from "../../../cli/fake-io.ts";
import { property } from "../../../support/property-runs.ts";
import { sampleEach, sampleRuns, slowTest } from "../../../support/tiers.ts";
import { srvr } from "../support/case-inputs.ts";
import { composeText, officialServices } from "../support/compose-builder.ts";
import { cfg } from "../support/log-builder.ts";
import {
  configMap,
  headlessService,
  joinDocuments,
  listVariable,
  mountedConfig,
  startScript,
  statefulSet,
} from "../support/manifest-texts.ts";

const diagnose = (files: Record<string, string>, ...flags: string[]) =>
  run(["diagnose", ...Object.keys(files), ...flags], { files });
const withPods = (pods: number) => joinDocuments(headlessService, configMap(3), statefulSet(pods, mountedConfig));
const asReport = (text: string) => `Our setup is below\n\n\`\`\`yaml\n${text}\`\`\`\n\nWhat is wrong?\n`;

const faulty = [
  withPods(5),
  joinDocuments(statefulSet(5, mountedConfig), headlessService, configMap(3)),
  joinDocuments(headlessService, statefulSet(3, listVariable(3))),
  joinDocuments(`${headlessService}  selector: {app: other}\n`, statefulSet(3, startScript + listVariable(3))),
  stringify({ services: officialServices() }, { lineWidth: 0 }).replace("ZOO_MY_ID: 3", "ZOO_MY_ID: 2"),
];

const typos: ((line: string) => string)[] = [
  (line) => ` ${line}`,
  (line) => line.slice(1),
  (line) => line.trimStart(),
  (line) => `\t${line.trimStart()}`,
  (line) => line.replace(":", ""),
  (line) => line.replace(":", "："),
  (line) => line.replace(": ", ":"),
  (line) => line.replace(": ", ': "'),
  (line) => line.replace(": ", ": ["),
  (line) => line.replace(/: .*/, ": {{ .Values.x }}: y"),
  (line) => line.slice(0, -1),
];

const layouts = [
  (text: string) => diagnose({ "all.yaml": text }),
  (text: string) => run(["diagnose", "-"], { stdin: text.replaceAll("\n", "\r\n") }),
  (text: string) => diagnose({ "report.md": asReport(text) }),
  (text: string) =>
    diagnose(Object.fromEntries(text.split(/^---\n/m).map((document, index) => [`${"abc"[index]}.yaml`, document]))),
];

slowTest.each(faulty)("faulty setup %# has a problem in every layout", async (text) => {
  for (const diagnoseIn of layouts) expect(await diagnoseIn(text)).toMatchObject({ code: 1, err: "" });
});

slowTest("a syntax error in one line never makes a faulty setup pass", property, async () => {
  const brokenTexts = faulty.flatMap((text) =>
    text.split("\n").flatMap((line, index, lines) => typos.map((typo) => lines.with(index, typo(line)).join("\n"))),
  );
  const isInvalid = (text: string) => parseAllDocuments(text).some(({ errors }) => errors.length > 0);
  const law = fc.property(
    fc.noBias(fc.constantFrom(...brokenTexts)).filter(isInvalid),
    fc.nat(layouts.length - 1),
    async (text, layout) => {
      const result = await layouts[layout]?.(text);
      expect(result?.out).not.toContain("No problem found");
      expect([1, 2, 4]).toContain(result?.code);
    },
  );
  await fc.assert(law, sampleRuns(500));
});

const blockCompose = stringify({ services: officialServices() }, { lineWidth: 0 });
const invalidComposeFiles = blockCompose
  .split("\n")
  .flatMap((line, index, lines) => typos.map((typo) => lines.with(index, typo(line)).join("\n")))
  .filter((text) => parseAllDocuments(text).some(({ errors }) => errors.length > 0));

slowTest("a Compose file with a syntax error in any line is refused", async () => {
  const law = fc.property(fc.noBias(fc.constantFrom(...invalidComposeFiles)), async (text) => {
    const result = await diagnose({ "compose.yaml": text });
    expect(result).toMatchObject({ code: 2, out: "", err: expect.stringMatching(/^zk-elect: compose.yaml:/) });
  });
  await fc.assert(law, sampleRuns(300));
});

test("without the colon of services, the variables are read only from a pasted session", async () => {
  const text = blockCompose.replace("services:", "services");
  expect(await run(["diagnose", "-"], { stdin: text })).toMatchObject({ code: 2, out: "" });
  expect((await diagnose({ "zk.yml": text })).err).toContain("zk.yml:1:1: ");
  expect(await diagnose({ "zk.yml": text, "zoo.cfg": cfg([1, 2, 3]) })).toMatchObject({ code: 4 });
  const session = `[root@a zk]# cat zk.yml\n${text.replace("ZOO_MY_ID: 3", "ZOO_MY_ID: 2")}[root@a zk]#\n`;
  expect(await diagnose({ "session.txt": session })).toMatchObject({ code: 1, err: "" });
});

const invalid = withPods(5).replace("replicas: 5", 'replicas: "5');

slowTest("the report, the JSON and the error name the line that could not be read", async () => {
  const files = { "zk.yaml": invalid };
  expect(await diagnose(files)).toMatchObject({
    code: 4,
    out: expect.stringContaining("The YAML at zk.yaml:28 could not be read"),
    err: expect.stringMatching(/^zk-elect: zk.yaml:28:13: a quoted string has no closing quote\n$/),
  });
  expect((await diagnose(files, "--lang=zh-CN")).out).toContain("zk.yaml:28 处的 YAML 无法读取");
  expect(JSON.parse((await diagnose(files, "--json")).out).verdict.doubt.invalidYaml).toEqual([
    { file: "zk.yaml", line: 28 },
  ]);
});

sampleEach([srvr("zk-0", "leader"), cfg([1, 2, 3])])(
  "other healthy input does not vouch for invalid YAML (%#)",
  async (other) => {
    const { code, out } = await diagnose({ "zk.yaml": invalid, "other.txt": other });
    expect(code).toBe(4);
    expect(out).not.toContain("No problem found");
  },
);

test("an object without a kind is named", async () => {
  const { code, err } = await diagnose({ "zk.yaml": withPods(5).replace("kind: StatefulSet", "Kind: StatefulSet") });
  expect([code, err]).toEqual([4, expect.stringContaining("zk.yaml:22:1: this Kubernetes object has no kind")]);
});

test("an invalid Secret of another program is named, but is not quoted and changes no verdict", async () => {
  const secret = "apiVersion: v1\nkind: Secret\ndata:\n  a: b\n  shop c2VjcmV0\n";
  const { code, out, err } = await diagnose({ "all.yaml": joinDocuments(secret, withPods(3)) });
  expect([code, err]).toEqual([0, expect.stringContaining("all.yaml:5:")]);
  expect(out + err).not.toContain("c2VjcmV0");
});

slowTest.each([withPods(3), composeText(officialServices())])(
  "text around valid YAML is no error (%#)",
  async (text) => {
    for (const paste of [
      asReport(text),
      `${asReport(text)}It affects two\nservices: Kafka and Solr.\n`,
      `${asReport(text)}It affects these\nservices: 2 brokers, and these\nservices: **Solr**.\n`,
      `Hello all\n\n${text}\nIs this right?\n`,
      `Hello all\n${text}Thanks,\nBob\n`,
      `配置如下：\n${text}启动集群\n`,
      `[root@a zk]# cat zk.yaml\n${text}[root@a zk]#\n`,
      `PS C:\\zk> type zk.yaml\n${text}PS C:\\zk>\n`,
      `${text}\nNOTES:\nCHART NAME: zookeeper\n\n  port: 2181\n`,
      `$ cat zk.yaml\n${text}${srvr("zk-0", "leader")}`,
    ])
      expect(await diagnose({ "paste.txt": paste })).toMatchObject({ code: 0, err: "" });
  },
);

sampleEach([
  ["kind: StatefulSet", "kind StatefulSet", 26],
  ["  replicas: 5", "replicas 5", 31],
  ["  replicas: 5", "\treplicas: 5", 31],
  ["    server.3", "server.3", 23],
])("a pasted manifest with %j written as %j is not read in part", async (right, wrong, line) => {
  const { err } = await diagnose({ "report.md": asReport(withPods(5).replace(right, wrong)) });
  expect(err).toContain(`report.md:${line}:`);
});

sampleEach([
  [3, 4],
  [5, 1],
])("a tab inside a pasted script is valid (%i pods)", async (pods, code) => {
  const script = "        command:\n        - |\n          cat <<END\n          \tusage: start.sh\n          END\n";
  const report = asReport(withPods(pods).replace(startScript, () => script));
  expect(await diagnose({ "report.md": report })).toMatchObject({ code, err: "" });
  const withRepeatedKey = report.replace(/.*replicas:.*\n/, "$&$&");
  expect(await diagnose({ "report.md": withRepeatedKey })).toMatchObject({ code, err: "" });
});

test("in a YAML file, a word after services: is an error", async () => {
  const { err } = await diagnose({ "zk.yml": "services: zk1:\n    image: zookeeper:3.9\n" });
  expect(err).toContain("zk.yml:1:");
});

test("a value that goes on in the first column hides no problem", async () => {
  const text = statefulSet(3, listVariable(3).replaceAll(" server.", "\nserver."));
  const { findings } = JSON.parse((await diagnose({ "zk.yaml": text }, "--json")).out);
  expect(findings).toMatchObject([{ kind: "duplicate-sid" }]);
});

slowTest("an invalid override file is named once", async () => {
  const files = { "compose.yaml": composeText(officialServices()), "compose.override.yaml": "services:\n  a: 'b\n" };
  for (const given of [["compose.yaml"], Object.keys(files)]) {
    const { code, err } = await run(["diagnose", ...given], { files });
    expect([code, err]).toEqual([4, expect.stringMatching(/^zk-elect: compose.override.yaml:2:6: .*\n$/)]);
  }
  const { code, err } = await run(["simulate", "compose.yaml"], { files });
  expect([code, err]).toEqual([2, expect.stringContaining("compose.override.yaml:2:6")]);
});

const ensemble = composeText(officialServices());
const perHost = joinDocuments(...Object.entries(officialServices()).map(([name, zk]) => composeText({ [name]: zk })));
const webService = composeText({ web: { image: "nginx" } });

slowTest.each([
  ["another service", joinDocuments(ensemble, webService)],
  ["volumes", joinDocuments("volumes:\n  data: {}\n", ensemble)],
  ["a client's Pod", joinDocuments(ensemble, "apiVersion: v1\nkind: Pod\nmetadata: {name: shell}\n")],
  ["a directive", joinDocuments("%YAML 1.1\n", ensemble, webService)],
  ["one document per host", perHost],
  ["a long first document", perHost.replace("---", `${"# comment\n".repeat(7000)}---`)],
])("a Compose file with --- and %s is checked", async (_name, text) => {
  expect(await diagnose({ "zk.yml": text })).toMatchObject({ code: 0, err: "" });
  expect(await diagnose({ "zk.yml": text.replace('"ZOO_MY_ID":3', '"ZOO_MY_ID":2') })).toMatchObject({
    code: 1,
    out: expect.stringContaining("The id 2 is used twice"),
    err: "",
  });
});

test.each(["\n", "\r\n"])("an error in a later Compose document has its own line (%j)", async (newline) => {
  const text = joinDocuments(ensemble, webService, "services:\n  a: 'b\n").replaceAll("\n", newline);
  expect(await diagnose({ "zk.yml": text })).toMatchObject({ code: 2, err: expect.stringContaining("zk.yml:10:6:") });
});

test("every document of a Compose file and of its override file is merged", async () => {
  const files = {
    "compose.yaml": joinDocuments(webService, ensemble),
    "compose.override.yaml": joinDocuments(webService, composeText({ zk3: { environment: { ZOO_MY_ID: 2 } } })),
  };
  expect(await run(["diagnose", "compose.yaml"], { files })).toMatchObject({
    code: 1,
    out: expect.stringContaining("compose.override.yaml:5"),
    err: "",
  });
});

sampleEach([
  [3, 0],
  [2, 1],
])("a later document and .env change a server of a lone file (id %i)", async (id, code) => {
  const override = composeText({ zk3: { environment: { ZOO_MY_ID: "$ID" } } });
  const files = { "zk.yml": joinDocuments(ensemble, override), ".env": `ID=${id}\n` };
  expect(await run(["diagnose", "zk.yml"], { files })).toMatchObject({ code, err: "" });
});

slowTest("a manifest below a Compose document is checked", async () => {
  expect(await diagnose({ "zk.yml": joinDocuments(ensemble, withPods(5)) })).toMatchObject({ code: 1, err: "" });
});

test("a --- between two services is named", async () => {
  const text = ensemble.replace("  zk3:", "---\n# third\n  zk3:");
  expect(await diagnose({ "zk.yml": text })).toMatchObject({ code: 2, err: expect.stringContaining("zk.yml:4:1:") });
});

slowTest("simulate merges the documents of one project, and refuses those of several hosts", async () => {
  const simulate = (text: string) => run(["simulate", "zk.yml"], { files: { "zk.yml": text } });
  const { out } = await simulate(ensemble);
  expect(await simulate(joinDocuments(webService, ensemble))).toMatchObject({ code: 0, out, err: "" });
  expect((await simulate(perHost)).err).toContain("zk.yml:3:1: found a second YAML document");
});

const templated = statefulSet(3, "").replace("replicas: 3", "replicas: {{ .Values.count }}");

sampleEach([
  templated,
  joinDocuments(headlessService, templated),
  `{{ if .Values.enabled }}\n${statefulSet(3, startScript + listVariable(3))}{{ end }}\n`,
  statefulSet(3, "").replace("name: zk", 'name: "{{ template "zk.name" . }}"'),
  statefulSet(3, "").replace("  replicas: 3\n", "  replicas: 3\n    {{ toYaml .Values.more }}\n      a: b\n"),
])("a chart's template in a folder is named, and changes no verdict (%#)", async (template) => {
  const files = { "app/compose.yaml": composeText(officialServices()), "app/templates/set.yaml": template };
  expect(await run(["diagnose", "app"], { files, directories: ["app"] })).toMatchObject({
    code: 0,
    err: expect.stringContaining("set.yaml"),
  });
});

test("a template that the user names is not passed over", async () => {
  expect((await diagnose({ "set.yaml": templated, "zoo.cfg": cfg([1, 2, 3]) })).code).toBe(4);
  expect(await diagnose({ "set.yaml": templated })).toMatchObject({
    code: 2,
    err: expect.stringMatching(/set.yaml:7:.*helm template/),
  });
});

test("simulate refuses invalid YAML that may describe the ensemble", async () => {
  const files = { "all.yaml": invalid, "set.yaml": statefulSet(3, '        command: "start\n') };
  expect(await run(["simulate", "all.yaml"], { files })).toMatchObject({
    code: 2,
    err: expect.stringContaining("all.yaml:28"),
  });
  const stdin = joinDocuments(withPods(3), 'apiVersion: v1\nkind: Secret\ndata: "open\n');
  expect(await run(["simulate", "-"], { stdin })).toMatchObject({ code: 0 });
  expect(await run(["simulate", "set.yaml"], { files })).toMatchObject({
    code: 2,
    err: expect.stringContaining("set.yaml:14"),
  });
});

slowTest("valid YAML is not called invalid where the search of a long paste ends", async () => {
  const long = `${headlessService}  note: "${"x".repeat(maxConfigLength)}"\n`;
  const { err } = await diagnose({ "report.md": asReport(joinDocuments(withPods(3), long)) });
  expect(err).toContain("note:");
  expect(err).not.toContain("closing quote");
});
