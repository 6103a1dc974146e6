import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { leaves, logText, looks, refused, repeat } from "../../diagnose/evidence/server-log/lines.ts";

const log = logText(2, repeat([looks, "FOLLOWING", leaves(refused)], 0, 10, 20));
const diagnose = (text: string) => run(["diagnose", "zk2.log"], { files: { "zk2.log": text } });

test.each([
  ["before", (line: string, message: string) => ({ line, message })],
  ["after", (line: string, message: string) => ({ message, line })],
])("a field with the line's number %s the message is not read as the message", async (_, toRecord) => {
  const messages = log.trimEnd().split("\n");
  const records = messages.map((message, index) => `${JSON.stringify(toRecord(String(index + 1), message))}\n`);
  const { out } = await diagnose(records.join(""));
  expect(out).toContain("Connection refused");
  expect(out).toBe((await diagnose(log)).out);
});
