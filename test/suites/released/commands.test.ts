/** Tests that the command lines in frozen/calls.txt keep their exit codes and their results. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { groupBy } from "../../../src/core/lists.ts";
import { argumentsOf, run, runIn } from "../../cli/fake-io.ts";
import { fakeNetwork, healthy } from "../../real-ensembles/status/recorded-servers.ts";
import { sample } from "../../support/tiers.ts";

const frozen = join(import.meta.dirname, "frozen");
const folder = mkdtempSync(join(tmpdir(), "zk-elect-released-"));
cpSync(frozen, folder, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));

const calls = readFileSync(join(frozen, "calls.txt"), "utf8")
  .split("\n")
  .filter((line) => /^\d/.test(line))
  .map(parseCall);

function parseCall(line: string) {
  const [promised = "", command = ""] = line.split(" | ");
  const [code, ...words] = promised.match(/(?:"[^"]*"|[^\s"])+/g) ?? [];
  const isText = (word: string) => word.startsWith('"');
  return {
    command,
    code: Number(code),
    texts: words.filter(isText).map((word) => word.slice(1, -1)),
    values: words.filter((word) => !isText(word)).map((word) => word.replaceAll('"', "")),
  };
}

async function runCommand(command: string): Promise<{ code: number; out: string; err: string }> {
  const [line, input] = command.split(" < ");
  const argv = argumentsOf(`zk-elect ${line}`);
  if (argv[0] === "status") return run(argv, { network: fakeNetwork(healthy) });
  const ran = await runIn(folder, argv, input === undefined ? "" : readFileSync(join(folder, input), "utf8"));
  if (ran.code === 2 || !argv.includes("-o")) return ran;
  return { ...ran, out: readFileSync(join(folder, String(argv[argv.indexOf("-o") + 1])), "utf8") };
}

/** Returns the lines of a trace, or else the one document. */
function parseDocuments(out: string): unknown[] {
  const lines = out.trimEnd().split("\n");
  if (/^\{.*\}$/.test(lines[0] ?? "")) return lines.map((line) => JSON.parse(line));
  const document = JSON.parse(out);
  return document[0]?.type === "trace" ? document : [document];
}

function valueAt(document: unknown, path: string): unknown {
  return path.split(".").reduce((inner, name) => (inner as Record<string, unknown> | undefined)?.[name], document);
}

/** The quick tier runs a few calls of each command. */
const sampled = groupBy(calls, ({ command }) => command.split(" ")[0]).flatMap((ofCommand) => sample(ofCommand));

test.each(sampled.map((call) => [call.command, call] as const))("zk-elect %s", async (command, call) => {
  const { code, out, err } = await runCommand(command);
  expect(code, err).toBe(call.code);
  for (const text of call.texts) expect(out + err).toContain(text);
  for (const promised of call.values) {
    const [path = ""] = promised.split("=");
    expect(`${path}=${valueAt(parseDocuments(out).at(-1), path)}`).toBe(promised);
  }
});
