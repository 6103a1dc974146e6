import { en as board } from "../../../../locales/en/board.ts";
import { plural, pluralForm, sentence, shortServers } from "../../../../locales/en/grammar.ts";
import { parseSidList } from "../../../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../../../api/presenter-interface.ts";
import type { ZenFact } from "../../explain/explanation-types.ts";
import { en as onBoard } from "./board.ts";

/** The English messages of Elasticsearch's short explanation. */
export const en: ShortFactMessages<ZenFact> = {
  ...onBoard.reasons,
  master({ sid, sees: visibleNodes, newest, alike, need, eligible }) {
    if (visibleNodes.length === 1)
      return `S${sid} is the master: it sees no other master-eligible node, and needs none.`;
    const rule = newest === undefined ? "the lowest id" : `the newest cluster state (version ${newest})`;
    return `S${sid} is the master: it has ${rule} among ${shortServers(visibleNodes)}, which see each other${alike ? " and have equally new cluster states" : ""}. ${need} of ${eligible} master-eligible nodes ${pluralForm(need, "is", "are")} needed.`;
  },
  stays: ({ sid }) => `S${sid} is still the master: no election is held while there is one.`,
  two: ({ sides, need }) =>
    `There are ${sides.length} masters at once, ${shortServers(sides.map(({ master }) => master))}: each side of the split network had the required ${plural(need, "node")}.`,
  nobody: ({ most, need, eligible }) =>
    most >= need
      ? "There is no master: enough nodes see each other, but they had not agreed on one by the end."
      : need === 1
        ? "There is no master: no master-eligible node is up."
        : `There is no master: ${need} of ${eligible} master-eligible nodes must see each other, but at most ${most} do.`,
  step: ({ action }) =>
    sentence(
      Array.isArray(action["partition"])
        ? board.sides(action["partition"].map(parseSidList))
        : board.step(action, undefined),
    ),
  started: () => undefined,
  removed: () => undefined,
  elected: ({ sid, have }) =>
    have === 1 ? `S${sid} is the master.` : `S${sid} becomes the master with ${have} votes, including its own.`,
  joined: () => undefined,
  sides: () => undefined,
  today: () =>
    "Elasticsearch 7 replaced this: each node votes once per term, and the master needs more than half of the votes.",
  default: () => undefined,
  "left-out": () => undefined,
};
