import { plural, pluralForm } from "../../../core/messages/grammar.en.ts";

export interface QuorumCounts {
  /** The number of voting servers. */
  readonly servers: number;
  /** The number of servers needed for a majority. */
  readonly needed: number;
  /** The number of servers that can fail while the rest can still elect a leader. */
  readonly mayFail: number;
  /** The number of failed servers in the user's question, such as 2 in "what if 2 of 5 servers fail?". */
  readonly failed?: number;
  /** True if the user asks how large the ensemble must be, for example to tolerate 2 failed servers. */
  readonly isSought?: true;
}

interface QuorumAnswer {
  readonly answer: string;
  readonly why: string;
}

export const messages = {
  describe(counts: QuorumCounts): QuorumAnswer {
    const { servers, needed, mayFail, failed, isSought } = counts;
    if (failed !== undefined) return afterFailures(counts, failed);
    if (isSought) {
      return {
        answer: `You need ${servers} servers to survive ${plural(mayFail, "failure")}`,
        why: `That is 2 × ${mayFail} + 1 servers. After ${plural(mayFail, "failure")}, ${needed} ${pluralForm(needed, "is", "are")} still up, which is more than half.`,
      };
    }
    if (servers === 1)
      return { answer: "A single server works", why: "If the only server fails, there is no service." };
    if (servers === 2) {
      return {
        answer: "Two servers work only while both are up",
        why: "A majority needs both servers, so two servers are no safer than one. Three servers survive one failure.",
      };
    }
    const fewer =
      servers % 2 === 0
        ? ` An even number adds no fault tolerance: ${servers - 1} servers also survive ${plural(mayFail, "failure")}.`
        : "";
    return {
      answer: `With ${servers} servers, ${needed} must be up and ${mayFail} may fail`,
      why: `More than half of the servers must be up and vote for the same leader. Observers do not count.${fewer}`,
    };
  },
};

function afterFailures({ servers, needed, mayFail }: QuorumCounts, failed: number): QuorumAnswer {
  const up = servers - failed;
  const left = up === 0 ? "No server is left" : `${plural(up, "server is", "servers are")} left`;
  const why = `${left}, and a leader needs ${plural(needed, "vote")} (more than half of ${servers}).`;
  return failed <= mayFail
    ? { answer: `With ${failed} of ${plural(servers, "server")} down, the others keep working`, why }
    : { answer: `With ${failed} of ${plural(servers, "server")} down, there is no leader and no service`, why };
}

export type QuorumAnswerMessages = typeof messages;
