/** English messages of the topology rules. */

import { list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { PortUse } from "../../model/findings/configs.ts";
import { first, portPurposes, Servers } from "../../phrases/en/common.ts";
import { oneAtATime, separateDataDirs } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";
import { twoPorts } from "../../phrases/shared/addresses.ts";

const portUseText = ({ id, what }: PortUse) =>
  id === null ? `the ${portPurposes[what]}` : `the ${portPurposes[what]} of S${id}`;

export const messages: Messages<
  | "even-ensemble"
  | "groupless"
  | "observer-untold"
  | "observer-votes"
  | "port-collision"
  | "shared-folder"
  | "tiny-ensemble"
  | "weightless-group"
> = {
  "even-ensemble": {
    what: ({ participants }) => `The ensemble has an even number of voting servers, ${participants}.`,
    effect: ({ participants: n }) =>
      `A quorum needs ${n / 2 + 1}, so ${n / 2 - 1} may fail: no more than with ${n - 1}.`,
    cure: ({ participants: n }) => `Use ${n - 1} or ${n + 1}, or make one an observer.`,
  },
  groupless: {
    what: ({ ids, weightsOnly }) =>
      weightsOnly
        ? "The configuration has weights, but no groups."
        : `The configuration has groups, but ${servers(ids)} ${pluralForm(ids, "is", "are")} in none of them.`,
    effect: () =>
      "The server does not start. With groups or weights, every voting server must be in exactly one group.",
    cure: ({ ids, weightsOnly }) =>
      weightsOnly
        ? `Add group.1=${ids.join(":")} on all servers, or remove the weight lines.`
        : `Add ${servers(ids)} to a group.N line on all servers.`,
  },
  "observer-untold": {
    what: ({ sids }) => `${first(sids)} is an observer by its server line; peerType=observer is not set.`,
    effect: () => "It observes all the same; ZooKeeper logs a warning at each start.",
    cure: () => "Set peerType=observer in its zoo.cfg.",
  },
  "observer-votes": {
    what: () => "A server has peerType=observer, but its server line does not say :observer.",
    effect: () => "The list of servers decides: it votes, and counts towards the quorum.",
    cure: () => "Write :observer at the end of its server line, on every server.",
  },
  "port-collision": {
    what: ({ host, port, uses: all, lines }) =>
      lines
        ? `${list(lines.map((id) => `server.${id}`))} ${lines.length > 1 ? "each name" : "names"} port ${port} twice: followers and elections each need their own.`
        : `Port ${port} of ${host} is given ${all.length > 2 ? `${all.length} times` : "twice"}: ${list(all.map(portUseText))}.`,
    effect: () => "Only one can listen there; the other does not start or has no part in elections.",
    cure: ({ lines, port }) =>
      lines
        ? `Write ${lines.length > 1 ? "each" : "it"} as server.N=HOST:${twoPorts(port)} on all servers, open both ports in their firewalls, then restart the servers ${oneAtATime}.`
        : "Correct the host of one, or give each its own port.",
  },
  "shared-folder": {
    what: ({ sids, folder }) =>
      `${sids.length < 2 ? "Several servers" : Servers(sids)} are on one host, and keep their data in one folder: ${folder}.`,
    effect: () => "There is one myid file for all, and they overwrite each other's data.",
    cure: ({ sids, folder }) => separateDataDirs(sids, folder),
  },
  "tiny-ensemble": {
    what: ({ participants }) => `The ensemble has ${plural(participants, "voting server")}.`,
    effect: ({ participants }) =>
      participants === 2 ? "Both are needed: when one fails, nobody is served." : "When it fails, nobody is served.",
    cure: () => "Use three.",
  },
  "weightless-group": {
    what: ({ group, ids }) => `Every server of group ${group} (${servers(ids)}) has weight 0.`,
    effect: () => "The group has no say in elections, and none of them can lead.",
    cure: () => "Give at least one of them a weight, or make them observers.",
  },
};
