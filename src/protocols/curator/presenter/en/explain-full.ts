import { pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import type { FactMessages } from "../../../api/presenter-interface.ts";
import { en as sessions } from "../../../zookeeper-based/presenter/en/explain-full.ts";
import type { CuratorFact } from "../../explain/explanation-types.ts";

/** One row of the event table: something that happened to a server or to its znode in the queue. */
export type CuratorTraceEvent =
  | { readonly kind: "crash" | "woken" | "leads" | "suspended" | "closed" | "expired" | "deleted" | "created" }
  | { readonly kind: "watches"; readonly sid: number };

/** The messages of Curator's full explanation and tables, which every language must provide. */
export interface CuratorFullMessages {
  readonly facts: FactMessages<CuratorFact>;
  readonly decides: string;
  /** The lines that state the election rule. They are printed above the election table. */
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
        ? `It is the turn of S${leader}: its znode ${znode} is the lowest in the queue. After its turn it ${inTurns === "again" ? "queues again at the end" : "does not queue again"}.`
        : `S${leader} leads: its znode ${znode} is the lowest in the queue. There is no vote, and neither sid nor zxid counts: the first server to arrive leads.`,
    nobody: ({ down, empty }) => {
      if (down) return "There is no leader: every server is down.";
      return empty
        ? "There is no leader: the queue is empty."
        : "There is no leader: the owner of the lowest znode is unavailable, or does not consider itself the leader.";
    },
    line: ({ sids }) =>
      `The queue at the start: ${serversInOrder(sids)}. ${pluralForm(sids, "It watches no other server.", "The first server leads, and each of the others watches only the one before it.")}`,
    woken({ gone: departed, woken, asleep }) {
      if (woken.length === 0)
        return `The znode of S${departed} was deleted, and no watch fired: no server was queued behind it.`;
      const rest = asleep === 0 ? "" : `; ${others(asleep)} not woken`;
      return `The znode of S${departed} was deleted: ${woken.length === 1 ? "1 watch" : `${woken.length} watches`} fired, and woke ${servers(woken)}, next in line${rest}.`;
    },
    first: ({ sid, since, znode }) =>
      `S${sid} read the queue, found that its own znode ${znode} is the lowest, and took over ${since} ms into this step.`,
    behind: ({ sid, behind }) =>
      `S${sid} read the queue and set its watch on S${behind}, the server before it in the queue.`,
    stopped: ({ sid, since, silence }) =>
      `S${sid} stopped leading by itself, ${since} ms into this step: it had heard nothing from ZooKeeper for ${silence} ms, two thirds of the session timeout (SUSPENDED).`,
    "led-on": ({ sid, ms }) =>
      `S${sid} remained the leader for ${ms} ms after its pause: its own threads resume before Curator reports that the connection is SUSPENDED. The simulation assumes ${ms} ms; the real delay depends on the machine (Curator's Tech Note 10).`,
    closed: ({ sid, led }) =>
      led
        ? `S${sid} closed its latch: its znode was deleted at once, which ended its leadership. It is no longer a candidate (OBSERVING).`
        : `S${sid} withdrew from the election and left the queue, so it is no longer a candidate (OBSERVING).`,
    turns({ order, ms, holds: lastLeader, inTurns }) {
      const last =
        lastLeader === null
          ? ""
          : ` In the simulation, S${lastLeader}'s last turn continues until the next event in the scenario.`;
      return `The servers lead in turn, for ${ms} ms each: ${serversInOrder(order)}. Each server hands over to the next and ${inTurns === "again" ? "queues again at the end" : "does not queue again"}.${last}`;
    },
    keeps: () =>
      "Since Curator 5.4 (CURATOR-644) a latch that reconnects in the same session keeps its znode and its place in the queue. Earlier versions created a new znode at the end of the queue. The simulation follows Curator 5.9.",
    policy: () =>
      "A latch stops leading when its connection is SUSPENDED, although its session may still be alive. With SessionConnectionStateErrorPolicy it leads until its session expires (LOST). When ZooKeeper's own ensemble elects a new leader, every connection breaks for a moment, and every latch is suspended.",
    listener: () =>
      "A selector stops leading by itself only if its listener throws CancelLeadershipException, as one that extends LeaderSelectorListenerAdapter does. Even then, takeLeadership is only interrupted. Code that implements LeaderSelectorListener directly, or swallows the interrupt, keeps leading alongside the next leader.",
    timeout: ({ ms }) =>
      `The session timeout is ${ms} ms here. Curator asks for 60000 by default, and a ZooKeeper server grants 2 to 20 of its ticks: 4000 to 40000 with tickTime 2000. A shorter timeout detects a crash sooner, but mistakes more pauses for crashes.`,
    names: ({ znode }) =>
      `Real names are longer: _c_<uuid>-${znode}. Only the number at the end determines the order. Sorting by name, as ls may do, gives a different order.`,
    container: () =>
      "Curator 5 needs ZooKeeper 3.5 or later. The parent of the znodes is a container znode there, which ZooKeeper deletes once it is empty.",
    rounds: ({ inTurns }) =>
      inTurns === "again"
        ? "With autoRequeue (on by default here, but off in Curator), a LeaderSelector creates a new znode at the end of the queue for every turn. The simulation stops rotating once every server has had a turn in a step; a real selector never stops."
        : "Without autoRequeue each server has one turn, and is then no longer a candidate (OBSERVING). autoRequeue is on by default here, but off in Curator.",
  },
  above: (inTurns) => [
    `Each server joins a queue by creating a znode in ZooKeeper. The first in line leads${inTurns ? " for one turn, then queues again at the end" : ""}; each of the others watches only the one before it.`,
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
          return "joins the queue";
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
