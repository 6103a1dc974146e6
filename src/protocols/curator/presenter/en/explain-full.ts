import { pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import type { FactMessages } from "../../../api/protocol-output-interface.ts";
import { en as sessions } from "../../../zookeeper-clients/presenter/en/explain-full.ts";
import type { CuratorFact } from "../../explain/explanation-types.ts";

/**
 * Something that happened to one server in a Curator election, such as a crash or the deletion of its znode. It is
 * printed as one line in a table.
 */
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
    /** Formats an event with its time in the scenario step, such as "120 ms: crashes". */
    readonly after: (ms: number, what: string) => string;
    readonly watches: (fired: number, held: string) => string;
    readonly turnsHead: readonly string[];
    readonly turnEnds: (how: "ends" | "interrupted" | "crash") => string;
  };
}

const others = (n: number) => (n === 1 ? "The other server was" : `The other ${n} servers were`);

export const en: CuratorFullMessages = {
  facts: {
    ...sessions,
    leads: ({ leader, znode, inTurns }) =>
      inTurns
        ? `It is S${leader}'s turn to lead: its znode ${znode} has the lowest number in the queue. After its turn, S${leader} ${inTurns === "again" ? "goes to the back of the queue" : "does not rejoin the queue"}.`
        : `S${leader} leads: its znode ${znode} has the lowest number in the queue. The first server to join the queue leads. There is no vote, and a server's id (sid) and data (zxid) do not matter.`,
    nobody: ({ down, empty }) => {
      if (down) return "There is no leader: every server is down.";
      return empty
        ? "There is no leader: the queue of candidates is empty."
        : "There is no leader. Only the first server in the queue of candidates may lead, but that server is unavailable or does not consider itself the leader.";
    },
    line: ({ sids }) =>
      `The queue at the start: ${serversInOrder(sids)}. ${pluralForm(sids, "It watches no other server.", "The first server leads, and every other server watches only the server just before it.")}`,
    woken({ gone: departed, woken, asleep }) {
      if (woken.length === 0)
        return `S${departed}'s znode was deleted. No watch fired, because no server was behind S${departed} in the queue.`;
      const rest = asleep === 0 ? "" : ` ${others(asleep)} not woken.`;
      return `S${departed}'s znode was deleted. ${woken.length === 1 ? "1 watch" : `${woken.length} watches`} fired and woke ${servers(woken)}, the next ${pluralForm(woken, "server", "servers")} in the queue.${rest}`;
    },
    first: ({ sid, since, znode }) =>
      `S${sid} read the queue and found that its own znode ${znode} has the lowest number. S${sid} became the leader, ${since} ms into this step.`,
    behind: ({ sid, behind }) =>
      `S${sid} read the queue and found that S${behind} is just before it. S${sid} set a watch on S${behind}'s znode.`,
    stopped: ({ sid, since, silence }) =>
      `S${sid} gave up its leadership ${since} ms into this step, when its connection became SUSPENDED. Curator suspends a connection after ${silence} ms without a message from ZooKeeper (two thirds of the session timeout).${since < silence ? " Part of that time had already passed before this step." : ""}`,
    "led-on": ({ sid, ms }) =>
      `After its pause, S${sid} acted as the leader for another ${ms} ms. The application resumed before Curator reported the connection as SUSPENDED. The simulation assumes that this report comes ${ms} ms late. The real delay depends on the machine (see Curator's Tech Note 10).`,
    closed: ({ sid, led }) =>
      led
        ? `S${sid} closed its LeaderLatch. S${sid}'s znode was deleted at once, so S${sid} stopped leading. S${sid} is no longer a candidate, and is shown as OBSERVING.`
        : `S${sid} withdrew from the election and left the queue. S${sid} is no longer a candidate, and is shown as OBSERVING.`,
    turns({ order, ms, holds: lastLeader, inTurns }) {
      const last =
        lastLeader === null
          ? ""
          : ` The simulation stops this rotation when S${lastLeader} leads again. S${lastLeader} stays the leader until the next event in the scenario.`;
      return `The servers take turns as leader, in the order ${serversInOrder(order)}. Each turn lasts ${ms} ms. After its turn, a server ${inTurns === "again" ? "goes to the back of the queue" : "does not rejoin the queue"}.${last}`;
    },
    keeps: () =>
      "Since Curator 5.4 (CURATOR-644), a LeaderLatch that reconnects in the same session keeps its znode and its place in the queue. Earlier versions created a new znode at the end of the queue. The simulation follows Curator 5.9.",
    policy: () =>
      "A LeaderLatch stops leading when its connection is SUSPENDED, although its session may still be alive. If you configure SessionConnectionStateErrorPolicy, the latch keeps leading until its session expires (connection state LOST). Every client's connection is SUSPENDED for a moment whenever ZooKeeper's own ensemble elects a new leader.",
    listener: () =>
      "After a connection problem, a LeaderSelector gives up its leadership only if its listener throws CancelLeadershipException. A listener that extends LeaderSelectorListenerAdapter throws this exception. Curator then interrupts your takeLeadership method, which must return. If your listener does not throw the exception, or your method ignores the interrupt, two servers lead at the same time.",
    timeout: ({ ms }) =>
      `The session timeout in this scenario is ${ms} ms. Curator asks for a timeout of 60000 ms by default, but ZooKeeper allows only 2 to 20 times its tickTime. With tickTime=2000, the allowed range is 4000 to 40000 ms. With a shorter timeout, a crash is detected sooner, but a pause is more often mistaken for a crash.`,
    names: ({ znode }) =>
      `Real znode names are longer: _c_<uuid>-${znode}. Only the number at the end determines the order of the queue. A list that is sorted by name, such as the output of ls, shows the znodes in a different order.`,
    container: () =>
      "Curator 5 needs ZooKeeper 3.5 or later. Curator creates the queue under a container znode. ZooKeeper deletes a container znode when its last child is gone.",
    rounds: ({ inTurns }) =>
      inTurns === "again"
        ? "With autoRequeue, a LeaderSelector creates a new znode at the end of the queue for every turn. The autoRequeue option is on by default in the simulation, but off by default in Curator. Real servers keep taking turns forever. The simulation stops the turns once every server has led once."
        : "Without autoRequeue, each server leads for one turn only. Afterwards, the server is no longer a candidate, and is shown as OBSERVING. The autoRequeue option is on by default in the simulation, but off by default in Curator.",
  },
  above: (inTurns) => [
    `Each server joins a queue by creating a znode in ZooKeeper. The first server in the queue leads${inTurns ? " for one turn. With autoRequeue, it then goes to the back of the queue" : ""}. Every other server watches only the server just before it.`,
  ],
  decides: "the first server in the queue",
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
    watches: (fired, held) => `Watches fired: ${fired}. Watches registered in ZooKeeper: ${held}.`,
    turnsHead: ["server", "turn begins after", "ends after"],
    turnEnds: (how) => ({ ends: "", interrupted: "interrupted", crash: "crashes" })[how],
  },
};
