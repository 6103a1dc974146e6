import { expect, test } from "vitest";
import type { Scene } from "../../../src/core/render/animation.ts";
import { run } from "../../cli/fake-io.ts";
import { type JsonLine, runOnPage, traceOf, zooKeeperScenarios } from "./engine.ts";
import { readPageData } from "./page-data.ts";

const scenesOf = (scenario: string | object, changes = "") => runOnPage(scenario, changes).animation("en").scenes;
/** Lists the messages in flight in a scene by sid, for clusters whose sids start at 1. */
const flightsOf = (scene: Scene | undefined) =>
  scene?.flights?.map(({ from, to, fate }) => `${from + 1}>${to + 1} ${fate}`).sort();

test.each(zooKeeperScenarios)(
  "every vote that arrives in the animation of %s is in the trace, with the same outcome",
  (name) => {
    const page = runOnPage(name);
    const { scenes, columns } = page.animation("en");
    const trace = traceOf(page);
    const proofs: Record<string, (line: JsonLine) => boolean> = {
      sent: ({ type }) => type === "send",
      adopted: ({ outcome }) => outcome === "adopted",
      rejected: ({ outcome, by }) => outcome === "kept" && by !== "equal",
      counted: ({ outcome, by }) => outcome === "kept" && by === "equal",
      reply: ({ type, state }) => type === "receive" && state !== "LOOKING",
    };
    const notVotes = ["lost", "copied", "synchronizes"];
    for (const { flights = [], caption } of scenes) {
      for (const { from, to, fate, short } of flights.filter((flight) => !notVotes.includes(flight.fate))) {
        const onLink = trace.filter((line) => {
          const ends = line.type === "send" ? [line.sid, line.to] : [line.from, line.sid];
          return `S${ends[0]} S${ends[1]} ${line.vote?.leader}` === `${columns[from]} ${columns[to]} ${short}`;
        });
        expect(
          onLink.some((line) => proofs[fate]?.(line)),
          `${caption} ${columns[from]}>${columns[to]} ${fate}`,
        ).toBe(true);
      }
    }
  },
);

test("the default scenario shows votes being sent, rejected, adopted and counted", () => {
  expect(scenesOf("five-server-restart").slice(3, 8).map(flightsOf)).toEqual([
    ["1>2 sent", "1>4 sent", "2>1 sent", "2>4 sent", "4>1 sent", "4>2 sent"],
    ["4>1 rejected", "4>2 rejected"],
    ["1>2 rejected", "2>1 adopted"],
    ["2>4 adopted", "4>2 rejected"],
    ["1>2 counted", "1>4 counted", "4>1 counted", "4>2 counted"],
  ]);
});

test("the vote count rises to the quorum, and then the winning candidate waits", () => {
  const scenes = scenesOf("five-server-restart").slice(3, 9);
  const counts = scenes.map(
    ({ tallies: [first] = [] }) => `${first?.candidate ?? "each"} ${first?.have}/${first?.need}`,
  );
  expect(counts).toEqual(["each 1/3", "each 1/3", "S2 2/3", "S2 3/3", "S2 3/3", "S2 3/3"]);
  expect(scenes.map(({ wait }) => wait).filter(Boolean)).toEqual([{ column: 1, text: "200 ms" }]);
});

test("votes that are on their way are lost when their link is cut, but not after they have arrived", () => {
  const atCut = (ms: number) => scenesOf("five-server-restart", `cut-2-4@1-${ms}ms`).find(({ network }) => network);
  expect(flightsOf(atCut(0))).toEqual(["2>4 lost", "4>2 lost"]);
  expect(flightsOf(atCut(100)) ?? []).toEqual([]);
});

test("first votes do not cross a split", () => {
  const scenes = scenesOf({ servers: 3, leader: 1, steps: [{ partition: [[1]] }] });
  const sent = scenes.find(({ caption }) => caption.startsWith("Each voter sends"));
  expect(flightsOf(sent)).toEqual(["1>2 lost", "1>3 lost", "2>1 lost", "2>3 sent", "3>1 lost", "3>2 sent"]);
});

test("a server that starts late gets replies that name the leader", () => {
  const joined = scenesOf("five-server-cold-start").find(({ caption }) => caption === "S4 joins S3.");
  expect(flightsOf(joined)).toEqual(["1>4 reply", "2>4 reply", "3>4 reply"]);
});

test("each scene shows the servers' zxids at the time of that scene", () => {
  const writes = scenesOf("partition").map((scene) => scene.labels?.map(({ zxid }) => zxid).join(""));
  expect([...writes.slice(0, 3), writes.at(-1)]).toEqual(["88888", "98888", "99888", "88888"]);
});

test("the heading and the rule do not name the winner, and the run is over only from its last row", () => {
  const { subject, rule, title, scenes } = runOnPage("five-server-restart").animation("en");
  expect(`${subject} ${rule}`).not.toMatch(/S2|\(2,/);
  expect(title).toContain("S2");
  expect(scenes.find(({ isOver }) => isOver)?.caption).toBe("S2 is elected. S1 and S4 follow it.");
});

test("the animation of Raft has its split and its vote requests", async () => {
  const { out } = await run(["simulate", "raft-stale-leader", "-f", "html"]);
  const scene = readPageData(out).animations["en"]?.scenes[2];
  expect(scene?.network?.sides).toEqual([
    [0, 1, 2],
    [3, 4],
  ]);
  expect(flightsOf(scene)).toEqual(["3>1 sent", "3>2 sent", "3>4 lost", "3>5 lost"]);
  expect(scene?.flights?.[0]?.text).toBe("RequestVote(term 2)");
});

test("ZooKeeper is on the side of a split whose servers can still reach it", async () => {
  const flags = ["--protocol", "kafka-controller", "--servers", "3", "--leader", "1", "--partition", "1/2,3"];
  const { columns = [], scenes = [] } =
    readPageData((await run(["simulate", ...flags, "-f", "html"])).out).animations["en"] ?? {};
  expect(scenes.at(-1)?.network?.sides.map((side) => side.map((column) => columns[column]))).toEqual([
    ["S1"],
    ["S2", "S3", "ZooKeeper"],
  ]);
});

test.each([
  [
    [
      {
        partition: [
          [1, 3],
          [2, 4],
        ],
      },
    ],
    {
      sides: [
        [0, 2],
        [1, 3],
      ],
      cuts: [],
      canHeal: true,
    },
  ],
  // Overlapping groups form one side, in which the link between S1 and S3 is cut.
  [
    [{ partition: [[1, 2], [2, 3], [4]] }],
    { sides: [[0, 1, 2], [3]], cuts: [{ from: 0, to: 2, isOneWay: false }], canHeal: true },
  ],
  [[{ cut: [{ from: 4, to: 1 }] }], { sides: [], cuts: [{ from: 3, to: 0, isOneWay: true }], canHeal: true }],
  [[{ cut: [{ between: [1, 4] }] }, { heal: true }], undefined],
])("the last scene has the network after the steps %j", (steps, network) => {
  const scenes = scenesOf({ servers: 4, leader: 2, steps });
  expect([scenes[0]?.network, scenes.at(-1)?.network]).toEqual([undefined, network]);
});

test("a link that the scenario cuts for the whole run cannot be healed", () => {
  const [first] = scenesOf({ servers: 3, network: { cut: [{ between: [1, 2] }] } });
  expect(first?.network).toEqual({ sides: [], cuts: [{ from: 0, to: 1, isOneWay: false }], canHeal: false });
});

test("a closing note does not call a server the leader after it has failed", () => {
  const captions = scenesOf("five-server-cold-start", "fail-3@5").map(({ caption }) => caption);
  expect(captions).toContain("The votes of S4 and S5 changed nothing, because S3 was already the leader.");
});

test.each([
  [{ servers: 3, leader: 3 }, "cut-1-2@0,fail-3@1", "2 voters are LOOKING, but none can collect more than 1 vote."],
  [{ servers: 5, leader: 5 }, "split-1@0-0ms,heal@1,fail-5@2", "4 voters are LOOKING. A quorum is 3 votes."],
])("in %j with the changes %j, a caption counts only the votes that can arrive", (scenario, changes, expected) => {
  expect(scenesOf(scenario, changes).map(({ caption }) => caption)).toContainEqual(expect.stringContaining(expected));
});
