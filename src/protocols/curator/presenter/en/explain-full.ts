import { pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import type { FactMessages } from "../../../api/presenter.ts";
import { en as sessions } from "../../../znodes/presenter/en/explain-full.ts";
import type { CuratorFact } from "../../explain/facts.ts";

/** An event that concerns a queue znode or its server, as shown in the table. */
export type CuratorTraceEvent =
  | { readonly kind: "crash" | "woken" | "leads" | "suspended" | "closed" | "expired" | "deleted" | "created" }
  | { readonly kind: "watches"; readonly sid: number };

/** The messages of Curator's full explanation and tables, which every language must provide. */
export interface CuratorFullMessages {
  readonly facts: FactMessages<CuratorFact>;
  readonly decides: string;
  /** The lines above the board, which state the election rule. */
  readonly above: (inTurns: boolean) => readonly string[];
  readonly table: {
    readonly head: readonly string[];
    readonly happens: (happening: CuratorTraceEvent) => string;
    /** Formats an event with its time since the start of the step. */
    readonly after: (ms: number, what: string) => string;
    readonly watches: (fired: number, held: string) => string;
    readonly turnsHead: readonly string[];
    readonly turnEnds: (how: "ends" | "interrupted" | "crash") => string;
  };
}

const others = (n: number) => (n === 1 ? "1 other was" : `${n} others were`);

/** The English messages of Curator's full explanation and tables. */
export const en: CuratorFullMessages = {
  facts: {
    ...sessions,
    leads: ({ leader, znode, inTurns }) =>
      inTurns
        ? `S${leader} has the turn: its znode ${znode} is the lowest in line. After its turn it ${inTurns === "again" ? "queues again at the end" : "does not queue again"}.`
        : `S${leader} leads: its znode ${znode} is the lowest in line. Nothing is voted on, and neither sid nor zxid counts: who came first leads.`,
    nobody: ({ down, empty }) => {
      if (down) return "Nobody leads: every server is down.";
      return empty
        ? "Nobody leads: nobody stands in line any more."
        : "Nobody leads: whoever has the lowest znode is not there, or does not believe that it leads.";
    },
    line: ({ sids }) =>
      `In line at the start: ${serversInOrder(sids)}. ${pluralForm(sids, "It watches nobody.", "The first leads, every other watches only the one before it.")}`,
    woken({ gone, woken, asleep }) {
      if (woken.length === 0) return `The znode of S${gone} went, and no watch fired: nobody stood behind it.`;
      const rest = asleep === 0 ? "" : `; ${others(asleep)} not woken`;
      return `The znode of S${gone} went: ${woken.length === 1 ? "1 watch" : `${woken.length} watches`} fired, and woke ${servers(woken)}, next in line${rest}.`;
    },
    first: ({ sid, since, znode }) =>
      `S${sid} read the line, found its own ${znode} the lowest, and leads, ${since} ms into this step.`,
    behind: ({ sid, behind }) => `S${sid} read the line and set its watch on S${behind}, the one before it.`,
    stopped: ({ sid, since, silence }) =>
      `S${sid} stopped leading by itself, ${since} ms into this step: it had heard nothing of ZooKeeper for ${silence} ms, two thirds of the session timeout (SUSPENDED).`,
    "led-on": ({ sid, ms }) =>
      `S${sid} went on as the leader for ${ms} ms after its pause: its own threads run again before Curator's has told it that the connection is SUSPENDED. ${ms} ms is what the simulation takes; how long it really is depends on the machine (Curator's Tech Note 10).`,
    closed: ({ sid, led }) =>
      led
        ? `S${sid} closed its latch: its znode went at once, and with it its leadership. It stands no longer (OBSERVING).`
        : `S${sid} closed, and left the line: it stands no longer (OBSERVING).`,
    turns({ order, ms, holds, inTurns }) {
      const last =
        holds === null ? "" : ` The simulation lets the last turn, that of S${holds}, go on until something happens.`;
      return `In turns of ${ms} ms: ${serversInOrder(order)}. Each lets the next in and ${inTurns === "again" ? "queues again at the end" : "does not queue again"}.${last}`;
    },
    keeps: () =>
      "Since Curator 5.4 (CURATOR-644) a latch that reconnects in the same session keeps its znode and its place; before, it made a new one at the end of the line. This simulation does as 5.9 does.",
    policy: () =>
      "A latch stops leading when its connection is SUSPENDED, though its session may live on; with SessionConnectionStateErrorPolicy it leads until it is LOST, its session over. When ZooKeeper's own ensemble elects a new leader, every connection breaks for a moment, and every latch is suspended.",
    listener: () =>
      "A selector stops leading by itself only if its listener throws CancelLeadershipException, as one that extends LeaderSelectorListenerAdapter does; and then takeLeadership is merely interrupted. Who implements LeaderSelectorListener directly, or swallows the interrupt, goes on leading beside the next one.",
    timeout: ({ ms }) =>
      `The session timeout is ${ms} ms here. Curator asks for 60000 by default, and a ZooKeeper server grants 2 to 20 of its ticks: 4000 to 40000 with tickTime 2000. A shorter one finds a crash sooner, and takes more pauses for one.`,
    names: ({ znode }) =>
      `Real names are longer: _c_<uuid>-${znode}. The number at their end alone says who is first; sorted by name, as ls may show them, they stand in another order.`,
    container: () =>
      "Curator 5 needs ZooKeeper 3.5 or later. The parent of the znodes is a container znode there, which ZooKeeper deletes once it is empty.",
    rounds: ({ inTurns }) =>
      inTurns === "again"
        ? "With autoRequeue, which is on here and in Curator only when it is asked for, a LeaderSelector gives every turn a fresh znode at the end of the line. The simulation stops passing the turn on when each has had one in a step; a real one never does."
        : "Without autoRequeue each has one turn, and then stands no longer (OBSERVING). Here it is on unless a description says otherwise; in Curator it is off.",
  },
  above: (inTurns) => [
    `Each has a znode in ZooKeeper, in the order in which they came. The first in line leads${inTurns ? " for one turn, then queues again at the end" : ""}; every other watches only the one before it.`,
  ],
  decides: "the first in line",
  table: {
    head: ["place", "server", "znode", "watches", "after: what happens"],
    happens(happening) {
      switch (happening.kind) {
        case "crash":
          return "crashes";
        case "woken":
          return "is woken";
        case "leads":
          return "leads";
        case "suspended":
          return "SUSPENDED";
        case "closed":
          return "closes";
        case "expired":
          return "session expires";
        case "deleted":
          return "znode deleted";
        case "created":
          return "joins the line";
        case "watches":
          return `watches S${happening.sid}`;
      }
    },
    after: (ms, what) => (what === "" ? `${ms} ms` : `${ms} ms: ${what}`),
    watches: (fired, held) => `Watches fired: ${fired}. Watches held: ${held}.`,
    turnsHead: ["server", "turn begins after", "ends after"],
    turnEnds: (how) => ({ ends: "", interrupted: "interrupted", crash: "crashes" })[how],
  },
};
