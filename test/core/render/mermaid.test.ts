import { expect, test } from "vitest";
import { widthOf } from "../../../src/core/render/text-width.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

async function diagram(command: string): Promise<string> {
  const { code, out } = await run(["simulate", ...command.split(" "), "-f", "mermaid"]);
  expect(code).toBe(0);
  return out;
}

/** Returns the arrows of a diagram as `S1>S2 text`, with the participants' names. */
function arrowsIn(text: string): string[] {
  const names = new Map([...text.matchAll(/participant (\w+) as (.+)/g)].map(([, id, name]) => [id, name]));
  const arrows = [...text.matchAll(/^ {2}(s\d+)(?:--?>>|-x)(s\d+): (.+)$/gm)];
  return arrows.map(([, from, to, label]) => `${names.get(from)}>${names.get(to)} ${label}`);
}

test("the default election is drawn as its ten votes, and the count is a note on the winner", async () => {
  const text = await diagram("five-server-restart");
  expect(arrowsIn(text)).toEqual([
    "S1>S2 (1, 8)",
    "S1>S4 (1, 8)",
    "S2>S1 (2, 8)",
    "S2>S4 (2, 8)",
    "S4>S1 (4, 7)",
    "S4>S2 (4, 7)",
    "S1>S2 (2, 8)",
    "S1>S4 (2, 8)",
    "S4>S1 (2, 8)",
    "S4>S2 (2, 8)",
  ]);
  expect(text).toContain("Note over s1: 3 of 5 votes");
  expect(text).toMatch(/round 1.*\n(.*->>.*\n){6}.*round 2/);
});

sampleEach([
  "five-server-cold-start",
  "no-quorum",
  "partition",
  "late-vote",
  "repeated-failures",
  "--servers 7 --latency 1-40 --seed 3",
])("with --full, %s has an arrow for every notification in the trace, and for nothing else", async (scenario) => {
  const { out } = await run(["simulate", ...scenario.split(" "), "--json"]);
  const events = out.split("\n").flatMap((line) => (line.includes('"type":"send"') ? [JSON.parse(line)] : []));
  const sent = events.map(({ sid, to, vote }) => `S${sid}>S${to} (${vote.leader}`);
  const drawn = arrowsIn(await diagram(`${scenario} --full`)).map((arrow) => arrow.replace(/,.*/, ""));
  expect(new Set(drawn)).toEqual(new Set(sent));
});

test("--step draws only the votes of that step", async () => {
  const arrows = arrowsIn(await diagram("five-server-cold-start --step 4"));
  expect(arrows).toContain("S3>S4 (3, 0) LEADING");
  expect(arrows.filter((arrow) => !arrow.includes("S4"))).toEqual([]);
});

test("a round with many votes shows only the winner's messages, and says how many are drawn", async () => {
  const text = await diagram("--servers 7");
  expect(text).toContain("12 of 42 messages are drawn");
  expect(arrowsIn(text).filter((arrow) => !arrow.includes("S7"))).toEqual([]);
});

test("a lost vote is drawn as an arrow that ends in a cross", async () => {
  expect(await diagram("--servers 3 --loss 0.5 --seed 1")).toMatch(/^ {2}s\d-xs\d: \(/m);
});

sampleEach([
  [
    "raft-split-vote",
    ["S4>S3 RequestVote(term 2)", "S3>S4 term 2: voteGranted=true", "S3>S2 term 2: voteGranted=false"],
  ],
  ["elasticsearch-master-fails", ["S2>S3 ping", "S3>S2 join"]],
  ["kafka-controller-fails", ["S1>ZooKeeper create /controller", "ZooKeeper>S1 NodeExists"]],
  ["znode-race-leader-fails", ["ZooKeeper>S2 OK /partition-1/leader"]],
  ["latch-without-herd", ["ZooKeeper>S1 NodeDeleted /latch/latch-0000000000"]],
])("%s is drawn with the messages of its protocol, and with notes that fit", async (scenario, arrows) => {
  const text = await diagram(scenario);
  expect(arrowsIn(text)).toEqual(expect.arrayContaining(arrows));
  const lines = [...text.matchAll(/Note over \S+ (.*)/g)].flatMap(([, note = ""]) => note.split("<br/>"));
  for (const line of lines) expect(widthOf(line.replace(/#\d+;/g, "#")), line).toBeLessThanOrEqual(64);
});

test("a title cannot add Mermaid syntax", async () => {
  const stdin = 'title: "a; b <i> #1 %% c"\nservers: 3\n';
  const { out } = await run(["simulate", "-", "-f", "mermaid"], { stdin });
  expect(out).toContain("a#59; b #60;i> #35;1 #37;#37; c");
});

test("the notes name the same servers in every language", async () => {
  const stdin = JSON.stringify({
    protocol: "elasticsearch",
    servers: 5,
    leader: 1,
    steps: [{ pause: [1] }, { resume: [1] }],
  });
  const serversIn = async (language: string) => {
    const { out } = await run(["simulate", "-", "-f", "mermaid", "--lang", language], { stdin });
    return out.match(/S\d(?:, S\d)*(?=: )/g);
  };
  const english = await serversIn("en");
  // Only the old master changes its state in the last step.
  expect(english?.at(-1)).toBe("S1");
  expect(await serversIn("zh-CN")).toEqual(english);
});
