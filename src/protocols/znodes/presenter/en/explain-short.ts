import { type BoardMessages, en as board } from "../../../../locales/en/board.ts";
import { sentence } from "../../../../locales/en/grammar.ts";
import { formatThousands } from "../../../../locales/shared/numbers.ts";
import type { StepAction } from "../../../../trace/format/events.ts";
import { parseSidList } from "../../../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../../../api/presenter.ts";
import type { Absence } from "../../explain/absence.ts";
import type { SessionFact } from "../../explain/facts.ts";

/** What a language must provide. */
export interface SessionShortMessages {
  readonly facts: ShortFactMessages<SessionFact>;
  /** A step as a sentence; `command`: what a command of the protocol does, as a clause. */
  readonly step: (action: StepAction, command?: string) => string;
  /** Why a server does not lead, apart from what its protocol has to say. */
  readonly away: (standing: Absence) => string;
}

/** Who reaches whom after a step, as the board has it; undefined: the network is not split. */
export function describePartition({ partition }: StepAction, words: BoardMessages): string | undefined {
  return Array.isArray(partition) ? words.sides(partition.map(parseSidList)) : undefined;
}

/** What a short explanation says of sessions, in English. */
export const en: SessionShortMessages = {
  step: (action, command) => sentence(command ?? describePartition(action, board) ?? board.step(action, undefined)),
  facts: {
    step: ({ action }) => en.step(action),
    expired({ sid, crashed, since, timeout, znodes }, isNew) {
      const gone =
        znodes === 0 ? "" : znodes === 1 ? ", and its znode goes" : `, and its ${formatThousands(znodes)} znodes go`;
      const when = crashed
        ? `${formatThousands(since)} ms after the crash`
        : `${formatThousands(since)} ms into the step`;
      if (!isNew("session")) return `S${sid}'s session ends ${when}${gone}.`;
      return `ZooKeeper ${crashed ? "does not see a crash" : "waits"}: only after ${formatThousands(timeout)} ms without a sign of life, ${when}, S${sid}'s session ends${gone}.`;
    },
    learned: ({ sid, since, led }) =>
      led
        ? `S${sid} takes itself for the leader until ZooKeeper answers, after ${formatThousands(since)} ms: its session is over.`
        : `S${sid} learns that its session is over, and opens a new one.`,
    two({ one, other, ms, cut, until }) {
      if (ms === null)
        return `Two leaders, S${one} and S${other}, ${cut ? "up to the cut" : "to the end"}: split brain.`;
      return `Two leaders, S${one} and S${other}, ${until === null ? `for ${formatThousands(ms)} ms` : `until step ${until}`}: split brain.`;
    },
    fence: (_, isNew) =>
      isNew("fence")
        ? "Fence what a leader writes elsewhere, for two may do so at once: each write carries a number that grows from leader to leader (the czxid of its znode, say), and a smaller one is refused."
        : undefined,
    gap: ({ ms }) => `Nobody led for ${formatThousands(ms)} ms.`,
    simulated: () => undefined,
  },
  away: (standing) =>
    ({ off: "not started", down: "down", stopped: "stopped", paused: "paused", "cut-off": "cut off from ZooKeeper" })[
      standing
    ],
};
