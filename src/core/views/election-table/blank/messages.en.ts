import { plural, pluralForm, shortServers } from "../../../messages/grammar.en.ts";

export const messages = {
  task: "Fill in each vote as (sid, zxid), and then each server's state",
  result: "result",
  observers: (sids: readonly number[]) =>
    `${shortServers(sids)} ${pluralForm(sids, "is an observer", "are observers")}.`,
  unfinishedWrite: (count: number, reach: readonly number[]) => {
    if (reach.length === 0) return `only the leader gets ${plural(count, "write")}`;
    return `the leader sends ${plural(count, "write")} only to ${shortServers(reach)}`;
  },
};

export type BlankMessages = typeof messages;
