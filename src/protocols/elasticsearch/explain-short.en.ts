import { texts as electionTable } from "../../messages/election-table.en.ts";
import { plural, sentence, shortServers } from "../../messages/grammar.en.ts";
import { parseSidList } from "../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../presenter.ts";
import { texts as inTable } from "./election-table.en.ts";
import type { ZenFact } from "./explain/explanation-types.ts";

export const texts: ShortFactMessages<ZenFact> = {
  ...inTable.reasons,
  master({ sid, sees: visibleNodes, newest, alike, need, eligible }) {
    if (visibleNodes.length === 1)
      return `S${sid} is the master: it sees no other master-eligible node, and an election needs only one node.`;
    const rule = newest === undefined ? "the lowest id" : `the newest cluster state (version ${newest})`;
    return `S${sid} is the master: it has ${rule} among ${shortServers(visibleNodes)}. These nodes see each other${alike ? " and have the same cluster state version" : ""}. An election needs ${need} of the ${eligible} master-eligible nodes.`;
  },
  stays: ({ sid }) => `S${sid} is still the master. No election is held while there is a master.`,
  two: ({ sides, need, majority }) =>
    `${shortServers(sides.map(({ master }) => master))} are masters at the same time. ${need < majority ? `A master needs only ${plural(need, "node")}, and each side of the split network had enough nodes.` : "One master has not yet noticed that the other nodes no longer follow it."}`,
  nobody: ({ most, need, eligible }) =>
    most >= need
      ? "There is no master. Enough nodes see each other, but the run ended before they agreed on a master."
      : need === 1
        ? "There is no master: no master-eligible node is up."
        : `There is no master. An election needs ${need} of the ${eligible} master-eligible nodes, but no node sees more than ${most}, including itself.`,
  step: ({ action }) =>
    sentence(
      Array.isArray(action["partition"])
        ? electionTable.sides(action["partition"].map(parseSidList))
        : electionTable.step(action, undefined),
    ),
  started: () => undefined,
  removed: () => undefined,
  elected: ({ sid, have }) =>
    have === 1 ? `S${sid} is the master.` : `S${sid} becomes the master with ${have} votes, including its own.`,
  joined: () => undefined,
  sides: () => undefined,
  today: () =>
    "Elasticsearch 7 and later use a different algorithm. Each node votes once per term, and a master needs more than half of the votes.",
  default: () => undefined,
  "left-out": () => undefined,
};
