import { gunzipSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import * as zk from "../../src/index.ts";
import "../support/seed.ts";
import { sampleRuns } from "../support/tiers.ts";
import { run } from "./fake-io.ts";

const servers = "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\n";
const config = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${servers}`;
const list = "ZOO_SERVERS=zoo1:2888:3888,zoo2:2888:3888,zoo3:2888:3888";
const logLine = (level: string, message: string) =>
  `2026-11-22 09:57:40,101 [myid:1] - ${level}  [QuorumPeer[myid=1]:QuorumPeer@1455] - ${message}\n`;
const dockerRun = (option: string) =>
  [1, 2, 3]
    .map((id) => `docker run -d --name zoo${id} ${option} -e ZOO_MY_ID=${id} -e ${list} bitnami/zookeeper:3.8\n`)
    .join("");

/** Inputs whose output quotes the secret unless it is masked: the file name, the command, and the text. */
const inputs: readonly (readonly [string, string, (secret: string) => string])[] = [
  ["run.txt", "diagnose", (secret) => dockerRun(`-e ZOO_SERVER_PASSWORDS=${secret.replaceAll(" ", "")}`)],
  ["run.txt", "diagnose", (secret) => dockerRun(`-e "ZOO_SERVER_PASSWORDS=${secret}"`)],
  ["run.txt", "diagnose", (secret) => dockerRun(`-e JVMFLAGS="-Dzookeeper.ssl.keyStore.password='${secret}'"`)],
  ["zoo.cfg", "diagnose", (secret) => `ssl.keyStore.password=${secret}\n${config}`.replaceAll("\n", "\r\n")],
  ["zoo.cfg", "diagnose", (secret) => `${config}maxClientCnxns=60\\\nssl.keyStore.password=${secret}\n`],
  ["zoo.cfg", "simulate", (secret) => `${servers}server.4=zk4 ssl.keyStore.password=${secret}\n`],
  ["myid", "diagnose", (secret) => `password=${secret}\n`],
  ["a.json", "simulate", (secret) => `{ "servers": 3, "password": ${secret} }`],
  ["a.yaml", "simulate", (secret) => `servers: 3\nssl.keyStore.password=${secret}\nleader: 3\n`],
  ["a.yaml", "simulate", (secret) => `servers: 3\nenv:\n  - name: ZOO_PASSWORD\n    value: "a" ${secret}\n`],
  ["zoo.cfg", "simulate", (secret) => `${servers}server.4=Server { user_admin="${secret}"; };\n`],
  [
    "zk1.log",
    "diagnose",
    (secret) =>
      `${logLine("ERROR", "Unexpected exception, exiting abnormally")}java.io.IOException: bad entry password="${secret}"\n`,
  ],
  [
    "zk1.log",
    "trace",
    (secret) =>
      `${logLine("INFO", "LOOKING")}${logLine("INFO", "FOLLOWING")}${logLine("WARN", "Exception when following the leader")}java.io.IOException: token=${secret}\n${logLine("INFO", "LOOKING")}`,
  ],
];

const formats: Readonly<Record<string, readonly string[]>> = {
  diagnose: ["", "--lang zh-CN", "-f markdown", "--json", "-f github"],
  simulate: ["", "--json", "-f csv"],
  trace: ["--all", "--list -f csv", "--all -f csv"],
};

/** Each word of a secret starts with this, so that a part of a shortened or split secret is noticed too. */
const marker = "Zq9";
const secrets = fc
  .array(fc.stringMatching(/^[A-Za-z0-9_!%+]{1,40}$/), { minLength: 1, maxLength: 3 })
  .map((words) => words.map((word) => `${marker}${word}`).join(" "));

/** Unpacks the compressed parts of an HTML page. Base64 would hide a secret, and can contain the marker by chance. */
function unpack(output: string): string {
  return output.replace(/(?<= data-packed>)[^<]+/g, (packed) => gunzipSync(Buffer.from(packed, "base64")).toString());
}

async function outputsOf(file: string, command: string, text: string): Promise<string[]> {
  const files = { [file]: text };
  const print = async (...argv: string[]) => {
    const { out, err } = await run(argv.filter(Boolean), { files });
    return unpack(out) + err;
  };
  const outputs: string[] = [];
  for (const flags of formats[command] ?? []) outputs.push(await print(command, file, ...flags.split(" ")));
  for (const other of ["diagnose", "simulate", "explain", "table"]) outputs.push(await print(other, file));
  for (const flags of ["-f markdown", "-f html", "--json"])
    outputs.push(await print("explain", file, ...flags.split(" ")));
  const errorText = (error: Error) => `${error.message} ${JSON.stringify(error)}`;
  outputs.push(await zk.diagnose(files, { format: "json" }).catch(errorText));
  outputs.push(await zk.readScenario(text, file).then(() => "", errorText));
  outputs.push(await zk.traceLogs(files, { all: true }).then(zk.traceText, errorText));
  return outputs;
}

test.each(inputs)("a password planted in %s appears in no output of %s (%#)", async (file, command, textWith) => {
  const property = fc.property(secrets, async (secret) => {
    const outputs = await outputsOf(file, command, textWith(secret));
    expect(outputs.filter((output) => output.includes(marker))).toEqual([]);
    // The input is quoted, so the test fails without masking.
    expect(outputs.join("\n")).toContain("***");
  });
  await fc.assert(property, { ...sampleRuns(3), endOnFailure: true });
});

test("a password in the details of a trace from an earlier version appears in no output", async () => {
  const [, , logWith] = inputs.at(-1) ?? [];
  const { out } = await run(["trace", "zk1.log", "--all"], { files: { "zk1.log": logWith?.("x") ?? "" } });
  const files = { "old.ndjson": out.replaceAll("***", marker) };
  expect(files["old.ndjson"]).toContain(marker);
  let printed = "";
  for (const command of ["table", "table --messages", "table -f csv", "explain", "explain --json", "explain -f html"]) {
    const { out, err } = await run([...command.split(" "), "old.ndjson"], { files });
    printed += unpack(out) + err;
  }
  expect(printed).not.toContain(marker);
  expect(printed).toContain("token=***");
});
