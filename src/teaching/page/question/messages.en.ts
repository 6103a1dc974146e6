/** The form's own remarks. They also replace those of `simulate` that speak of flags, or tell who wins. */
import { pluralForm, servers } from "../../../core/messages/grammar.en.ts";
import type { ValueField } from "./question.ts";

export const messages = {
  severalLeaders: (sids: readonly number[]) => `${servers(sids)} are set to lead, but only one can; choose one leader`,
  allDown: "all servers are down, so there is nothing to run; let at least one server run",
  missingValues: (field: ValueField, sids: readonly number[]) =>
    `the result depends on the ${pluralForm(sids, field, `${field}s`)} of ${servers(sids)}; fill ${pluralForm(sids, "it", "them")} in`,
  orChooseOff: (reason: string, sid: number) =>
    `${reason}. If S${sid} is down from the start, choose “is down or off”, which needs no values`,
  bareHex: (zxid: string) => `"${zxid}" is not a zxid; if it is hexadecimal, write 0x${zxid}`,
  point: (zxid: string, epoch: number, counter: number) =>
    `note: ${zxid} is read as write ${counter} of epoch ${epoch}`,
  sidAsEpoch: ({ text, sid, counter }: Readonly<Record<"text" | "sid" | "counter", string>>) =>
    `note: ${text} is read as write ${counter} of epoch ${sid}. If you meant that S${sid} has zxid ${counter}, write only ${counter}, and do the same for the other servers`,
  tooFew: (running: number, total: number, need: number) =>
    `note: too few servers keep running (${running} of ${total}); a leader needs ${need}`,
};

export type FormMessages = typeof messages;
