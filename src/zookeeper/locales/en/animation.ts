import { duration, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Support } from "../../../trace/cluster/quorum.ts";

/** The last writes while there is a leader before the first step. */
export interface InitialWrites {
  /** Who lacks the leader's last write. */
  readonly behind: readonly number[];
  /** Who has later ones. */
  readonly ahead: readonly number[];
  readonly isSame: boolean;
  /** The leader's last one. */
  readonly write: string;
}

/** Captions of the film: at most 25 words. */
export const en = {
  first(leader: number, { behind, ahead, isSame, write }: InitialWrites): string {
    if (isSame) return `S${leader} leads, and all have the same writes.`;
    const lack =
      behind.length > 0 ? ` ${servers(behind)} ${pluralForm(behind, "lacks", "lack")} its last write, ${write}.` : "";
    return `S${leader} leads.${lack}${ahead.length > 0 ? ` ${servers(ahead)} ${pluralForm(ahead, "has", "have")} later writes.` : ""}`;
  },
  enough: ({ have, need, unit }: Support) =>
    `${have} ${unit === "votes" ? "" : "groups "}${pluralForm(have, "is", "are")} up; ${need} ${pluralForm(need, "is", "are")} needed.`,
  looking: (sids: readonly number[]) =>
    `${servers(sids)} ${pluralForm(sids, "looks", "look")} for a leader. Each votes for itself first.`,
  sent: "Each sends its vote to all others.",
  taken: (sids: readonly number[], to: number, vote: string, rule: "peerEpoch" | "zxid" | "sid" | "restart") => {
    const why = {
      peerEpoch: `S${to} has the higher epoch`,
      zxid: `S${to} has the newer last write`,
      sid: `the last writes are the same, and S${to} has the larger id`,
      restart: "they begin again, in a newer election",
    }[rule];
    return `${servers(sids)} ${pluralForm(sids, "changes", "change")} to S${to}'s vote ${vote}: ${why}.`;
  },
  refused: (keeps: readonly number[], sid: number, rule: "peerEpoch" | "zxid") =>
    `${servers(keeps)} ${pluralForm(keeps, "keeps its vote", "keep their votes")}: S${sid} has ${rule === "zxid" ? "an older last write" : "a lower epoch"}. Its larger id is never compared.`,
  majority: (sids: readonly number[], vote: string, count: string) =>
    `${servers(sids)} ${pluralForm(sids, "votes", "vote")} ${vote}: ${count}, which is enough.`,
  wait: (ms: number) => `They wait ${duration(ms)} for a better vote. None comes.`,
  leads: (leader: number, followers: readonly number[]) =>
    followers.length === 0
      ? `S${leader} leads.`
      : `S${leader} leads. ${servers(followers)} ${pluralForm(followers, "follows", "follow")}.`,
  fields: { epoch: "epoch", zxid: "last write (zxid)", sid: "id (sid)" },
  notCompared: "not compared",
};

export type AnimationMessages = typeof en;
