/** Sentences about servers that have no part in an ensemble which has a leader. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import { duration, first, leaderName, type Sentences } from "./common.ts";

export const leftOutFinding: Pick<Sentences, "left-out"> = {
  "left-out": {
    what: ({ sids, leader, ms, why }) => {
      const looks = `${first(sids)} has looked for a leader for ${duration(ms)}`;
      const led = leader === null ? "others follow one" : `S${leader} leads`;
      switch (why?.is) {
        case "few":
          return `${looks}: S${leader} was elected, and ${why.followers.length === 0 ? "nobody" : `only ${servers(why.followers)}`} is heard to follow it, which is no quorum.`;
        case "leads":
          return `${first(sids)} has taken itself for the leader for ${duration(ms)}, and nobody follows it: ${led}, with a quorum.`;
        case "old-list":
          return `${looks}, though ${led}: it calls ${servers(why.removed)}, which ${pluralForm(why.removed, "was", "were")} removed.`;
        case "rounds":
          return `${looks}, though ${led}; the others answer with different rounds (${list(why.rounds.map(({ sid, round }) => `S${sid} ${round}`))}), which it does not count together.`;
        default:
          return `${looks}, though ${led}.`;
      }
    },
    effect: ({ sids, leader, why }) => {
      if (why?.is === "few")
        return `Nobody is served until S${leader} gives up, after initLimit ticks; then the next election begins.`;
      return why?.is === "leads"
        ? `S${sids[0]} serves nobody, and can write nothing: there are not two ensembles.`
        : `S${sids[0]} serves nobody and does not count towards a quorum.`;
    },
    cure: ({ sids, leader, why }) => {
      switch (why?.is) {
        case "old-list":
          return `The member list of S${sids[0]} is old. Keep a copy of its dynamic file. Then copy the server lines of a server that serves (its newest dynamic file) into the dynamic file of S${sids[0]}, and restart S${sids[0]}.`;
        case "few":
          return `${why.unheard.length === 0 ? "" : `Start ${servers(why.unheard)}, or see why ${pluralForm(why.unheard, "it is", "they are")} not heard. `}The next election mends the rest; a long initLimit delays it: 10 will do as a rule.`;
        case "leads":
          return `Wait for initLimit ticks: it gives up then, and follows ${leader === null ? "the other" : `S${leader}`}. If it does not, restart S${sids[0]}.`;
        case "rounds":
          return `Restart ${leaderName(leader)} at a quiet hour, while all others run: after an election all have the same round. Leave the data as they are. 3.4.4 and later do without (ZOOKEEPER-1514).`;
        case "waits":
          return `Wait, or restart S${sids[0]}: it last asked before there was a leader, and asks again in ${duration(why.asksInMs)}.`;
        default:
          return `Check that S${sids[0]} and ${leader === null ? "the others" : `S${leader}`} reach each other's election and quorum ports, and have the same server lines.`;
      }
    },
  },
};
