/** Tests the errors that other programs log when a server refuses their four-letter commands. */

import { expect, test } from "vitest";
import type { Diagnosis } from "../../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { follows, starts } from "../../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf } from "../../support/log-builder.ts";

async function diagnoseInput(files: Record<string, string>) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  return { code, findings: out === "" ? [] : (JSON.parse(out) as Diagnosis).findings };
}

const solr = " - Could not execute ruok towards ZK host zk2:2181. Set '4lw.commands.whitelist=mntr,conf,ruok'\n";

sampleEach([
  [solr, ["ruok", "mntr", "conf"]],
  [`level=warning msg="'mntr' command isn't allowed at zk2:2181, see '4lw.commands.whitelist'"\n`, ["mntr"]],
  ['unexpected line in response of zk2:2181: "stat is not executed because it is not in the whitelist."\n', ["stat"]],
])("a refused command is recognized in another program's output: %s", async (text, commands) => {
  const finding = { kind: "command-blocked", severity: "warning", probed: false, commands };
  expect(await diagnoseInput({ "status.txt": text })).toMatchObject({ code: 1, findings: [{ ...finding, sids: [] }] });
  const known = await diagnoseInput({ "status.txt": text, "zoo.cfg": cfg([1, 2, 3]) });
  expect(known).toMatchObject({ code: 1, findings: [{ ...finding, sids: [2] }] });
});

test("the finding names the image's variable for the whitelist", async () => {
  const service = (id: number, image: string) =>
    `  zk${id}:\n    image: ${image}\n    environment:\n      ZOO_MY_ID: ${id}\n      ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181\n`;
  const compose = `services:\n${[1, 2, 3].map((id) => service(id, "zookeeper:3.8")).join("")}`;
  const { findings } = await diagnoseInput({ "status.txt": solr, "docker-compose.yml": compose });
  expect(findings).toMatchObject([{ kind: "command-blocked", variable: "ZOO_4LW_COMMANDS_WHITELIST" }]);
});

test("a question about the whitelist is not a refusal", async () => {
  expect((await diagnoseInput({ "a.txt": "Do I need 4lw.commands.whitelist=mntr for stat?\n" })).findings).toEqual([]);
});

sampleEach([
  ["ruok", "error", true],
  ["mntr", "warning", false],
])("a refused %s in a server that restarts often has the severity %s", async (command, severity, probed) => {
  const runs = [0, 65, 130, 195].flatMap((at): LogEntry[] => [
    starts(at, 1),
    ...follows(at, 1, 3),
    [at + 30, `Command ${command} is not executed because it is not in the whitelist.`],
  ]);
  const { findings } = await diagnoseInput({ "zk1.log": logOf(1, ...runs) });
  expect(findings).toContainEqual(expect.objectContaining({ kind: "command-blocked", severity, probed }));
});
