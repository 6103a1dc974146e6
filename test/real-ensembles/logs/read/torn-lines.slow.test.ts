import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { logsOf } from "../../replay/support/recordings.ts";

const lines = (logsOf("leader-crash")["zookeeper-1.log"] ?? "").split("\n").filter((line) => line.includes("Election"));

async function listTimes(log: readonly string[]): Promise<string[]> {
  const { out } = await run(["trace", "--list", "--json", "all.log"], { files: { "all.log": `${log.join("\n")}\n` } });
  const elections: { start: { at: string } }[] = JSON.parse(out);
  return elections.map(({ start }) => start.at);
}

test.each(["", "zk1 | ", "[pod/zk-0/zk] "])(
  "a line that has lost its beginning invents no election, with the prefix '%s'",
  async (prefix) => {
    const log = lines.map((line) => prefix + line);
    const at = log.findLastIndex((line) => line.includes("Notification: my state:LOOKING"));
    const line = log[at] ?? "";
    const expected = await listTimes(log);
    expect(expected.length).toBeGreaterThan(1);
    const wrong: string[] = [];
    for (let cut = 1; cut < line.indexOf("Notification: "); cut++) {
      const times = await listTimes(log.with(at, line.slice(cut)));
      if (String(times) !== String(expected)) wrong.push(`${line.slice(cut, cut + 30)}: ${times}`);
    }
    expect(wrong).toEqual([]);
  },
);
