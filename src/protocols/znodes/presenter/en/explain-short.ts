import { type BoardMessages, en as board } from "../../../../locales/en/board.ts";
import { sentence } from "../../../../locales/en/grammar.ts";
import { formatThousands } from "../../../../locales/shared/numbers.ts";
import type { StepAction } from "../../../../trace/format/events.ts";
import { parseSidList } from "../../../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../../../api/presenter.ts";
import type { Absence } from "../../explain/absence.ts";
import type { SessionFact } from "../../explain/facts.ts";

/** The short-explanation messages about sessions, which every language must provide. */
export interface SessionShortMessages {
  readonly facts: ShortFactMessages<SessionFact>;
  /** Describes a step as a sentence. `command` is the clause that describes a protocol-specific command. */
  readonly step: (action: StepAction, command?: string) => string;
  /** Describes why a server could not take part in the election. */
  readonly away: (standing: Absence) => string;
}

/** Describes a step's network partition in the board's wording. Returns undefined for any other step. */
export function describePartition({ partition }: StepAction, words: BoardMessages): string | undefined {
  return Array.isArray(partition) ? words.sides(partition.map(parseSidList)) : undefined;
}

/** English messages about sessions, shared by the short explanations of the znode recipes. */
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
