/** Tests which servers have which transactions, and whether those are committed or lost. */
import { describe, expect, test } from "vitest";
import type { Header, TraceEvent } from "../../../src/core/trace/format/events.ts";
import { type Batch, batchOutcomeOf } from "../../../src/core/writes/batches.ts";
import { HistoryTracker } from "../../../src/core/writes/history-tracker.ts";
import { slowTest } from "../../support/tiers.ts";
import {
  accepts,
  commit,
  header,
  initial,
  logged,
  phase,
  propose,
  serves,
  state,
  z,
  zxidText,
} from "../trace/zab-events.ts";

function track(head: Header, ...events: TraceEvent[]): HistoryTracker {
  const history = new HistoryTracker(head);
  for (const event of events) history.add(event);
  return history;
}

/** Formats a batch as `1:9-1:10 on 1,3: open`. */
function brief(batch: Batch): string {
  const [first, last] = batch.range;
  const zxids = first === last ? zxidText(first) : `${zxidText(first)}-${zxidText(last)}`;
  return `${zxids} on ${batch.servers.join() || "nobody"}: ${batchOutcomeOf(batch)}`;
}

const batches = (history: HistoryTracker) => history.batches().map(brief);

const five = () => header(["1:8", "1:8", "1:8", "1:8", "1:8"], { leader: 3 });

/** Leader 3 writes 1:9 and 1:10, and crashes before any other server has them. S5 leads in epoch 2. */
const lost = [
  propose(0, 3, 2, "1:10", []),
  state(1, 3, "LEADING", "DOWN", "crash"),
  ...[1, 2, 4, 5].flatMap((sid) => [state(1, sid, "FOLLOWING", "LOOKING", "leader-lost"), initial(1, sid, "1:8", 1)]),
  phase(203, 5, "synchronization", 5, 2),
  phase(204, 5, "broadcast", 5, 2, { zxid: "1:8" }),
];

describe("a proposal", () => {
  test("is committed when a quorum has logged it, and lists the servers that have it", () => {
    const history = track(
      five(),
      propose(0, 3, 2, "1:10"),
      logged(1, 1, 3, 2, "1:10"),
      logged(1, 2, 3, 2, "1:10"),
      commit(2, 3, 2, "1:10", [1, 2, 3]),
      logged(3, 4, 3, 2, "1:10"),
    );
    expect(batches(history)).toEqual(["1:9-1:10 on 1,2,3,4: committed"]);
    expect(history.batches()[0]?.committed).toMatchObject({ type: "commit", servers: [1, 2, 3] });
  });

  test("is open until a leader begins to serve without it", () => {
    expect(batches(track(five(), ...lost.slice(0, -1)))).toEqual(["1:9-1:10 on 3: open"]);
  });

  test("is lost when a later leader serves without it, even if a crashed server has it", () => {
    const history = track(five(), ...lost);
    expect(batches(history)).toEqual(["1:9-1:10 on 3: lost"]);
    expect(history.batches()[0]?.lost).toMatchObject({ sid: 5, phase: "broadcast" });
  });

  test("is committed by a later leader that has it", () => {
    const history = track(
      five(),
      propose(0, 3, 2, "1:10", [1]),
      logged(1, 1, 3, 2, "1:10"),
      state(2, 3, "LEADING", "DOWN", "crash"),
      phase(204, 2, "synchronization", 1, 2, { zxid: "1:10", mode: "DIFF", from: "1:8", received: ["1:9-1:10"] }),
      serves(205, 2, 1, 2, 1),
      phase(206, 1, "broadcast", 1, 2, { zxid: "1:10" }),
    );
    expect(batches(history)).toEqual(["1:9-1:10 on 1,2,3: committed"]);
    expect(history.batches()[0]?.committed).toMatchObject({ type: "phase", sid: 1 });
  });

  test("from a deposed leader is lost immediately", () => {
    const history = track(five(), phase(0, 5, "broadcast", 5, 2, { zxid: "1:8" }), propose(1, 3, 1, "1:9"));
    expect(batches(history)).toEqual(["1:9 on 3: lost"]);
  });

  test("of any size is one batch until an event affects only part of it", () => {
    const history = track(five(), propose(0, 3, 10_000, "1:10008"), logged(1, 1, 3, 4000, "1:4008"));
    expect(batches(history)).toEqual(["1:9-1:4008 on 1,3: open", "1:4009-1:10008 on 3: open"]);
  });

  test("is inferred from its commit if the trace has no proposal events", () => {
    expect(batches(track(five(), commit(0, 3, 2, "1:10", [1, 3, 5])))).toEqual(["1:9-1:10 on 1,3,5: committed"]);
  });
});

describe("synchronization", () => {
  const truncated = phase(300, 3, "synchronization", 5, 2, {
    ...{ zxid: "1:8", mode: "TRUNC", why: "ahead", from: "1:10", discarded: ["1:9-1:10"] },
  });

  test("TRUNC immediately drops the transactions that the leader never had", () => {
    expect(batches(track(five(), ...lost, truncated))).toEqual(["1:9-1:10 on nobody: lost"]);
  });

  test("a partial TRUNC splits the batch", () => {
    const part = phase(300, 3, "synchronization", 5, 2, { zxid: "1:9", mode: "TRUNC", discarded: ["1:10"] });
    expect(batches(track(five(), ...lost, part))).toEqual(["1:9 on 3: lost", "1:10 on nobody: lost"]);
  });

  test("DIFF reaches the disk with currentEpoch, unless a new election starts first", () => {
    const diff = phase(3, 2, "synchronization", 3, 1, { zxid: "1:10", mode: "DIFF", received: ["1:9-1:10"] });
    const before = [propose(0, 3, 2, "1:10"), diff];
    expect(batches(track(five(), ...before))).toEqual(["1:9-1:10 on 3: open"]);
    expect(batches(track(five(), ...before, serves(4, 2, 3, 1, 1)))).toEqual(["1:9-1:10 on 2,3: open"]);
    const again = [...before, state(4, 2, "FOLLOWING", "LOOKING", "leader-lost"), serves(5, 2, 3, 1, 1)];
    expect(batches(track(five(), ...again))).toEqual(["1:9-1:10 on 3: open"]);
  });

  test("SNAP leaves a learner with exactly the leader's transactions", () => {
    const history = track(
      five(),
      ...lost,
      propose(210, 5, 2, "2:2"),
      phase(300, 3, "synchronization", 5, 2, {
        ...{ zxid: "2:2", mode: "SNAP", why: "other-epoch", from: "1:10", discarded: ["1:9-1:10"] },
      }),
      serves(301, 3, 5, 2, 1),
    );
    expect(batches(history)).toEqual(["1:9-1:10 on nobody: lost", "2:1-2:2 on 3,5: open"]);
    expect(history.standings.get(3)).toEqual({ lastZxid: z("2:2"), acceptedEpoch: 1, currentEpoch: 2 });
  });
});

describe("before the first event", () => {
  test("with an initial leader, transactions on a quorum are committed and others are open", () => {
    expect(batches(track(header(["1:8", "1:8", "1:8", "1:7", "1:7"], { leader: 3 })))).toEqual([]);
    expect(batches(track(header(["1:10", "1:8", "1:8", "1:7", "1:7"], { leader: 3 })))).toEqual([
      "1:9-1:10 on 1: open",
    ]);
  });

  test("the scenario can specify the committed zxid and each server's log", () => {
    const deposed = { zxid: "1:10", log: ["1:7", "1:8", "1:9", "1:10"] };
    const head = header(["1:8", { zxid: "1:8", log: ["1:8"] }, deposed], { committed: "1:8" });
    expect(batches(track(head))).toEqual(["1:9-1:10 on 3: open"]);
  });

  test("a batch from a later epoch starts at that epoch's first transaction", () => {
    expect(batches(track(header(["2:2", "1:8", "1:6"])))).toEqual(["1:7-1:8 on 1,2: open", "2:1-2:2 on 1: open"]);
    expect(batches(track(header(["2:0", "1:8", "1:8"])))).toEqual([]);
  });
});

test("epochs follow the epoch events, and the last zxid follows the initial vote", () => {
  const history = track(
    header(["1:8", { zxid: "1:8", acceptedEpoch: 3 }]),
    accepts(0, 1, 2, 4, 1, { 1: 1, 2: 3 }),
    serves(1, 1, 2, 4, 1),
    initial(2, 2, "1:6", 1),
  );
  expect(Object.fromEntries(history.standings)).toEqual({
    1: { lastZxid: z("1:8"), acceptedEpoch: 4, currentEpoch: 4 },
    2: { lastZxid: z("1:6"), acceptedEpoch: 3, currentEpoch: 1 },
  });
});

test("takeChanged returns only the batches that changed since the last call", () => {
  const history = track(five(), propose(0, 3, 1, "1:9"), propose(1, 3, 1, "1:10"));
  expect(history.takeChanged().map(brief)).toEqual(["1:9 on 3: open", "1:10 on 3: open"]);
  expect(history.takeChanged()).toEqual([]);
  history.add(logged(2, 1, 3, 1, "1:9"));
  expect(history.takeChanged().map(brief)).toEqual(["1:9 on 1,3: open"]);
});

slowTest("10,000 separate writes give 10,000 batches", () => {
  const history = track(five());
  for (let at = 1; at <= 10_000; at++) {
    const zxid = `1:${8 + at}`;
    for (const event of [propose(at, 3, 1, zxid), logged(at, 1, 3, 1, zxid), logged(at, 2, 3, 1, zxid)]) {
      history.add(event);
    }
    history.add(commit(at, 3, 1, zxid, [1, 2, 3]));
    history.takeChanged();
  }
  expect(new Set(history.batches().map(({ servers }) => servers.join()))).toEqual(new Set(["1,2,3"]));
  expect(history.batches()).toHaveLength(10_000);
});

test("malformed ranges and counts that exceed their epoch are tolerated", () => {
  const odd = phase(0, 1, "synchronization", 3, 2, { mode: "TRUNC", zxid: "1:8" });
  const detail = { ...odd.detail, discarded: [[], [z("1:9")], [z("1:10"), z("1:9")]] as never };
  const history = track(five(), { ...odd, detail }, propose(1, 3, 0, "1:9"), propose(2, 3, 50, "1:10"));
  expect(batches(history)).toEqual(["1:1-1:10 on 3: open"]);
});
