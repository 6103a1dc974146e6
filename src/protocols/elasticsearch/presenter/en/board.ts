import { duration, plural, pluralForm, shortServers } from "../../../../locales/en/grammar.ts";
import type { ShortFactMessages } from "../../../api/presenter-interface.ts";
import type { ZenFact } from "../../explain/explanation-types.ts";

const givenUp = {
  "master-crashed": () => "its connection broke",
  "master-silent": (tries: number) => `it did not answer ${tries === 1 ? "a ping" : `${tries} pings in a row`}`,
  "no-longer-master": () => "it reports that it is no longer master",
  "not-in-cluster": () => "the master had removed them from its cluster",
};

export const steppedDown = {
  "not-enough-nodes": (have: number, need: number) =>
    `it has ${plural(have, "master-eligible node")} left, including itself, and ${need} are needed`,
  "failed-to-publish": (have: number, need: number) =>
    `only ${plural(have, "node")} acknowledged its cluster state, and ${need} are needed`,
  "older-state": () => "the other master's cluster state is newer",
  "told-to": () => "the other master told it to step down",
};

/** The English messages of Elasticsearch's election table. */
export const en = {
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
    `${plural(eligible, "master-eligible node")}; ${need === 1 ? "one is enough" : `${need} must see each other`} (minimum_master_nodes). A node without a master pings the others: ${byVersion ? "the newest cluster state wins, then the lowest id" : "the lowest id wins"}.`,

  reasons: {
    lost: ({ sids, master, why, afterMs, tries }) =>
      why === "no-longer-master"
        ? undefined
        : `${shortServers(sids)} ${pluralForm(sids, "gives", "give")} up on master S${master}${afterMs === 0 ? "" : ` after ${duration(afterMs)}`}: ${givenUp[why](tries)}.`,
    "stepped-down"({ sid, why, have, need }, isNew) {
      if (why === "not-enough-nodes") isNew("too few");
      return `S${sid} is no longer master: ${steppedDown[why](have, need)}.`;
    },
    round({ sids, sees: visibleNodes, versions, chosen, why, need }, isNew) {
      if (why === "too-few") {
        if (!isNew("too few")) return undefined;
        return `${shortServers(sids)} ${pluralForm(sids, "sees", "see")} ${plural(visibleNodes.length, "master-eligible node")}, but ${need} are needed: no master is chosen.`;
      }
      if (chosen === null || why === "unreachable" || !isNew(`${why} ${chosen}`)) return undefined;
      if (why === "named")
        return `${shortServers(sids)} ${pluralForm(sids, "hears", "hear")} that S${chosen} is master, and ${pluralForm(sids, "joins", "join")} it.`;
      if (visibleNodes.length === 1) return `S${chosen} sees no other master-eligible node, and one is enough.`;
      const newest = versions[visibleNodes.indexOf(chosen)] ?? 0;
      const isLowest = chosen === Math.min(...visibleNodes);
      return isLowest
        ? `S${chosen} has the lowest id among ${shortServers(visibleNodes)}, which see each other; ${plural(need, "node is", "nodes are")} needed.`
        : `S${chosen} has the newest cluster state (version ${newest}) among ${shortServers(visibleNodes)}, which see each other.`;
    },
    "another-master": ({ sid, other, yields }) =>
      `Masters S${sid} and S${other} discover each other: S${yields} must step down.`,
    unaware: ({ masters }) =>
      `${shortServers(masters)} never discover each other: a master pings only the nodes of its own cluster.`,
    overlap: ({ need, majority, eligible }, isNew) =>
      need < majority && isNew("split brain")
        ? `minimum_master_nodes is ${need}, so two sides had enough nodes. If it were ${majority} (a majority of ${eligible} nodes), only one side could elect a master.`
        : undefined,
  } as ShortFactMessages<ZenFact>,
};

export type ZenBoardMessages = typeof en;
