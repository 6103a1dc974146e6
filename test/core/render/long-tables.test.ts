import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

const protocols = ["zookeeper", "raft", "curator", "elasticsearch", "kafka-controller", "znode-race"];
const waits = (count: number) => Array.from({ length: count }, () => ({ wait: 10 }));

sampleEach(protocols)(
  "a long %s table keeps its only election, and names the steps it leaves out",
  async (protocol) => {
    const steps = [...waits(15), { fail: [3] }, ...waits(30)];
    const files = { "long.json": JSON.stringify({ protocol, servers: 3, leader: 3, steps }) };
    const { out } = await run(["simulate", "long.json"], { files });
    const rows = out.split("\n\n")[1]?.split("\n") ?? [];
    const hidden = [...out.matchAll(/steps (\d+) to (\d+) are hidden/g)].map(
      ([, from, to]) => Number(to) - Number(from) + 1,
    );
    expect(out).toMatch(/^ (\d+\. )?(leader )?S3 fails.*\n {3}\S/m);
    expect(hidden).toHaveLength(2);
    const shown = rows.filter((row) => /10 ms pass|S3 fails/.test(row)).length;
    expect(shown + hidden.reduce((sum, count) => sum + count)).toBe(steps.length);
  },
);

test("the cold start of 21 servers fits two screens, and shows the election", async () => {
  const start = Array.from({ length: 21 }, (_, at) => at + 1).join();
  const { out } = await run(["simulate", "--servers", "21", "--start", start]);
  expect(out.split("\n").length).toBeLessThanOrEqual(48);
  expect(out).toContain("S11: 11 ");
});

sampleEach(protocols)("a %s slide names the steps that it leaves out, and no option", async (protocol) => {
  const files = { "long.json": JSON.stringify({ protocol, servers: 3, leader: 3, steps: waits(30) }) };
  for (const lang of ["en", "zh-CN"]) {
    const { out } = await run(["simulate", "long.json", "--format", "svg", "--lang", lang], { files });
    expect(out).toMatch(/steps \d+ to \d+ are not shown|步从略/);
    expect(out).not.toContain("--full");
  }
});

test("the slide of the articles' cold start gives the reason for each changed vote", async () => {
  const { out } = await run(["simulate", "five-server-cold-start", "--format", "svg"]);
  expect(out.match(/sid \d &#62; \d/g)).toEqual(["sid 2 &#62; 1", "sid 3 &#62; 2", "sid 3 &#62; 2"]);
  expect(out).toContain("The votes of S4 and S5 change nothing");
  expect(out).toContain('width="1280" height="720"');
});
