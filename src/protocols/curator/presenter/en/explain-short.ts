import { pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import { formatThousands } from "../../../../locales/shared/numbers.ts";
import type { ServerGroupFact, ShortFactMessages } from "../../../api/presenter-interface.ts";
import type { Absence } from "../../../zookeeper-based/explain/why-server-is-absent.ts";
import { en as sessions } from "../../../zookeeper-based/presenter/en/explain-short.ts";
import type { CuratorFact } from "../../explain/explanation-types.ts";

/**
 * Why a server is not the leader. `behind`: it is later in the queue. `back`: it led before and has queued again.
 * `waits`: it is waiting for its turn. `gone`: it has left the election. `outside`: it has no znode.
 */
export type LossReason = Absence | "behind" | "back" | "waits" | "gone" | "outside";

/** The messages of Curator's short explanation, which every language must provide. */
export interface CuratorShortMessages {
  readonly facts: ShortFactMessages<CuratorFact>;
  readonly why: (why: LossReason) => ServerGroupFact["text"];
  /** Describes a `close` command as a clause. Returns undefined if the step has none. */
  readonly command: (command: unknown) => string | undefined;
}

/** The English messages of Curator's short explanation. */
export const en: CuratorShortMessages = {
  command: closes,
  facts: {
    ...sessions.facts,
    step: ({ action }) => sessions.step(action, closes(action.command)),
    leads: ({ leader, inTurns }) =>
      inTurns
        ? `S${leader} leads: it is its turn. The first server in the queue leads, and ${inTurns === "again" ? "queues again at the end" : "leaves the queue"} after its turn.`
        : `S${leader} leads: it is first in line. The first server to arrive leads. There is no vote, and neither sid nor zxid counts.`,
    line: ({ sids }, isNew) =>
      isNew("line")
        ? `The queue was ${serversInOrder(sids)}${pluralForm(sids, "", ": the first leads, and each of the others watches only the one before it")}.`
        : undefined,
    woken({ gone: departed, woken, asleep }, isNew) {
      if (woken.length === 0) return `No server was queued behind S${departed}, so none is woken.`;
      const rest =
        asleep === 0 || !isNew("herd")
          ? ""
          : `, but not the ${asleep === 1 ? "other one" : `${asleep} others`} (no herd effect)`;
      return `S${departed}'s znode is deleted, which wakes ${servers(woken)}, next in line${rest}.`;
    },
    first: ({ sid }) => `S${sid} is first in line now, and leads.`,
    behind: ({ sid, behind }) => `S${sid} watches S${behind} from now on.`,
    stopped: ({ sid, silence }) =>
      `S${sid} stops leading by itself when it has heard nothing from ZooKeeper for ${formatThousands(silence)} ms, two thirds of the session timeout (SUSPENDED).`,
    "led-on": ({ sid }) =>
      `S${sid} still considers itself the leader until Curator reports that the connection is SUSPENDED; the delay depends on the machine.`,
    closed: ({ sid, led }) =>
      led
        ? `S${sid}'s znode is deleted at once: no session has to expire.`
        : `S${sid}'s znode is deleted at once, and it leaves the queue.`,
    turns: ({ order, ms, inTurns }, isNew) =>
      isNew("turns")
        ? `The servers lead in turn, for ${formatThousands(ms)} ms each: ${serversInOrder(order)}; after its turn, each server ${inTurns === "again" ? "queues again at the end" : "leaves the queue"}.`
        : `Turns: ${serversInOrder(order)}.`,
    keeps: () => undefined,
    policy: () => undefined,
    listener: ({ interrupted }) =>
      interrupted
        ? "A selector stops like this only if its listener throws CancelLeadershipException, as LeaderSelectorListenerAdapter does, and takeLeadership responds to the interrupt. Otherwise it keeps leading alongside the next leader."
        : undefined,
    timeout: () => undefined,
    names: () => undefined,
    container: () => undefined,
    rounds: () => undefined,
  },
  why: (why) => {
    switch (why) {
      case "behind":
        return "further back in line";
      case "back":
        return "led before; its session ended, and it queued again at the end";
      case "waits":
        return "in line for another turn";
      case "gone":
        return "left the queue";
      case "outside":
        return "not in the queue";
      default:
        return sessions.away(why);
    }
  },
};

function closes(command: unknown): string | undefined {
  const { close } = (command ?? {}) as { readonly close?: readonly number[] };
  return close && `${servers(close)} ${pluralForm(close, "closes its latch", "close their latches")}`;
}
