import { duration, plural, pluralForm, shortServers } from "../../messages/grammar.en.ts";
import type { ShortFactMessages } from "../presenter.ts";
import type { ZenFact } from "./explain/explanation-types.ts";

const lostMasterReasons: Record<
  Extract<ZenFact, { kind: "lost" }>["why"],
  (tries: number, sids: readonly number[]) => string
> = {
  "master-crashed": () => "the connection to the master broke",
  "master-silent": (tries) => `the master did not answer ${tries === 1 ? "a ping" : `${tries} pings in a row`}`,
  "no-longer-master": () => "the former master reports that it is no longer master",
  "not-in-cluster": (_, sids) => `the master had removed ${shortServers(sids)} from its cluster`,
};

export const steppedDown = {
  "not-enough-nodes": (have: number, need: number) =>
    `a master needs ${need} master-eligible nodes in its cluster, including itself, but only ${have} ${pluralForm(have, "is", "are")} left`,
  "failed-to-publish": (have: number, need: number) =>
    `${need} nodes must acknowledge a new cluster state, but only ${have} did`,
  "older-state": () => "the other master's cluster state is newer",
  "told-to": () => "the other master told it to step down",
};

export const texts = {
  seen: "seen",
  count: (have: number, of: number, check: string | undefined) =>
    `${have} of ${of}${check === undefined ? "" : ` ${check}`}`,
  attempts: (first: number, last: number) =>
    first === last ? `attempt ${first}` : `attempts ${first} ${last === first + 1 ? "and" : "to"} ${last}`,

  master: "MASTER",
  follows: "follows",
  followsWhom: (master: number) => `with S${master}`,
  pings: "pings",
  chooses: (sid: number) => `for S${sid}`,
  nobody: "too few",

  needed: (eligible: number, need: number, byVersion: boolean) =>
    `To elect a master, ${need === 1 ? `1 of ${plural(eligible, "master-eligible node")} is enough` : `${need} of the ${eligible} master-eligible nodes must see each other`} (minimum_master_nodes). A node without a master pings the others. ${byVersion ? "The node with the newest cluster state wins. On a tie, the lowest id wins." : "The node with the lowest id wins."}`,

  reasons: {
    lost: ({ sids, master, why, afterMs, tries }) =>
      why === "no-longer-master"
        ? undefined
        : `${shortServers(sids)} ${pluralForm(sids, "stops", "stop")} following master S${master}${afterMs === 0 ? "" : ` after ${duration(afterMs)}`}: ${lostMasterReasons[why](tries, sids)}.`,
    "stepped-down"({ sid, why, have, need }, isNew) {
      if (why === "not-enough-nodes") isNew("too few");
      return `S${sid} is no longer master: ${steppedDown[why](have, need)}.`;
    },
    round({ sids, sees: visibleNodes, versions, chosen, why, need }, isNew) {
      if (why === "too-few") {
        if (!isNew("too few")) return undefined;
        // A master-eligible node always sees itself, so the others are data-only nodes.
        const dataOnly = sids.filter((sid) => !visibleNodes.includes(sid));
        const notCounted =
          dataOnly.length === 0
            ? ""
            : ` ${shortServers(dataOnly)} ${pluralForm(dataOnly, "is", "are")} not master-eligible.`;
        return `${shortServers(sids)} cannot elect a master: ${pluralForm(sids, "it sees", "they see")} ${plural(visibleNodes.length, "master-eligible node")}, but ${pluralForm(sids, "needs", "need")} ${need}.${notCounted}`;
      }
      if (chosen === null || why === "unreachable" || !isNew(`${why} ${chosen}`)) return undefined;
      if (why === "named")
        return `${shortServers(sids)} ${pluralForm(sids, "learns", "learn")} that S${chosen} is master, and ${pluralForm(sids, "joins", "join")} its cluster.`;
      if (visibleNodes.length === 1)
        return `S${chosen} sees no other master-eligible node, and chooses itself as master: an election needs only one node.`;
      const newest = versions[visibleNodes.indexOf(chosen)] ?? 0;
      const isLowest = chosen === Math.min(...visibleNodes);
      if (isLowest && newest === Math.max(...versions) && newest > Math.min(...versions))
        return `${shortServers(visibleNodes)} see each other. S${chosen} is chosen as master: it has both the newest cluster state (version ${newest}) and the lowest id.`;
      return isLowest
        ? `${shortServers(visibleNodes)} see each other, and an election needs ${plural(need, "node")}. S${chosen} is chosen as master, because it has the lowest id.`
        : `${shortServers(visibleNodes)} see each other. S${chosen} is chosen as master, because it has the newest cluster state (version ${newest}).`;
    },
    "another-master": ({ sid, other, yields }) =>
      `Masters S${sid} and S${other} discover each other: S${yields} must step down.`,
    unaware: ({ masters }) =>
      `Masters ${shortServers(masters)} never discover each other: a master pings only the nodes of its own cluster.`,
    overlap: ({ need, majority, eligible }, isNew) =>
      need < majority && isNew("split brain")
        ? `minimum_master_nodes is only ${need}, so each side of a split network can have a master. To prevent this, set it to ${majority} (a majority of the ${eligible} nodes).`
        : undefined,
  } as ShortFactMessages<ZenFact>,
};

export type ZenElectionTableMessages = typeof texts;
