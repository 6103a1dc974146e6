import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import {
  createRecordedServer,
  type FakeServer,
  fakeNetwork,
  healthy,
  parseStatus,
  srvrOnly,
  status,
} from "./recorded-servers.ts";

type Answer = readonly [nodes: number, zxid?: string];

/** Gives its answers in turn, and then repeats the last one. */
function serverOf(mode: string, ...answers: Answer[]): FakeServer {
  return srvrOnly(() => {
    const [nodes, zxid = "0x200000004"] = (answers.length > 1 ? answers.shift() : answers[0]) ?? [];
    return { text: `Zookeeper version: 3.9.3\nOutstanding: 0\nZxid: ${zxid}\nMode: ${mode}\nNode count: ${nodes}\n` };
  });
}

const withThird = (...answers: Answer[]) => ({
  zk1: serverOf("leader", [28]),
  zk2: serverOf("follower", [28]),
  zk3: serverOf("follower", ...answers),
});

async function ask(hosts: ReturnType<typeof withThird>, ...flags: string[]) {
  const network = fakeNetwork(hosts);
  const { code, out, err } = await run(["status", "zk1,zk2,zk3", "--json", ...flags], { network });
  const asked = network.requests.filter((one) => one.host === "zk3" && "word" in one && one.word === "srvr").length;
  return { code, err, asked, notes: parseStatus(out).notes.filter(({ kind }) => kind === "znodes-differ") };
}

test("a server that has fewer znodes at the same zxid is a problem", async () => {
  const { code, verdict, notes, text } = await status(withThird([18]));
  expect([code, verdict]).toEqual([1, "problems"]);
  expect(notes).toContainEqual({
    kind: "znodes-differ",
    addresses: ["zk3:2181"],
    nodes: 18,
    usual: 28,
    zxid: "0x200000004",
  });
  expect(text).toContain("zk3:2181 has 18 znodes, but another server has 28 at the same zxid (0x200000004).");
});

test("the command that gives the fix keeps a typed --lang", async () => {
  const network = fakeNetwork(withThird([18]));
  const { out } = await run(["status", "zk1,zk2,zk3", "--lang", "zh"], { network, columns: 500 });
  expect(out).toContain("zk-elect --lang zh-CN diagnose");
});

test("the leader is reported if a majority has another count", async () => {
  const { notes } = await ask({ ...withThird([28]), zk1: serverOf("leader", [18]) });
  expect(notes).toMatchObject([{ addresses: ["zk1:2181"], nodes: 18, usual: 28 }]);
});

test.each<[string, Answer[], number]>([
  ["equal counts", [[28]], 1],
  ["another count at another zxid", [[27, "0x200000003"]], 1],
  ["a difference that is gone in the second answer", [[29], [28]], 2],
  ["a second answer with another zxid", [[29], [29, "0x200000005"]], 2],
  ["a second answer with another difference", [[29], [27]], 2],
])("nothing is reported for %s", async (_, answers, asked) => {
  expect(await ask(withThird(...answers))).toMatchObject({ code: 0, notes: [], asked });
});

test.each([[[]], [["--without", "zk1"]]])(
  "--wait does not wait until a write hides the difference, with %j",
  async (flags) => {
    const hosts = withThird([18], [18], [19, "0x200000005"]);
    expect(await ask(hosts, "--wait", "60", ...flags)).toMatchObject({
      code: 1,
      err: expect.stringContaining("Not waiting, because the servers have different znodes."),
    });
  },
);

test.each([
  [10, 0],
  [9, 1],
])("if a follower has %i of 10 znodes, --without exits with %i although a quorum is left", async (nodes, code) => {
  const zk2 = createRecordedServer("follower", ["Node count: 10", `Node count: ${nodes}`]);
  const network = fakeNetwork({ ...healthy, zk2 });
  const result = await run(["status", "zk1,zk2,zk3", "--without", "3", "--json"], { network });
  expect([result.code, parseStatus(result.out).without?.keepsServing]).toEqual([code, true]);
});

test.each<[string, number, number]>([
  ["3.4.14", 27, 0],
  ["3.4.14", 26, 1],
  ["3.5.10", 27, 1],
])("beside servers with 28 znodes, %s with %i gives the exit code %i", async (release, nodes, code) => {
  const text = `Zookeeper version: ${release}-4c25d48\nZxid: 0x200000004\nMode: follower\nNode count: ${nodes}\n`;
  expect(await ask({ ...withThird([28]), zk3: srvrOnly(() => ({ text })) })).toMatchObject({ code });
});
