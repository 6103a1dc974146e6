import { duration, pluralForm, shortServers } from "./grammar.en.ts";

export const messages = {
  resendsForever: (ms: number, sids: readonly number[], isPast = false) =>
    isPast
      ? `The same votes were sent again about every ${duration(ms)}, and ${shortServers(sids)} did not decide on a leader.`
      : `The same votes are sent again forever, about every ${duration(ms)}, and ${shortServers(sids)} never ${pluralForm(sids, "decides", "decide")} on a leader.`,
};

export type RepetitionMessages = typeof messages;
