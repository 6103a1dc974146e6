import { expect } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

const timeOf = (second: number) => new Date(Date.UTC(2026, 10, 22, 10, 0, second)).toISOString().slice(0, 23);
const failure = "Unable to resolve address: zk9:2181";

/** About 100 bytes a line. The third line from the end has the error. */
function brokerLog(length: number): string[] {
  return Array.from({ length }, (_, at) => {
    const text =
      at === length - 3
        ? `ERROR ${failure} (org.apache.zookeeper.client.StaticHostProvider)`
        : "INFO Rolled new log segment in 2 ms. (kafka.log.LocalLog)";
    return `[${timeOf(at).replace("T", " ")}] ${text}`;
  });
}

const errorAtEnd = (lines: string[]) => lines.with(2, lines.at(-3) ?? "").with(-3, lines[2] ?? "");

sampleEach([
  ["a short log", `${brokerLog(20).join("\n")}\n`],
  ["a long log", `${brokerLog(1000).join("\n")}\n`],
  ["a log that is read in several parts", `${brokerLog(30_000).join("\n")}\n`],
  ["a long log without a last line break", brokerLog(1000).join("\n")],
  ["a long log from Windows with empty lines", `${brokerLog(1000).join("\r\n\r\n")}\r\n\r\n`],
  ["a long log with the newest line first", errorAtEnd(brokerLog(1000)).toReversed().join("\n")],
  [
    "a long JSON export",
    JSON.stringify(
      brokerLog(1000).map((message) => ({ message })),
      undefined,
      2,
    ),
  ],
])("a client's error has its line number in %s", async (_, text) => {
  const { out } = await run(["diagnose", "server.log", "--json"], { files: { "server.log": text } });
  const line = text.split("\n").findIndex((one) => one.includes(failure)) + 1;
  expect(JSON.parse(out).findings).toMatchObject([{ kind: "client-log", evidence: [{ line }] }]);
});
