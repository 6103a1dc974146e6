import { pluralForm, serverList, shortServers } from "../../../../locales/en/grammar.ts";
import { en as tables } from "../../../../locales/en/tables.ts";
import { serverCell } from "../../../../locales/shared/lists.ts";
import type { FactMessages } from "../../../api/presenter-interface.ts";
import type { ZenEvent } from "../../algorithm/events.ts";
import type { RoundFact, Side, ZenFact } from "../../explain/explanation-types.ts";

const after = (ms: number) => (ms === 0 ? "at once" : `after ${ms} ms`);
const tries = (count: number) => (count === 1 ? "a ping" : `${count} pings in a row`);
const without = (sids: readonly number[], sid: number) => sids.filter((other) => other !== sid);

function side({ master, nodes: its }: Side): string {
  const others = without(its, master);
  return others.length === 0 ? `S${master}, alone` : `S${master}, followed by ${shortServers(others)}`;
}

const lost: Record<Extract<ZenFact, { kind: "lost" }>["why"], (tries: number) => string> = {
  "master-crashed": () => "its connection broke",
  "master-silent": (count) => `it did not answer ${tries(count)}`,
  "no-longer-master": () => "it reports that it is no longer master",
  "not-in-cluster": () => "the master had removed them from the cluster",
};

const again: Record<Extract<ZenFact, { kind: "again" }>["why"], (chosen: number) => string> = {
  refused: (chosen) => `S${chosen} is not master and refuses the join`,
  "no-answer": (chosen) => `S${chosen} does not answer in time`,
  crashed: (chosen) => `S${chosen} crashes before it accepts the join`,
  "too-few-joins": () => "too few nodes join in time",
  "failed-to-publish": () => "too few nodes acknowledge the cluster state",
};

const steppedDown: Record<Extract<ZenFact, { kind: "stepped-down" }>["why"], (have: number, need: number) => string> = {
  "not-enough-nodes": (have, need) => `it needs ${need} master-eligible nodes, but has only ${have} left`,
  "failed-to-publish": (have, need) =>
    `only ${have} of the nodes acknowledged its cluster state, and ${need} are needed`,
  "older-state": () => "the other master's cluster state is newer",
  "told-to": () => "the other master told it to rejoin",
};

const facts: FactMessages<ZenFact> = {
  master: ({ sid, sees: visibleNodes, newest, alike, have, need, eligible }) => {
    const rule =
      newest === undefined
        ? `the lowest id${alike ? "; their cluster states are equally new" : ""}`
        : `the newest cluster state (version ${newest})`;
    const which =
      visibleNodes.length === 1
        ? "it sees no other master-eligible node"
        : `among the master-eligible nodes that it saw (${serverList(visibleNodes)}), it has ${rule}`;
    return `S${sid} is master: ${which}. ${need} of ${eligible} master-eligible nodes ${pluralForm(need, "is", "are")} needed; ${have === 1 ? "its own vote was enough" : `it got ${have} votes, including its own (a join counts as a vote)`}.`;
  },
  stays: ({ sid, nodes: its }) =>
    `S${sid} is still master, with ${shortServers(its)} in its cluster. No election is held while there is a master.`,
  two: ({ sides, need, majority }) =>
    `There are ${sides.length} masters at once: ${sides.map(side).join("; ")}. minimum_master_nodes is ${need}, so each side had enough nodes. A value of ${majority} would have allowed only one master.`,
  nobody: ({ most, need, eligible }) =>
    most >= need
      ? "There is no master: enough master-eligible nodes see each other, but they had not agreed on one by the end."
      : `There is no master: ${need} of the ${eligible} master-eligible nodes must see each other. No node sees more than ${most} of them, including itself.`,

  step: ({ number, of, action }) => tables.step(number, of, action),
  started: ({ sids }) =>
    `${shortServers(sids)} ${pluralForm(sids, "starts", "start")}, and ${pluralForm(sids, "looks", "look")} for a master.`,
  lost: ({ sids, master, why, afterMs, tries: count }) =>
    `${shortServers(sids)} ${pluralForm(sids, "gives", "give")} up on master S${master} ${after(afterMs)}: ${lost[why](count)}.`,
  removed: ({ master, nodes: gone, why, afterMs, tries: count }) =>
    `Master S${master} removes ${shortServers(gone)} from its cluster ${after(afterMs)}: ${
      why === "crashed"
        ? `${pluralForm(gone, "its connection", "their connections")} broke`
        : `${tries(count)} went unanswered`
    }.`,
  "stepped-down": ({ sid, why, have, need }) => `S${sid} is no longer master: ${steppedDown[why](have, need)}.`,
  round: (fact) => {
    const { sids, sees: visibleNodes, masters, need, chosen, why, times } = fact;
    const often = times > 1 ? ` ${times} times` : "";
    const who = `${shortServers(sids)} ${pluralForm(sids, "pings", "ping")}${often}`;
    const seen = visibleNodes.length === 0 ? "no master-eligible node" : serverList(visibleNodes);
    switch (why) {
      case "named":
        return `${who}: other nodes report ${masters.length === 1 ? `master S${chosen}` : `the masters ${shortServers(masters)}, of which S${chosen} has the lowest id`}, so ${pluralForm(sids, "it joins", "they join")} that master.`;
      case "unreachable":
        return `${who}: other nodes report master S${chosen}, which does not answer, so ${pluralForm(sids, "it pings", "they ping")} again.`;
      case "first":
        return `${who} and ${pluralForm(sids, "sees", "see")} ${seen} (${visibleNodes.length} in total); ${need} ${pluralForm(need, "node is", "nodes are")} needed. The best candidate is S${chosen}: ${pluralForm(sids, "it chooses", "they choose")} ${sids.length === 1 && sids[0] === chosen ? "itself" : `S${chosen}`}.`;
      case "too-few":
        return `${who} and ${pluralForm(sids, "sees", "see")} ${seen} (${visibleNodes.length} in total), but ${need} nodes are needed. No master is chosen; ${pluralForm(sids, "it pings", "they ping")} again.`;
    }
  },
  again: ({ sids, chosen, why }) =>
    `${shortServers(sids)} ${pluralForm(sids, "pings", "ping")} again: ${again[why](chosen)}.`,
  elected: ({ sid, have, need, afterMs }) =>
    `S${sid} is master ${after(afterMs)}. It has ${have} ${pluralForm(have, "vote", "votes")}, including its own, and needs ${need}. Enough nodes have acknowledged its cluster state.`,
  joined: ({ sids, master }) => `${shortServers(sids)} ${pluralForm(sids, "follows", "follow")} master S${master}.`,
  "another-master": ({ sid, other, version, otherVersion, yields }) =>
    `Master S${sid} is pinged by another master, S${other}, three times. Their cluster state versions are ${version} and ${otherVersion}: S${yields} must step down, because ${version === otherVersion ? "on a tie the master that sent the pings steps down" : "its state is older"}.`,
  sides: ({ sides }) => {
    if (sides.length === 0) return "There is no master.";
    const [only] = sides;
    if (only && sides.length === 1) {
      const others = without(only.nodes, only.master);
      return `S${only.master} is master${others.length === 0 ? ", with no followers" : `; ${shortServers(others)} ${pluralForm(others, "follows", "follow")}`}.`;
    }
    return `${sides.length} masters: ${sides.map(side).join("; ")}.`;
  },

  unaware: ({ masters }) =>
    `${shortServers(masters)} remain masters: each has removed the other side from its cluster, and pings only its own nodes (NodesFaultDetection). A node looking for a master would find both, but no node is looking.`,
  overlaps: () => "Two masters at once",
  overlap: ({ masters, from, to, cut, need, majority, eligible }) =>
    `${shortServers(masters)} were masters at the same time, from ${from} ms after the start ${to === null ? (cut ? "until the trace ends" : "to the end") : `to ${to} ms, for ${to - from} ms`}. ${
      need < majority
        ? `minimum_master_nodes is ${need}; with ${majority}, more than half of ${eligible}, two sides of a partition could not both have had enough nodes.`
        : "One of them had not yet noticed that its nodes were gone. It cannot change the cluster without enough of them."
    }`,

  others: () => "Why not the others",
  not: ({ why, than: master }) => {
    switch (why) {
      case "down":
        return "down";
      case "paused":
        return "paused";
      case "data-only":
        return "not master-eligible (an observer represents a data-only node here)";
      case "higher-id":
        return `higher id than S${master}`;
      case "older-state":
        return `older cluster state than that of S${master}; the id is compared only if the versions are equal`;
      case "late":
        return `not seen when S${master} was elected; no election is held while there is a master`;
      case "unseen":
        return `not seen by S${master}`;
    }
  },

  today: () =>
    "This is Zen discovery as in Elasticsearch 5.0 to 6.8. Up to 2.4 a master did not wait until enough nodes had acknowledged its cluster state. In 1.x it did not wait for joins either, and up to 1.3, nodes that had lost their master chose the next from their own list, without a ping. Elasticsearch 7 replaced Zen discovery (cluster.coordination.Coordinator). It maintains a voting configuration automatically, each node votes once per term, and a master needs the votes of more than half of that configuration. minimum_master_nodes no longer exists.",
  default: () =>
    "Elasticsearch had no minimum by default: without discovery.zen.minimum_master_nodes, one node was enough, and each side of a partition could have its own master. The default here is the recommended value, more than half of the master-eligible nodes. The ranking changed over time. Up to 1.3 only the lowest id counted (the option order: id here). 1.4 to 2.4 preferred nodes that had been in the cluster before, and 5.0 and later prefer the newest cluster state.",
  "left-out": () =>
    "Not simulated: shards and their copies, which receive the writes. Without a master, nodes refuse writes (discovery.zen.no_master_block). A master that shuts down cleanly notifies its nodes, and the election begins at once, as it does after a crash here. From 1.4 until a fix in May 2018, when two masters met, the one that was pinged stayed master, however old its cluster state. Simplified: ids are the sids (real node ids are random strings), and a master's pings also replace its nodes' pings to the master.",
};

/** Short reasons for a failed attempt, for table cells. */
const failures: Record<Extract<ZenFact, { kind: "again" }>["why"], (chosen: number) => string> = {
  refused: () => "refused",
  "no-answer": () => "no answer",
  crashed: (chosen) => `S${chosen} crashes`,
  "too-few-joins": () => "too few join",
  "failed-to-publish": () => "too few agree",
};

/** The English messages of Elasticsearch's full explanation and tables. */
export const en = {
  facts,
  decides:
    "the node with the newest cluster state, then the lowest id, if at least minimum_master_nodes are there (5.0 to 6.8)",

  each: (who: string, text: string) => `${who}: ${text}`,
  columns: ["node", "sees", "enough?", "chooses", "then"],
  enough: (have: number, need: number) => `${have}, ${need} needed`,
  chooses: ({ chosen, why, masters }: Pick<RoundFact, "chosen" | "why" | "masters">): string => {
    if (chosen === null) return "nobody";
    if (why === "named")
      return masters.length === 1 ? `S${chosen}, master` : `S${chosen} of masters ${serverCell(masters)}`;
    return why === "unreachable" ? `S${chosen}, no answer` : `S${chosen}`;
  },
  times: (count: number) => `${count} times`,
  /** Describes what `count` nodes did after a ping round. `event` is undefined if nothing else happened in the step. */
  came: (event: ZenEvent | undefined, count: number): string => {
    const verb = (stem: string) => (count === 1 ? `${stem}s` : stem);
    if (event === undefined) return `${verb("keep")} pinging`;
    if (event.type === "pinged") return `${verb("ping")} again`;
    if (event.type === "again") return failures[event.why](event.chosen);
    if (event.type !== "state") return "";
    if (event.to === "LEADING") return "is master";
    if (event.to === "DOWN") return "down";
    return event.master === undefined ? verb("follow") : `${verb("follow")} S${event.master}`;
  },
};

export type ZenFullMessages = typeof en;
