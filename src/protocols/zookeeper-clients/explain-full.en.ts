import { texts as tables } from "../../messages/vote-tables.en.ts";
import type { FactMessages } from "../presenter.ts";
import type { SessionFact } from "./explain/explanation-types.ts";

export const texts: FactMessages<SessionFact> = {
  step: ({ number, of, action }) => tables.step(number, of, action),
  expired({ sid, crashed, since, timeout, znodes }) {
    const gone =
      znodes === 0 ? "" : ` Only then did ZooKeeper delete S${sid}'s ${znodes === 1 ? "znode" : `${znodes} znodes`}.`;
    const rule = `ZooKeeper ends a session ${timeout} ms after the last heartbeat that it received.`;
    const moment = crashed ? "the crash" : "this step began";
    const expired = `session expired ${since} ms ${crashed ? "after the crash" : "into this step"}.`;
    const when =
      since < timeout
        ? `S${sid}'s last heartbeat arrived ${timeout - since} ms before ${moment}, so its ${expired}`
        : `S${sid}'s ${expired}`;
    return crashed
      ? `ZooKeeper did not notice that S${sid} crashed. ${rule} ${when}${gone}`
      : `${rule} ${when}${gone} S${sid} was not notified.`;
  },
  learned: ({ sid, since, led }) =>
    led
      ? `At ${since} ms into this step, S${sid} learned that its session had expired. Until then, S${sid} still considered itself the leader.`
      : `At ${since} ms into this step, S${sid} learned that its session had expired. S${sid} then opened a new session.`,
  two({ one, other, ms, cut, until }) {
    if (ms === null) {
      return `Split brain: S${one} and S${other} both consider themselves the leader until the ${cut ? "trace" : "run"} ends.`;
    }
    return `Split brain: S${one} and S${other} both considered themselves the leader ${until === null ? `for ${ms} ms` : `until step ${until}`}.`;
  },
  fence: () =>
    "Neither leader knows about the other. No election recipe for ZooKeeper can prevent this split brain. If a leader writes to an external system, protect that system with fencing. The leader sends a token with each write, and each new leader has a higher token. The token can be the zxid that created the leader's znode (czxid). The external system rejects a write if it has already seen a higher token.",
  gap: ({ ms, next }) => `There was no leader for ${ms} ms, until S${next} took over.`,
  nothing: () => "Nothing changed.",
  simulated: () =>
    "In this run, the simulated servers are clients of ZooKeeper. ZooKeeper itself is treated as a single service that is always up. If the network splits, only the larger side can reach ZooKeeper. A real ZooKeeper rounds a session's expiry time up to a multiple of tickTime, but the simulation does not.",
};
