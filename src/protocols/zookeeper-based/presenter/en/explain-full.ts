import { en as tables } from "../../../../locales/en/tables.ts";
import type { FactMessages } from "../../../api/presenter-interface.ts";
import type { SessionFact } from "../../explain/explanation-types.ts";

/** English messages about sessions and overlapping leaders, shared by the full explanations of the znode recipes. */
export const en: FactMessages<SessionFact> = {
  step: ({ number, of, action }) => tables.step(number, of, action),
  expired({ sid, crashed, since, timeout, znodes }) {
    const gone =
      znodes === 0 ? "" : `; only then ${znodes === 1 ? "was its znode" : `were its ${znodes} znodes`} deleted`;
    return crashed
      ? `ZooKeeper did not notice that S${sid} crashed. Its session expired after ${timeout} ms without a heartbeat, ${since} ms after the crash${gone}.`
      : `ZooKeeper got no heartbeat from S${sid} for ${timeout} ms and expired its session ${since} ms into this step${gone}. S${sid} was not notified.`;
  },
  learned: ({ sid, since, led }) =>
    led
      ? `S${sid} still considered itself the leader until it learned that its session had expired, ${since} ms into this step.`
      : `S${sid} learned that its session had expired, ${since} ms into this step, and opened a new one.`,
  two({ one, other, ms, cut, until }) {
    if (ms === null) {
      return `Split brain: ${cut ? "until the trace ends" : "to the end"} both S${one} and S${other} consider themselves the leader.`;
    }
    return `Split brain: ${until === null ? `for ${ms} ms` : `until step ${until}`} both S${one} and S${other} considered themselves the leader.`;
  },
  fence: () =>
    "Neither knows of the other, and no recipe can prevent that. So use fencing when a leader writes to other systems: send a number that increases with each new leader, such as the czxid of its znode, and reject writes with a lower number.",
  gap: ({ ms, next }) => `There was no leader for ${ms} ms, until S${next} took over.`,
  nothing: () => "Nothing changed.",
  simulated: () =>
    "Not simulated: ZooKeeper's own ensemble, and its rounding of session timeouts up to the next tick. Here ZooKeeper is one service that is always up, and is on the larger side of a network partition.",
};
