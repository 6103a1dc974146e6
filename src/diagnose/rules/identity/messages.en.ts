/** English messages of the identity rules. */

import { capitalize, list, pluralForm, servers, spellOutCount } from "../../../locales/en/grammar.ts";
import { first } from "../../phrases/en/common.ts";
import { moveDataDir, nameServers, oneAtATime, restart } from "../../phrases/en/procedures.ts";
import { copiesOf, oneByOne } from "../../phrases/en/replicas.ts";
import type { Messages } from "../../phrases/messages.ts";
import { partedPlaces } from "../../phrases/shared/addresses.ts";

export const messages: Messages<
  | "addresses-exchanged"
  | "duplicate-sid"
  | "id-not-read"
  | "ids-moved"
  | "myid-missing"
  | "myid-not-number"
  | "not-in-list"
> = {
  "addresses-exchanged": {
    what: ({ sids, peers }) => `${first(sids)} has the addresses of ${servers(peers)} exchanged.`,
    effect: () =>
      "It takes each for the other: its votes go to the wrong server, and it follows one that does not lead. So one of them may find no leader.",
    cure: ({ sids, peers }) =>
      `Correct ${list(peers.map((sid) => `server.${sid}`))} in zoo.cfg of ${first(sids)}, as the others have them, or its /etc/hosts; then ${restart(sids)}.`,
  },
  "duplicate-sid": {
    what: ({ sids, how, files, scaled }) => {
      if (how === "connection") return `${first(sids)} is called by a server with its own id.`;
      if (scaled) return `The ${copiesOf(scaled)} all have the id S${sids[0]}.`;
      return how === "logs"
        ? `${capitalize(spellOutCount(files.length))} servers run with the id ${sids[0]}: ${list(files)}.`
        : sids.length > 1
          ? `The ids ${servers(sids)} are each given twice: ${list(partedPlaces(files))}.`
          : `The id S${sids[0]} is given ${files.length > 2 ? `${spellOutCount(files.length)} times` : "twice"}: ${list(partedPlaces(files))}.`;
    },
    effect: ({ sids, free }) => {
      const nobody = free.length === 0 ? "" : ` No server has the ${pluralForm(free, "id", "ids")} ${servers(free)}.`;
      return sids.length > 1
        ? `Only one of each two has a part in elections.${nobody}`
        : `Only one of them has a part in elections; the others take each for S${sids[0]}.${nobody}`;
    },
    cure: ({ how, setup, scaled }) =>
      setup && scaled
        ? oneByOne(scaled, setup)
        : setup
          ? `Give each container its own ${setup.id}. Where a volume keeps a myid file, correct that, too: an image does not write it anew.`
          : how === "connection"
            ? "Compare the myid files of all servers (in containers ZOO_MY_ID). If each id is there once, it calls itself: the host name of another one has its address there (/etc/hosts, DNS), or another has 0.0.0.0 as its own address, which 3.5.0 to 3.5.7 and 3.6.0 do not bear."
            : `Correct the myid files (in containers ZOO_MY_ID) so that each id is there once, then restart the servers that had the wrong id, ${oneAtATime}.`,
  },
  "id-not-read": {
    what: ({ sids, host, file, how }) => {
      const who = host === "" ? "A server" : `The server on ${host}`;
      const now = `${who} runs as S${sids[0]}, though its myid file says ${file}`;
      if (how === "changed") return `${now} now: it has not been restarted since that was changed.`;
      return how === "elsewhere"
        ? `${now}, and said so before it started: it reads another file.`
        : `The log is that of S${sids[0]}, and the myid file says ${file}.`;
    },
    effect: ({ sids, file, how }) =>
      how === "unknown"
        ? `Either the file is that of another server, or it was changed, and the server still runs as S${sids[0]}.`
        : `It takes the address and the votes of S${sids[0]} for its own, and nobody is S${file}.`,
    cure: ({ sids, host, how }) => {
      const where = host === "" ? "" : ` on ${host},`;
      if (how === "changed")
        return `A server reads myid only at its start, so${where} ${restart(sids)}. The file need not be changed.`;
      return how === "elsewhere"
        ? "See which dataDir the zoo.cfg names with which it was started (ps shows its path): the myid file there counts."
        : `If the file belongs to ${nameServers(sids)} and is right, ${restart(sids)}: a server reads myid only at its start.`;
    },
  },
  "ids-moved": {
    what: ({ hosts }) =>
      `${hosts.length === 1 ? "A server has the id of another one" : "Servers have each other's ids"}: ${list(hosts.map(({ host, id, wanted }) => `${host} has ${id} in place of ${wanted}`))}.`,
    effect: () =>
      "Each takes the address of another server for its own: it cannot listen there, or is taken for that one, and has no part in elections.",
    cure: ({ hosts }) =>
      `Stop ZooKeeper on ${list(hosts.map(({ host }) => host))}, write ${list(hosts.map(({ host, wanted }) => `${wanted} into myid on ${host}`))}, and start those servers again; remove no data. Where disks or volumes changed places, bind each to its own host or pod, or it comes again.`,
  },
  "myid-missing": {
    what: ({ sids }) => `${first(sids)} finds no myid file.`,
    effect: () => "It does not start.",
    cure: ({ sids, cut, swept, variable }) =>
      variable
        ? `The image writes it from ${variable} into its own data folder, and the zoo.cfg that is mounted has another dataDir: set that to the folder of the image (/data in the official one), and mount the volume there.`
        : swept
          ? `The system may have emptied /tmp at boot, which removes both myid and the data.${moveDataDir(sids)}`
          : cut
            ? "Write / or \\\\ in the dataDir of zoo.cfg: a single \\ is lost there, and the path is another one."
            : "Write the server's id into the file myid in its dataDir.",
  },
  "myid-not-number": {
    what: ({ sids, found, field, variable }) =>
      field
        ? `${variable} is set to ${field} of the pod, and "${found}" is no number.`
        : `${sids.length === 0 ? "A myid file" : `The myid file of S${sids[0]}`} ${found === "" ? "is empty" : `holds no number: "${found}"`}.`,
    effect: () => "The server does not start.",
    cure: ({ sids, found, variable, field }) =>
      field
        ? `Take the number of the pod (fieldPath: metadata.labels['apps.kubernetes.io/pod-index'], from Kubernetes 1.28 on), or the end of its host name in its start command (\${HOSTNAME##*-}). It counts from 0, and so must the server lines. Then copy the wrong myid file of ${nameServers(sids)} to a safe place, and remove only that file from dataDir: the image does not overwrite an existing one.`
        : found.startsWith("ï»¿")
          ? "Save myid without a byte-order mark (BOM), as echo 1 > myid does."
          : variable
            ? `Give ${variable} a number, that of its own server line (of a pod its start command can take it from the end of the host name). Then copy the wrong myid file of ${nameServers(sids)} to a safe place, and remove only that file from dataDir: the image does not overwrite an existing one.`
            : "Write the server's id, digits only and no blank, into the first line of myid.",
  },
  "not-in-list": {
    what: ({ ids, listed }) =>
      `${servers(ids)} ${pluralForm(ids, "does not find its own id", "do not find their own ids")} in the list of servers${listed.length === 0 ? "" : ` (${servers(listed)})`}.`,
    effect: ({ ids }) => `${servers(ids)} ${pluralForm(ids, "does", "do")} not start.`,
    cure: ({ id, ids, setup, dynamic, refused, removed, pods, listed }) => {
      if (pods)
        return pods.from === pods.wanted
          ? `The StatefulSet ${pods.set} has ${pods.count} pods: list all of them (server lines, or --servers), or set replicas: ${listed.length}.`
          : `The start script gives ${pods.set}-0 the id ${pods.from}, and its line is server.${pods.wanted}: let it write the number of the pod${pods.wanted === 0 ? "" : ` plus ${pods.wanted}`} into myid.`;
      if (refused)
        return `If ${servers(ids)} ${pluralForm(ids, "was", "were")} to join by the change that was refused, see there, and ask for it again. If not, correct ${pluralForm(ids, "its myid file", "their myid files")}.`;
      if (setup?.isNumbered)
        return `${setup.list} numbers its addresses from 1: ${setup.id === "ZOO_SERVER_ID" ? `write the id behind each, as HOST:2888:3888::${id}, or set` : "set"} ${setup.id} to the place of the server in that list.`;
      if (setup)
        return `Correct ${setup.id}, or add the missing ${pluralForm(ids, "server", "servers")} to ${setup.list}, alike on all.`;
      if (removed)
        return `It was a member before, so its myid file is right. To have it back, write server.${id} into the list that it reads, beside the members, start it, and add it in zkCli.sh on one of them: reconfig -add "server.${id}=…"; without reconfiguration write it into zoo.cfg on every server. If it is to stay away, do not start it.`;
      if (dynamic)
        return `Correct ${pluralForm(ids, "its myid file", "their myid files")}. If S${id} is to join, write server.${id} into the dynamic file that it reads, beside the members, start it, and add it in zkCli.sh on one of them: reconfig -add "server.${id}=…".`;
      return `Correct ${pluralForm(ids, "its myid file", "their myid files")}, or add ${list(ids.map((one) => `server.${one}`))} to zoo.cfg on every server.`;
    },
  },
};
