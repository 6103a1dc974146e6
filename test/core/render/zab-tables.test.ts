/** Tests the tables of discovery, synchronization and broadcast with hand-written traces. */

import { describe, expect, test } from "vitest";
import { tableMessagesOf } from "../../../src/core/messages/translations.ts";
import { blocksToMarkdown } from "../../../src/core/render/markdown.ts";
import { symbolsFor } from "../../../src/core/render/style.ts";
import { widthOf } from "../../../src/core/render/text-width.ts";
import type { RoundLog } from "../../../src/core/rounds/round-log.ts";
import { RoundLogBuilder } from "../../../src/core/rounds/round-log-builder.ts";
import type { Header, ServerState, TraceEvent } from "../../../src/core/trace/format/events.ts";
import { roundLogToCsv } from "../../../src/core/views/message-tables/csv.ts";
import { renderMessageTables } from "../../../src/core/views/message-tables/render.ts";
import { sample, sampleEach } from "../../support/tiers.ts";
import {
  accepts,
  commit,
  decide,
  header,
  initial,
  logged,
  phase,
  propose,
  refuse,
  result,
  serves,
  state,
  step,
} from "../trace/zab-events.ts";
import { builtinRoundLogs, textOf } from "./round-fixtures.ts";

function roundLogFromEvents(head: Header, states: Record<number, ServerState>, ...events: TraceEvent[]): RoundLog {
  const builder = new RoundLogBuilder(head, true);
  for (const event of events) builder.add(event);
  return builder.finish(result(events.at(-1)?.t ?? 0, 2, states));
}

const phases = { phases: true };

/** Returns the lines of `text` from the first that contains `first` to the next that contains `last`. */
function linesBetween(text: string, first: string, last: string): string[] {
  const lines = text.split("\n");
  const from = lines.findIndex((line) => line.includes(first));
  const to = lines.findIndex((line, at) => at >= from && line.includes(last));
  return lines.slice(from, to + 1);
}

/**
 * Five servers with zxids 8, 8, 8, 7, 6. Leader S3 crashes, S2 leads S1, S4 and S5 in epoch 2, and S3 returns with a
 * transaction that no other server has.
 */
const head = header(["1:8", "1:8", "1:8", "1:7", "1:6"], { leader: 3 });
const elected = [
  step(1, 1, { fail: [3] }),
  state(1, 3, "LEADING", "DOWN", "crash"),
  ...[1, 2, 4, 5].flatMap((sid) => [
    state(1, sid, "FOLLOWING", "LOOKING", "leader-lost"),
    initial(1, sid, ["1:8", "1:8", "", "1:7", "1:6"][sid - 1] ?? "", 1),
  ]),
  ...[1, 2, 4, 5].flatMap((sid) => [
    decide(203, sid, 2, "1:8", [1, 2, 4]),
    state(203, sid, "LOOKING", sid === 2 ? "LEADING" : "FOLLOWING", "elected"),
    phase(203, sid, "discovery", 2, undefined, { zxid: ["1:8", "1:8", "", "1:7", "1:6"][sid - 1] ?? "" }),
  ]),
  accepts(204, 2, 2, 2, 1, { 1: 1, 2: 1, 4: 1 }),
  ...[1, 4, 5].map((sid) => accepts(205, sid, 2, 2, 1)),
  serves(206, 2, 2, 2, 1),
  phase(206, 2, "synchronization", 2, 2),
  phase(207, 1, "synchronization", 2, 2, { zxid: "1:8", mode: "DIFF", why: "same", from: "1:8" }),
  serves(207, 1, 2, 2, 1),
  phase(207, 4, "synchronization", 2, 2, {
    ...{ zxid: "1:8", mode: "DIFF", why: "behind", from: "1:7", received: ["1:8"] },
  }),
  serves(207, 4, 2, 2, 1),
  phase(207, 5, "synchronization", 2, 2, {
    ...{ zxid: "1:8", mode: "DIFF", why: "behind", from: "1:6", received: ["1:7-1:8"] },
  }),
  phase(208, 2, "broadcast", 2, 2, { zxid: "2:0" }),
  phase(209, 1, "broadcast", 2, 2, { zxid: "1:8" }),
  phase(209, 4, "broadcast", 2, 2, { zxid: "1:8" }),
];
const written = [step(0, 0, { write: { n: 2, reach: [] } }), propose(0, 3, 2, "1:10", [])];
const returned = [
  step(210, 2, { restart: [3] }),
  state(210, 3, "DOWN", "LOOKING", "restart"),
  initial(210, 3, "1:10", 1),
  phase(214, 3, "discovery", 2, undefined, { zxid: "1:10" }),
  accepts(216, 3, 2, 2, 1),
  phase(218, 3, "synchronization", 2, 2, {
    ...{ zxid: "1:8", mode: "TRUNC", why: "ahead", from: "1:10", discarded: ["1:9-1:10"] },
  }),
  serves(218, 3, 2, 2, 1),
  phase(219, 3, "broadcast", 2, 2, { zxid: "1:8" }),
];
const states = { 1: "FOLLOWING", 2: "LEADING", 3: "FOLLOWING", 4: "FOLLOWING", 5: "FOLLOWING" } as const;
const deposed = () => roundLogFromEvents(head, states, ...written, ...elected, ...returned);

describe("discovery", () => {
  test("shows the reported epochs, the resulting epoch and the servers that joined later", () => {
    expect(linesBetween(textOf(deposed(), { selection: phases }), "Discovery", "└")).toEqual([
      "Discovery  new epoch 2, because S1,S2,S4 had accepted epochs up to 1",
      "┌──────────┬───────────┬───────────────┬──────────────┬─────────┐",
      "│ server   │ last zxid │ acceptedEpoch │ currentEpoch │ counted │",
      "├──────────┼───────────┼───────────────┼──────────────┼─────────┤",
      "│ S1       │ 1:8       │ 1 → 2         │ 1            │ ✔       │",
      "│ S2 leads │ 1:8       │ 1 → 2         │ 1            │ ✔       │",
      "│ S4       │ 1:7       │ 1 → 2         │ 1            │ ✔       │",
      "│ S5       │ 1:6       │ 1 → 2         │ 1            │ later   │",
      "└──────────┴───────────┴───────────────┴──────────────┴─────────┘",
    ]);
  });

  /** Builds a run in which leader S2 finds that S1 is ahead of it, with the given epoch and zxid. */
  const refused = (epoch: number, zxid: string) =>
    roundLogFromEvents(
      header([zxid, "1:8", "1:8"]),
      { 1: "LOOKING", 2: "LEADING", 3: "FOLLOWING" },
      step(0, 0, { start: [1, 2, 3] }),
      ...[1, 2, 3].flatMap((sid) => [state(0, sid, "DOWN", "LOOKING", "start"), initial(0, sid, "1:8", 1)]),
      ...[1, 2, 3].flatMap((sid) => [
        decide(202, sid, 2, "1:8", [2, 3]),
        state(202, sid, "LOOKING", sid === 2 ? "LEADING" : "FOLLOWING", "elected"),
        phase(202, sid, "discovery", 2, undefined, { zxid: "1:8" }),
      ]),
      accepts(203, 2, 2, 3, 1, { 1: 2, 2: 1 }),
      refuse(205, 2, 1, epoch, zxid),
      state(205, 1, "FOLLOWING", "LOOKING", "leader-behind"),
      serves(206, 2, 2, 3, 1),
      phase(206, 2, "synchronization", 2, 3),
      phase(207, 3, "synchronization", 2, 3, { zxid: "1:8", mode: "DIFF", why: "same", from: "1:8" }),
      serves(207, 3, 2, 3, 1),
      phase(208, 2, "broadcast", 2, 3, { zxid: "3:0" }),
    );

  test("shows why a follower is refused: it has a higher epoch, or the same epoch and a higher zxid", () => {
    const text = (story: RoundLog) => textOf(story, { selection: phases });
    expect(text(refused(2, "1:8"))).toContain(
      "│ S1       │ 1:8       │ 1             │ 2            │ refused, epoch 2 > 1 │",
    );
    expect(text(refused(1, "1:9"))).toMatch(/│ S1 [^\n]*│ refused, +│\n[│ ]+ zxid 1:9 > 1:8 │/);
  });

  test("is shown with all its consequences, even if a refused server starts an election meanwhile", () => {
    const story = refused(2, "1:8");
    expect(story.sections.map(({ start }) => start)).toEqual([0, 205]);
    const [first, second] = story.sections;
    expect(first?.phases.map(({ phase }) => phase)).toEqual([
      "discovery",
      "discovery",
      "discovery",
      "synchronization",
      "synchronization",
      "broadcast",
    ]);
    expect(first?.refusals).toHaveLength(1);
    expect(second?.phases).toEqual([]);
    const text = textOf(story, { selection: phases });
    expect(
      text.search(/That\s+is\s+a\s+quorum\s+\(2\s+of\s+3\)\.\s+S2\s+serves\s+clients\s+in\s+epoch\s+3\./),
    ).toBeGreaterThan(0);
    const acknowledged = text.search(/acknowledge\s+the\s+leader's\s+NEWLEADER/);
    expect(acknowledged).toBeGreaterThan(0);
    expect(acknowledged).toBeLessThan(text.indexOf("After 205 ms"));
  });

  test("is shown even if it fails", () => {
    const story = roundLogFromEvents(head, { ...states, 3: "DOWN" }, ...elected.slice(0, -14));
    expect(story.sections[0]?.phases.map(({ phase }) => phase)).toEqual(new Array(4).fill("discovery"));
    expect(textOf(story, { selection: phases })).toContain("Discovery  leader S2: no quorum accepts a new epoch\n");
  });
});

describe("synchronization", () => {
  test("shows how and why each follower is synchronized, and which have acknowledged and are serving", () => {
    expect(linesBetween(textOf(deposed(), { selection: phases }), "Synchronization", "copy that remains")).toEqual([
      "Synchronization  leader S2 has all transactions up to zxid 1:8",
      "┌──────────┬─────┬────────────────────────────┬─────────┬─────┬─────┐",
      "│ server   │ had │ mode, why                  │ gets    │ has │ ACK │",
      "├──────────┼─────┼────────────────────────────┼─────────┼─────┼─────┤",
      "│ S1       │ 1:8 │ DIFF, lacks nothing        │         │ 1:8 │ ✔   │",
      "│ S2 leads │ 1:8 │                            │         │ 1:8 │ ✔   │",
      "│ S4       │ 1:7 │ DIFF, lacks 1 transaction  │ 1:8     │ 1:8 │ ✔   │",
      "│ S5       │ 1:6 │ DIFF, lacks 2 transactions │ 1:7–1:8 │ 1:8 │     │",
      "└──────────┴─────┴────────────────────────────┴─────────┴─────┴─────┘",
      "",
      "S1, S2 and S4 save epoch 2 in the currentEpoch file and acknowledge the leader's",
      "NEWLEADER message. That is a quorum (3 of 5). They serve clients in epoch 2.",
      "The transactions with zxids 1:9–1:10 are lost: leader S2 serves clients without",
      "them. The leader ignores the copy that remains on S3.",
    ]);
  });

  test("of a returning server is shown separately, with the transactions that it drops", () => {
    const text = textOf(deposed(), { selection: phases });
    expect(text).toMatch(/It serves clients in epoch 2\./);
    expect(linesBetween(text, "is already serving in epoch 2", "It serves")).toEqual([
      "Discovery  leader S2 is already serving in epoch 2",
      "┌────────┬───────────┬───────────────┬──────────────┐",
      "│ server │ last zxid │ acceptedEpoch │ currentEpoch │",
      "├────────┼───────────┼───────────────┼──────────────┤",
      "│ S3     │ 1:10      │ 1 → 2         │ 1            │",
      "└────────┴───────────┴───────────────┴──────────────┘",
      "",
      "Synchronization  leader S2, epoch 2",
      "┌────────┬──────┬───────────────────────────┬──────────┬─────┬─────┐",
      "│ server │ had  │ mode, why                 │ drops    │ has │ ACK │",
      "├────────┼──────┼───────────────────────────┼──────────┼─────┼─────┤",
      "│ S3     │ 1:10 │ TRUNC, has 2 extra writes │ 1:9–1:10 │ 1:8 │ ✔   │",
      "└────────┴──────┴───────────────────────────┴──────────┴─────┴─────┘",
      "",
      "S3 saves epoch 2 in the currentEpoch file and acknowledges the leader's",
      "NEWLEADER message. It serves clients in epoch 2.",
    ]);
  });

  const synced = (detail: object) => [
    step(0, 0, { start: [1] }),
    state(0, 1, "DOWN", "LOOKING", "start"),
    phase(5, 1, "synchronization", 2, 2, detail),
  ];

  test.each([
    [
      { mode: "DIFF", why: "new-epoch", from: "1:0", received: ["1:1"] },
      "DIFF, lacks 1 transaction; its zxid 1:0 marks the start of an epoch",
    ],
    [
      { mode: "TRUNC", why: "diverged", discarded: ["1:9"], received: ["2:1"] },
      "TRUNC, has 1 extra write, lacks newer ones",
    ],
    [
      { mode: "SNAP", why: "too-far", zxid: "2:0", received: ["1:1"] },
      "SNAP, too far behind to get transactions one by one",
    ],
    [
      { mode: "SNAP", why: "too-far", zxid: "1:0", from: "0:0" },
      "SNAP, the leader (zxid 1:0) has no recent transactions to send",
    ],
    [{ mode: "SNAP", why: "too-far" }, "SNAP, too far behind to get transactions one by one"],
    [{ mode: "SNAP", why: "unknown" }, "SNAP, history unknown"],
    [{ mode: "SNAP", why: "\u001b[31mred\n" }, "SNAP, red "],
  ])("gives the reason for the mode: %j", (detail, why) => {
    const text = textOf(roundLogFromEvents(head, states, ...synced(detail)), { width: 140, selection: phases });
    expect(text).toContain(why);
  });

  test("fits 80 columns with the longest zxids, in every language", () => {
    const long = "3:4000000001-3:4000000009";
    const detail = { zxid: "4:4000000009", mode: "SNAP", why: "other-epoch", from: "3:4000000009" };
    const story = roundLogFromEvents(
      head,
      states,
      ...synced({ ...detail, discarded: [long], received: [long, "4:1", "4:3", "4:5"] }),
    );
    for (const language of ["en", "zh-CN", "zh-TW"] as const) {
      const lines = textOf(story, { language, selection: phases }).split("\n");
      expect(Math.max(...lines.map(widthOf)), language).toBeLessThanOrEqual(80);
    }
  });
});

describe("broadcast", () => {
  const committed = [
    step(220, 3, { write: 3 }),
    propose(220, 2, 3, "2:3"),
    ...[1, 4].map((sid) => logged(221, sid, 2, 3, "2:3")),
    commit(222, 2, 3, "2:3", [1, 2, 4]),
    logged(223, 5, 2, 3, "2:3"),
  ];

  test("shows which servers logged each write, and whether that commits it", () => {
    const text = textOf(roundLogFromEvents(head, states, ...written, ...elected, ...committed), { selection: phases });
    expect(linesBetween(text, "Broadcast", "└")).toEqual([
      "Broadcast  leader S3, epoch 1; a write commits when a quorum acknowledges it",
      "┌──────────┬─────────────┬─────────────────────────┐",
      "│ zxids    │ proposed by │ logged by               │",
      "├──────────┼─────────────┼─────────────────────────┤",
      "│ 1:9–1:10 │ S3          │ S3 → 1 of 5 only logged │",
      "└──────────┴─────────────┴─────────────────────────┘",
    ]);
    expect(linesBetween(text, "2:1–2:3", "2:1–2:3")).toEqual([
      "│ 2:1–2:3 │ S2          │ S1,S2,S4,S5 → 4 of 5 ✔ committed │",
    ]);
    expect(text).toContain("Leader S2 commits 3 transactions on S1, S2, S4 and S5. The last one has\nzxid 2:3.\n");
    expect(text).toContain("Of 5 transactions proposed, 3 are committed and 2 are lost (zxids 1:9–1:10).\n");
  });

  test("reports uncommitted and dropped writes in the default tables too", () => {
    const text = textOf(deposed());
    expect(text).toContain(
      [
        "Step 1 of 3: clients send 2 writes, but only the leader has them before the next",
        "step",
        "2 transactions are logged only on S3 (1 of 5). A quorum is 3, so nothing is",
        "committed.",
        "",
      ].join("\n"),
    );
    expect(text).toContain("S3 drops the transactions with zxids 1:9–1:10 (TRUNC).\n");
    expect(text).not.toContain("Discovery");
  });

  test("reports a leader whose history includes a write that its predecessor only logged", () => {
    const carried = [
      step(0, 0, { write: { n: 1, reach: [2] } }),
      propose(0, 3, 1, "1:9", [2]),
      logged(1, 2, 3, 1, "1:9"),
      ...elected.map((event) => (event.type === "vote" && event.sid === 2 ? initial(1, 2, "1:9", 1) : event)),
    ];
    const text = textOf(roundLogFromEvents(head, states, ...carried), { selection: phases });
    expect(text).toContain(
      "Leader S2 now commits the transaction with zxid 1:9, because a new leader\ncommits everything in its log.",
    );
    expect(text).toContain("Step 1 of 2: clients send 1 write, but only S2");
  });
});

test("--server filters the rows but keeps the sentences", () => {
  const text = textOf(deposed(), { selection: { phases: true, servers: [4], rounds: { from: 9, to: 9 } } });
  expect(text.match(/^│ S?\d.*$/gm)).toEqual([
    "│ 1:9–1:10 │ S3          │ S3 → 1 of 5 only logged │",
    "│ S4     │ 1:7       │ 1 → 2         │ 1            │ ✔       │",
    "│ S4     │ 1:7 │ DIFF, lacks 1 transaction │ 1:8  │ 1:8 │ ✔   │",
  ]);
  expect(text).toContain("S1, S2 and S4 save epoch 2 in the currentEpoch file");
});

describe.each(sample([["deposed", deposed()] as const, ...builtinRoundLogs()]))("with --phases, %s", (_, story) => {
  sampleEach([80, 140])("fits %i columns, in every language", (width) => {
    for (const language of ["en", "zh-CN", "zh-TW"] as const) {
      const lines = textOf(story, { width, language, selection: phases }).split("\n");
      expect(Math.max(...lines.map(widthOf)), language).toBeLessThanOrEqual(width);
    }
  });

  test("is ASCII when asked", () => {
    expect(textOf(story, { ascii: true, selection: phases })).toMatch(/^[\x20-\x7e\n]*$/);
  });
});

test("a trace from logs shows the server, time and method, and omits columns without data", () => {
  const log: Header = { ...head, source: "log" };
  const story = roundLogFromEvents(
    log,
    states,
    state(0, 1, "DOWN", "LOOKING", "start"),
    phase(10, 1, "discovery", 2),
    phase(12, 2, "discovery", 2),
    phase(20, 2, "synchronization", 2),
    phase(25, 1, "synchronization", 2, undefined, { mode: "DIFF", zxid: "1:8" }),
    phase(40, 2, "broadcast", 2, 2),
    phase(41, 1, "broadcast", 2, 2, { zxid: "1:8" }),
  );
  const text = textOf(story, { selection: phases });
  expect(text.slice(text.indexOf("Discovery"))).toBe(
    `${[
      "Discovery  leader S2, epoch 2",
      "┌──────────┬───────┐",
      "│ server   │ after │",
      "├──────────┼───────┤",
      "│ S1       │ 10 ms │",
      "│ S2 leads │ 12 ms │",
      "└──────────┴───────┘",
      "",
      "Synchronization  leader S2, epoch 2",
      "┌──────────┬───────┬───────────┬─────┐",
      "│ server   │ after │ mode, why │ has │",
      "├──────────┼───────┼───────────┼─────┤",
      "│ S1       │ 25 ms │ DIFF      │ 1:8 │",
      "│ S2 leads │ 20 ms │           │     │",
      "└──────────┴───────┴───────────┴─────┘",
      "",
      "Broadcast  leader S2, epoch 2",
      "┌──────────┬───────┬───────────┐",
      "│ server   │ after │ last zxid │",
      "├──────────┼───────┼───────────┤",
      "│ S1       │ 41 ms │ 1:8       │",
      "│ S2 leads │ 40 ms │           │",
      "└──────────┴───────┴───────────┘",
    ].join("\n")}\n`,
  );
});

test("servers with identical results share a row in a large ensemble", () => {
  const many = header(new Array(50).fill("1:8"));
  const sids = Array.from({ length: 50 }, (_, at) => at + 1);
  const heard = Object.fromEntries(sids.slice(24).map((sid) => [sid, 1]));
  const story = roundLogFromEvents(
    many,
    {},
    step(0, 0, { start: sids }),
    ...sids.map((sid) => phase(1, sid, "discovery", 50, undefined, { zxid: "1:8" })),
    accepts(2, 50, 50, 2, 1, heard),
    ...sids.slice(0, -1).map((sid) => accepts(3, sid, 50, 2, 1)),
  );
  expect(linesBetween(textOf(story, { selection: phases }), "│ S1-S24", "└")).toEqual([
    "│ S1-S24    │ 1:8       │ 1 → 2         │ 1            │ later   │",
    "│ S25-S49   │ 1:8       │ 1 → 2         │ 1            │ ✔       │",
    "│ S50 leads │ 1:8       │ 1 → 2         │ 1            │ ✔       │",
    "└───────────┴───────────┴───────────────┴──────────────┴─────────┘",
  ]);
});

test("Markdown has the same tables", () => {
  const text = blocksToMarkdown(renderMessageTables(deposed(), phases, tableMessagesOf("en"), symbolsFor(false)));
  expect(text).toContain(
    [
      "**Synchronization** leader S2, epoch 2",
      "",
      "| server | had | mode, why | drops | has | ACK |",
      "| --- | --- | --- | --- | --- | --- |",
      "| S3 | 1:10 | TRUNC, has 2 extra writes | 1:9–1:10 | 1:8 | **✔** |",
    ].join("\n"),
  );
});

test("CSV has one line per event, and extra columns only for the Zab phases", () => {
  const csv = roundLogToCsv(deposed(), phases).split("\r\n");
  expect(csv[0]).toBe(
    "section,t,electionEpoch,round,server,event,from,leader,zxid,peerEpoch,state,outcome,by,supporters,quorum,epoch,was,mode,why,had,drops,gets,count",
  );
  expect(csv).toContain("1,0,,,3,propose,,3,0x10000000a,,,,,,,,,,,,,,2");
  expect(csv).toContain("2,204,,,2,acceptedEpoch,,2,,,,,,1 2 4,,2,1,,,,,,");
  expect(csv).toContain(
    "3,218,,,3,synchronization,,2,0x100000008,,,,,,,2,,TRUNC,ahead,0x10000000a,0x100000009-0x10000000a,,",
  );
  const plain = roundLogToCsv(deposed(), {});
  expect(plain.split("\r\n")[0]).not.toContain("mode");
  expect(plain).not.toContain("propose");
});
