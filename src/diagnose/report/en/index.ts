/** English messages of the report, with those of all rules. */

import { list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Diagnosis, Doubt, LeaderChange, Leadership } from "../../model/diagnosis.ts";
import type { Severity } from "../../model/finding.ts";
import { duration, servedAfterRestart, timeOf } from "../../phrases/en/common.ts";
import { inPast } from "../../phrases/en/past-tense.ts";
import type { Messages } from "../../phrases/messages.ts";
import { messages as clientsMessages } from "../../rules/clients/messages.en.ts";
import { messages as containersMessages } from "../../rules/containers/messages.en.ts";
import { messages as dataMessages } from "../../rules/data/messages.en.ts";
import { messages as electionMessages } from "../../rules/election/messages.en.ts";
import { messages as generalMessages } from "../../rules/general/messages.en.ts";
import { messages as handshakeMessages } from "../../rules/handshake/messages.en.ts";
import { messages as identityMessages } from "../../rules/identity/messages.en.ts";
import { messages as membershipMessages } from "../../rules/membership/messages.en.ts";
import { messages as networkMessages } from "../../rules/network/messages.en.ts";
import { messages as processMessages } from "../../rules/process/messages.en.ts";
import { messages as replicationMessages } from "../../rules/replication/messages.en.ts";
import { messages as settingsMessages } from "../../rules/settings/messages.en.ts";
import { messages as startupMessages } from "../../rules/startup/messages.en.ts";
import { messages as statusMessages } from "../../rules/status/messages.en.ts";
import { messages as storageMessages } from "../../rules/storage/messages.en.ts";
import { messages as topologyMessages } from "../../rules/topology/messages.en.ts";
import { doubtText } from "./undecided.ts";

const findings: Messages = {
  ...clientsMessages,
  ...containersMessages,
  ...dataMessages,
  ...electionMessages,
  ...generalMessages,
  ...handshakeMessages,
  ...identityMessages,
  ...membershipMessages,
  ...networkMessages,
  ...processMessages,
  ...replicationMessages,
  ...settingsMessages,
  ...startupMessages,
  ...statusMessages,
  ...storageMessages,
  ...topologyMessages,
};

/** Everything a diagnosis says, in English. The other languages have the same keys. */
export const texts = {
  findings,
  /** A sentence about a server of which no id is known: it has "S-1" for it. `isFirst`: it is the first of three. */
  nameless: (text: string, isFirst: boolean) =>
    text
      .replace(/^(?:Servers? )?S-1\b/, isFirst ? "A server" : "It")
      .replace(/^Leader S-1\b/, "A leader")
      .replace(/\bleader S-1\b/gi, "the leader")
      .replace(/\bserver\.-1\b/g, "server.N")
      .replace(/\bS-1\b/g, "the server"),
  /** Of what kept a server from its start, where it has started since. */
  past: { what: inPast, effect: servedAfterRestart, cure: "None is needed: it was mended." },
  /** Of what passed by itself. */
  over: {
    effect: (sids: readonly number[]) =>
      `That is over: in the end ${sids.length === 0 ? "all" : servers(sids)} ${pluralForm(sids, "serves", "serve")}.`,
    cure: (text: string) => `If it comes again: ${text}`,
  },
  effect: (text: string) => `Effect: ${text}`,
  cure: (text: string) => `Cure: ${text}`,
  notes: "Notes",
  /** How bad it is, and when it was seen; "" where that is not known. */
  /** How bad it is, when it was seen, and who else has the same. */
  weight: (severity: Severity, seen: string, others: readonly number[]) => {
    const weight = [{ error: "Error", warning: "Warning", note: "Note" }[severity], seen].filter(Boolean).join(", ");
    return others.length === 0
      ? weight
      : `${weight}; ${servers(others)} ${pluralForm(others, "reports", "report")} the same`;
  },
  /** When a line came first and last, and how often. */
  seen: (from: string, to: string, count: number) =>
    count === 1 ? `at ${from}` : `first ${from}, last ${to}, ${count} times`,
  /** The closing line, or the only one; null where it is not known whether there are problems. */
  looked: (
    problems: number | null,
    { logs, configs, myids, answers, dataFiles, servers: sids, elections }: Diagnosis["looked"],
  ) => {
    const parts = [
      ...(logs > 0 ? [`${plural(logs, "log")}${sids.length > 0 ? ` of ${plural(sids.length, "server")}` : ""}`] : []),
      ...(configs > 0 ? [plural(configs, "configuration")] : []),
      ...(myids > 0 ? [plural(myids, "myid file")] : []),
      ...(answers > 0 ? [plural(answers, "answer")] : []),
      ...(dataFiles > 0 ? [plural(dataFiles, "data file")] : []),
    ];
    const what = problems === 0 ? "No problem" : plural(problems ?? 0, "problem");
    return `${problems === null ? "Looked at" : `${what} found in`} ${list(parts)}${elections > 0 ? ` (${plural(elections, "election")})` : ""}.`;
  },
  /** Where logs of several were given, the first line; and the title of each. */
  ensembles: (names: readonly string[]) =>
    `These are logs of ${names.length} ensembles, and each is told by itself: ${list(names)}.`,
  ensemble: (name: string) => `Ensemble ${name}`,
  undecided: (why: string) => `Not decided: ${why}`,
  /** Between two sentences. */
  space: " ",
  /** Who serves, and of whom nothing is known. */
  service: ({ leader, elected, isSeen, following, missing, missingSince, unlogged }: Leadership) => {
    const follow =
      following.length === 0 ? "" : `, ${servers(following)} ${pluralForm(following, "follows", "follow")}`;
    const gone =
      missingSince === null
        ? `${pluralForm(missing, "is", "are")} missing`
        : `${pluralForm(missing, "has", "have")} been gone since ${timeOf(missingSince)}`;
    const away = missing.length === 0 ? "" : `; ${servers(missing)} ${gone}`;
    const led =
      leader === null
        ? elected === null
          ? isSeen
            ? "By their own answers one server leads, and the others follow."
            : "As the logs end, nobody is shown to lead with a quorum."
          : `As the logs end, S${elected} is elected, but no quorum is shown to follow it.`
        : `${isSeen ? "As the logs end" : "By its own log"}, S${leader} leads${follow}${away}.`;
    const unseen = unlogged.length === 0 ? "" : `There is no log of ${servers(unlogged)}.`;
    return [led, unseen].filter(Boolean).join(" ");
  },
  /** Why nothing can be said for sure, and how to get what is missing. */
  doubt: (doubt: Doubt, service: Leadership) => doubtText(doubt, service),
  /** Many changes as one line. */
  changes: (count: number, from: string, to: string, longestMs: number) =>
    `The leader changed ${count} times, from ${from} to ${to}${longestMs === 0 ? "" : `; service was gone for up to ${duration(longestMs)}`}. --json has them all.`,
  change: (at: string, { leader, before, recoveryMs }: LeaderChange) =>
    `${at}  ${before === null ? `S${leader} was elected` : before === leader ? `S${leader} was elected again` : `the leader changed to S${leader}`}${recoveryMs === null ? "" : `; service was back after ${recoveryMs < 10_000 ? `${recoveryMs} ms` : duration(recoveryMs)}`}.`,
};

/** What a language must provide to tell a diagnosis. */
export type DiagnoseMessages = typeof texts;
