import { pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import { formatThousands } from "../../../../locales/message-helpers/format-numbers.ts";
import type { ServerGroupFact, ShortFactMessages } from "../../../api/protocol-output-interface.ts";
import type { Absence } from "../../../zookeeper-clients/explain/why-participant-missed-election.ts";
import { en as sessions } from "../../../zookeeper-clients/presenter/en/explain-short.ts";
import type { CuratorFact } from "../../explain/explanation-types.ts";

/**
 * Why a server is not the leader of a Curator election. In such an election, the servers wait in a queue, and the first
 * one leads.
 * - `behind`: the server is further back in the queue.
 * - `back`: the server was the leader, and has rejoined at the back.
 * - `waits`: the servers take turns as leader, and it is another server's turn.
 * - `gone`: the server has left the election.
 * - `outside`: the server has no znode, so it is not in the queue.
 */
export type LossReason = Absence | "behind" | "back" | "waits" | "gone" | "outside";

/** The messages of Curator's short explanation, which every language must provide. */
export interface CuratorShortMessages {
  readonly facts: ShortFactMessages<CuratorFact>;
  readonly why: (why: LossReason) => ServerGroupFact["text"];
  /**
   * Describes a scenario step in which servers leave a Curator election by calling `close()`. Returns undefined if the
   * step has any other command.
   */
  readonly command: (command: unknown) => string | undefined;
}

export const en: CuratorShortMessages = {
  command: closes,
  facts: {
    ...sessions.facts,
    step: ({ action }) => sessions.step(action, closes(action.command)),
    leads: ({ leader, inTurns }) =>
      inTurns
        ? `S${leader} leads: it is first in the queue. After its turn as leader, each server ${inTurns === "again" ? "goes to the back of the queue" : "leaves the queue"}.`
        : `S${leader} leads: it is first in the queue. Servers queue in the order in which they arrive. There is no vote, and a server's id (sid) and data (zxid) do not matter.`,
    line: ({ sids }, isNew) =>
      isNew("line")
        ? `The queue was ${serversInOrder(sids)}.${pluralForm(sids, "", " The first server leads, and every other server watches only the server just before it.")}`
        : undefined,
    woken({ gone: departed, woken, asleep }, isNew) {
      if (woken.length === 0) return `No server was behind S${departed} in the queue, so no server is woken.`;
      const rest =
        asleep === 0 || !isNew("herd")
          ? ""
          : ` ${asleep === 1 ? "The other server is" : `The other ${asleep} servers are`} not woken. So there is no herd effect (all servers waking at once).`;
      return `The deletion of S${departed}'s znode wakes ${servers(woken)}, the next ${pluralForm(woken, "server", "servers")} in the queue.${rest}`;
    },
    first: ({ sid }) => `S${sid} is now first in the queue, and becomes the leader.`,
    behind: ({ sid, behind }) => `S${sid} watches S${behind} from now on.`,
    stopped: ({ sid, silence }) =>
      `S${sid} hears nothing from ZooKeeper for ${formatThousands(silence)} ms (two thirds of the session timeout). Its connection becomes SUSPENDED, so S${sid} gives up its leadership.`,
    "led-on": ({ sid }) =>
      `S${sid} still considers itself the leader until Curator reports that the connection is SUSPENDED. How soon Curator reports this depends on the machine.`,
    closed: ({ sid, led }) =>
      led
        ? `S${sid}'s znode is deleted at once, without waiting for the session to expire.`
        : `S${sid}'s znode is deleted at once, so S${sid} leaves the queue.`,
    turns: ({ order, ms, inTurns }, isNew) =>
      isNew("turns")
        ? `The servers take turns as leader, in the order ${serversInOrder(order)}. Each turn lasts ${formatThousands(ms)} ms. After its turn, a server ${inTurns === "again" ? "goes to the back of the queue" : "leaves the queue"}.`
        : `The servers lead in the order ${serversInOrder(order)}.`,
    keeps: () => undefined,
    policy: () => undefined,
    listener: ({ interrupted }) =>
      interrupted
        ? "After a connection problem, a real LeaderSelector stops leading only under two conditions. First, your listener must throw CancelLeadershipException, as LeaderSelectorListenerAdapter does. Second, your takeLeadership method must return when Curator interrupts it. Otherwise two servers lead at the same time."
        : undefined,
    timeout: () => undefined,
    names: () => undefined,
    container: () => undefined,
    rounds: () => undefined,
  },
  why: (why) => {
    switch (why) {
      case "behind":
        return "in the queue of candidates, but not first";
      case "back":
        return "led until its session ended, then went to the back of the queue";
      case "waits":
        return "waiting in the queue for another turn";
      case "gone":
        return "left the queue";
      case "outside":
        return "not in the queue of candidates";
      default:
        return sessions.away(why);
    }
  },
};

function closes(command: unknown): string | undefined {
  const { close } = (command ?? {}) as { readonly close?: readonly number[] };
  return close && `${servers(close)} ${pluralForm(close, "leaves", "leave")} the election`;
}
