import { expect, test } from "vitest";
import { protocols } from "../../../src/wiring/protocols/registry.ts";
import { run } from "../fake-io.ts";

type Event = { type: string; t: number; sid?: number; from?: string; to?: string; reason?: string; leader?: number };

async function eventsOf(description: object, ...options: string[]): Promise<Event[]> {
  const files = { "c.json": JSON.stringify(description) };
  const { code, out } = await run(["simulate", "c.json", "--json", ...options], { files });
  expect(code).toBe(0);
  return out
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

const dropHeaderAndSteps = (events: readonly Event[]) => events.slice(1).filter(({ type }) => type !== "step");

test.each(["zookeeper", ...Object.keys(protocols)])(
  "%s: cutting every link of the leader is the same as partitioning it",
  async (protocol) => {
    const cluster = (step: object) => ({ servers: 5, leader: 5, steps: [step, { heal: true }] });
    const cut = await eventsOf(cluster({ cut: [{ from: 5 }, { to: 5 }] }), "--protocol", protocol);
    const parted = await eventsOf(cluster({ partition: [[1, 2, 3, 4], [5]] }), "--protocol", protocol);
    expect(dropHeaderAndSteps(cut)).toEqual(dropHeaderAndSteps(parted));
    expect(dropHeaderAndSteps(cut).some(({ type, to }) => type === "state" && to === "LEADING")).toBe(true);
  },
);

test("a vote that is delayed by slow links loses, and the explanation says so", async () => {
  const description = { servers: 5, network: { slow: [{ from: 5, latency: 400 }] }, expect: { leader: 4 } };
  const files = { "c.json": JSON.stringify(description) };
  expect((await run(["simulate", "c.json"], { files })).out).toContain("Messages from S5 take 400 ms.");
  expect((await run(["explain", "c.json"], { files })).out.replace(/\s+/g, " ")).toContain(
    "S5 had a better vote, but the vote took 400 ms and arrived after the election",
  );
});

test("a follower whose messages do not reach the leader is dropped after syncLimit ticks", async () => {
  const steps = [{ cut: [{ from: 1, to: 3 }] }, { heal: true }];
  const events = await eventsOf({ servers: 3, leader: 3, steps });
  const changes = events.filter(({ type, sid }) => type === "state" && sid === 1);
  // S1 still receives from its leader, so it keeps following until the leader closes the connection.
  expect(changes.map(({ t, to, reason }) => [t, to, reason])).toEqual([
    [10_000, "LOOKING", "leader-lost"],
    [expect.any(Number), "FOLLOWING", "joined"],
  ]);
});

test("a follower that receives nothing from its leader times out by itself", async () => {
  const events = await eventsOf({ servers: 3, leader: 3, steps: [{ cut: [{ from: 3, to: 1 }] }] });
  const [first] = events.filter(({ type, sid }) => type === "state" && sid === 1);
  expect(first).toMatchObject({ t: 10_000, to: "LOOKING", reason: "leader-silent" });
});

test("a scenario step does not wait for a server that has decided to answer votes that cannot reach it", async () => {
  const network = { slow: [{ between: [1, 2], loss: 0.1 }], cut: [{ from: 3, to: 4 }] };
  const events = await eventsOf({ servers: 5, steps: [{ start: [1, 2, 3, 4] }], network });
  expect(events.at(-1)).toMatchObject({ type: "result", leader: 4 });
});

// As in ZooKeeper's FLELostMessageTest: S1 never receives S0's vote, only that S0 is FOLLOWING it, and must lead.
test("a vote that is queued for a cut link is replaced by the sender's newest vote", async () => {
  const servers = [0, 1, 2].map((sid) => ({ sid }));
  const steps = [{ cut: [{ from: 0, to: 1 }] }, { start: [0, 1], for: 700 }, { heal: true }];
  const events = await eventsOf({ servers, until: "elected", steps, expect: { leader: 1 } });
  const heard = events.filter(({ type, sid, from }) => type === "receive" && sid === 1 && String(from) === "0");
  expect(heard).toMatchObject([{ state: "FOLLOWING", vote: { leader: 1 }, outcome: "joined" }]);
});

test("--what-if and traces keep the slow links of a scenario", async () => {
  const { out } = await run(["explain", "late-vote", "--what-if", "5.zxid=10", "--json"]);
  expect(JSON.parse(out).whatIf.after.leader).toBe(4);
  const trace = (await run(["simulate", "late-vote", "--json"])).out;
  expect((await run(["table"], { stdin: trace })).out).toContain("Messages from S5 take 400 ms.");
});

test("a scenario step settles even if a node keeps electing itself and no other node joins it", async () => {
  const cut = [{ from: 5, to: 4 }, { from: 2 }, { from: 1 }];
  const steps = [{ start: [1, 2, 3, 4, 5] }, { cut }];
  const events = await eventsOf({ servers: 5, steps, protocol: "elasticsearch" });
  expect(events.at(-1)).toMatchObject({ type: "result", leader: null });
});
