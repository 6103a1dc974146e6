import { type ElectionTableMessages, texts as electionTable } from "../../messages/election-table.en.ts";
import { formatThousands } from "../../messages/format-numbers.ts";
import { sentence } from "../../messages/grammar.en.ts";
import type { StepAction } from "../../trace/format/events.ts";
import { parseSidList } from "../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../presenter.ts";
import type { SessionFact } from "./explain/explanation-types.ts";
import type { Absence } from "./explain/why-participant-missed-election.ts";

export interface SessionShortMessages {
  readonly facts: ShortFactMessages<SessionFact>;
  /** For a command such as Curator's `close`, pass its text in `command`. */
  readonly step: (action: StepAction, command?: string) => string;
  readonly away: (standing: Absence) => string;
}

/** Returns undefined if the step does not split the network. */
export function describePartition({ partition }: StepAction, words: ElectionTableMessages): string | undefined {
  return Array.isArray(partition) ? words.sides(partition.map(parseSidList)) : undefined;
}

export const texts: SessionShortMessages = {
  step: (action, command) =>
    sentence(command ?? describePartition(action, electionTable) ?? electionTable.step(action, undefined)),
  facts: {
    step: ({ action }) => texts.step(action),
    expired({ sid, crashed, since, timeout, znodes }, isNew) {
      const andZnodesDeleted =
        znodes === 0
          ? ""
          : znodes === 1
            ? ", and its znode is deleted"
            : `, and its ${formatThousands(znodes)} znodes are deleted`;
      const when = crashed
        ? `${formatThousands(since)} ms after the crash`
        : `${formatThousands(since)} ms into the step`;
      if (!isNew("session")) return `S${sid}'s session expires ${when}${andZnodesDeleted}.`;
      return `${crashed ? "ZooKeeper does not notice a crash at once. " : ""}S${sid}'s session expires ${when} (${formatThousands(timeout)} ms after ZooKeeper last heard from S${sid})${andZnodesDeleted}.`;
    },
    learned: ({ sid, since, led }) =>
      led
        ? `After ${formatThousands(since)} ms, S${sid} learns that its session has expired. Until then, it considers itself the leader.`
        : `S${sid} learns that its session has expired, and opens a new one.`,
    two({ one, other, ms, cut, until }) {
      if (ms === null)
        return `Split brain: S${one} and S${other} both act as leader until the ${cut ? "trace" : "run"} ends.`;
      return `Split brain: S${one} and S${other} both act as leader ${until === null ? `for ${formatThousands(ms)} ms` : `until step ${until}`}.`;
    },
    fence: (_, isNew) =>
      isNew("fence")
        ? "Both leaders may write to an external system. Protect that system with fencing: each leader sends a token with its writes, and a newer leader has a higher token. The token can be the creation zxid (czxid) of the leader's znode. The external system then rejects writes that carry an old token."
        : undefined,
    gap: ({ ms }) => `There was no leader for ${formatThousands(ms)} ms.`,
    simulated: () => undefined,
  },
  away: (absence) =>
    ({ off: "not started", down: "down", stopped: "stopped", paused: "paused", "cut-off": "cut off from ZooKeeper" })[
      absence
    ],
};
