/** Sentences about servers that run without an ensemble. */

import { list } from "../../../locales/en/grammar.ts";
import { hostsIn, listFor } from "../shared/containers.ts";
import { first, type Sentences, Servers } from "./common.ts";
import { joinServers, resyncFromLeader } from "./procedures.ts";

type StandAlone = Parameters<Sentences["stand-alone"]["cure"]>[0];

/** Returns the configuration change that makes the servers members of one ensemble. */
function describeChange({ unread, listed, image }: StandAlone): string {
  if (unread?.why === "later") return `Check that ${unread.read} now has the server lines.`;
  if (unread?.why === "elsewhere")
    return `Write the server lines into ${unread.read}, or make the start command use ${unread.file}.`;
  if (unread)
    return `The image writes ${unread.read} only if that file is missing. Copy the old file to a safe place, then remove the file from the volume or mount.`;
  const hosts = hostsIn(listed);
  if (image?.list)
    return `Give each container its own ${image.id} (1, 2, …), and all the same ${image.list}${hosts.length > 0 ? `: ${listFor(image.id, hosts)}` : ""}.`;
  const lines = list(hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888`)) || "the same server.N lines";
  return `Write ${lines} into zoo.cfg on every server (zkServer.sh prints the path after "Using config"), with initLimit=10 and syncLimit=5 if these are not set. Write each server's own number into the myid file in its dataDir.`;
}

export const standAlone: Sentences["stand-alone"] = {
  what: ({ sids, meant, hosts, unread, listed }) => {
    if (!meant) return `${first(sids)} runs stand-alone.`;
    const all = [...sids.map((sid) => `S${sid}`), ...hosts];
    const who = hosts.length > 0 ? list(all) : all.length > 0 ? Servers(sids) : first(sids);
    const runs = all.length > 1 ? `${who} each run stand-alone` : `${who} runs stand-alone`;
    if (listed) return `${runs}, though clients are to call ${list(listed)}.`;
    if (unread?.why === "elsewhere") return `${runs}: it reads ${unread.read}; the server lines are in ${unread.file}.`;
    if (unread?.why === "later") return `${runs}: ${unread.read} had no server lines when it started.`;
    if (unread) return `${runs}: the servers that ${unread.file} sets are not in ${unread.read}, which it reads.`;
    return `${runs}: there are no server lines in ${all.length > 1 ? "their" : "its"} configuration.`;
  },
  effect: ({ meant, sids, hosts }) => {
    if (!meant) return "There are no elections; when it fails, nobody is served.";
    return sids.length + hosts.length > 1
      ? "They are no ensemble: each has data of its own."
      : "It is no part of the ensemble, and has data of its own.";
  },
  cure: (finding) => {
    const { meant, sids, hosts } = finding;
    if (!meant) return "Nothing, if it is meant to be alone.";
    const change = describeChange(finding);
    if (sids.length + hosts.length > 1) return joinServers(change);
    // The other servers may be a working ensemble, which should stay up.
    return `If the other servers are already an ensemble with the data that you want, use procedure A. Otherwise use B.\nA: ${resyncFromLeader(sids, { hosts, change })}\nB: ${joinServers(change)}`;
  },
};
