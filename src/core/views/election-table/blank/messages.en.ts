import { list, plural, pluralForm, shortServers } from "../../../messages/grammar.en.ts";
import { formatServerRanges } from "../../../text/format-lists.ts";

const verbs: Readonly<Record<string, readonly [one: string, many: string]>> = {
  fail: ["fails", "fail"],
  pause: ["pauses", "pause"],
  resume: ["continues", "continue"],
  wipe: ["loses its data", "lose their data"],
};

export const messages = {
  task: "Fill in each vote as (sid, zxid), and then each server's state",
  onlyAnswer: "Write only the answer in each gap.",
  rounds: "Round 1 has the votes before the servers exchange them, and round 2 afterwards.",
  counts: 'Under "votes", write the highest number of votes for one server.',
  states: "A state is LEADING, FOLLOWING, or LOOKING (the server finds no leader with a quorum).",
  laterSteps: "A server that is still LOOKING keeps its vote for the next step.",
  dash: 'Write "-" if a server is down or paused, or does not vote.',
  taskLabel: "Task: ",
  firstVote: "first vote",
  observers: (sids: readonly number[]) =>
    `${shortServers(sids)} ${pluralForm(sids, "is an observer", "are observers")} (OBSERVING instead of FOLLOWING).`,
  unfinishedWrite: (count: number, reach: readonly number[]) => {
    if (reach.length === 0) return `only the leader gets ${plural(count, "write")}`;
    return `the leader sends ${plural(count, "write")} only to ${shortServers(reach)}`;
  },
  /** `leaders` counts the servers that are not named. */
  leaderStep: (kind: string, leaders: number, others: readonly number[]) => {
    const oldLeaders = leaders === 1 ? "the previous leader" : `the ${leaders} previous leaders`;
    const who = kind === "fail" || kind === "pause" ? "the leader" : oldLeaders;
    const [one, many] = verbs[kind] ?? ["is back", "are back"];
    return `${list([who, ...formatServerRanges(others, "-")])} ${pluralForm(leaders + others.length, one, many)}`;
  },
};

export type BlankMessages = typeof messages;
