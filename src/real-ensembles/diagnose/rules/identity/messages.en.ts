import { formatPodCommand } from "../../../../core/formats/containers/images.ts";
import { capitalize, list, pluralForm, spellOutCount } from "../../../../core/messages/grammar.en.ts";
import { type Advice, advice, command, numberSteps } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { shortenFileLabels } from "../../messages/format.ts";
import type { Names } from "../../messages/names.ts";
import {
  copiesOf,
  correctOldMyid,
  reconfigNeeds,
  serverListFile,
  uniqueReplicaIdsFix,
  verb,
} from "../../messages/phrases.en.ts";
import { moveDataDir } from "../../messages/procedures.en.ts";
import { initial, launch, restart, restartInTurn, start, startAgain, stop } from "../../messages/steps.en.ts";
import { hasByteOrderMark } from "../../parse/setting-mistakes.ts";

/** Some images do not overwrite the old myid file. */
function recreateMyid(names: Names, sids: readonly number[], correction: string): Advice {
  return numberSteps([
    correction,
    `Copy the myid file of ${names.affected(sids)} to a safe place, then remove only that file from dataDir. Otherwise the invalid id may stay, because some images do not overwrite an existing myid file.`,
  ]);
}

function addByReconfig(names: Names, id: number, file: string): Advice {
  return numberSteps([
    `Add server.${id} to the ${file} that ${names.of(id)} reads, next to the lines of the current members.`,
    advice`${initial(start(names, [id]))}.`,
    advice`Connect zkCli.sh to a current member, and run ${command(`reconfig -add "server.${id}=…"`)}. ${reconfigNeeds}`,
  ]);
}

export const messages = {
  "addresses-exchanged": {
    what: ({ sids, peers }, names) =>
      `${names.first(sids)} uses the wrong addresses for ${names.of(peers)}: the addresses are swapped.`,
    effect: ({ sids }, names) =>
      `${names.subject(sids)} ${verb(sids, "sends", "send")} votes to the wrong server, and ${verb(sids, "tries", "try")} to follow a server that is not the leader. As a result, one of the servers may find no leader.`,
    fix: ({ sids, peers }, names) =>
      numberSteps([
        `On ${names.affected(sids)}, correct ${list(peers.map((sid) => `server.${sid}`))} in zoo.cfg to match the other servers, or correct /etc/hosts.`,
        advice`${initial(restart(names, sids))}.`,
      ]),
  },
  "duplicate-sid": {
    what: ({ sids, how, files, scaled, correctedTo }, names) => {
      if (correctedTo)
        return `${names.of(correctedTo)} ${pluralForm(correctedTo, "was", "were")} started with the id ${sids[0]}, which another server also had.`;
      if (how === "connection") return `${names.first(sids)} received a connection from a server with the same id.`;
      if (scaled) return `The ${copiesOf(scaled)} all have the id ${sids[0]}.`;
      if (how === "logs")
        return `${capitalize(spellOutCount(files.length))} servers run with the id ${sids[0]}. Their log lines come from ${list(files)}.`;
      if (sids.length > 1)
        return `The ids ${list(sids)} are each used more than once. They are set in ${list(shortenFileLabels(files))}.`;
      return `The id ${sids[0]} is used ${files.length > 2 ? `${spellOutCount(files.length)} times` : "twice"}. It is set in ${list(shortenFileLabels(files))}.`;
    },
    effect: ({ free }) =>
      `If several servers have the same id, only one of them can take part in elections.${free.length === 0 ? "" : ` No server has the ${pluralForm(free, "id", "ids")} ${list(free)}.`}`,
    fix: ({ how, setup, scaled }, names, { mayHave }) => {
      if (setup && scaled) return advice`${uniqueReplicaIdsFix(scaled, setup)} ${correctOldMyid}`;
      if (setup) return `Give each container its own ${setup.id}. ${correctOldMyid}`;
      if (how === "connection")
        return numberSteps([
          "Compare the myid files of all servers (ZOO_MY_ID in containers), and correct any duplicate.",
          advice`If you changed a file, ${restart(names, [], "restart that server")}.`,
          "If all ids are unique, the server is connecting to itself. Check whether another server's host name resolves to this server's address (/etc/hosts, DNS).",
          mayHave("announces-wildcard")
            ? "Check whether another server has 0.0.0.0 in its own server line. That address does not work in ZooKeeper 3.5.0 to 3.5.7, or in 3.6.0."
            : "",
        ]);
      return numberSteps([
        "Correct the myid files (ZOO_MY_ID in containers), so that each id is used once.",
        advice`${restartInTurn("Restart the servers that had a wrong id")}.`,
      ]);
    },
  },
  "id-not-read": {
    what: ({ sids, host, file, how }, names) => {
      const mismatch = `${host === "" ? "A server" : `The server on ${host}`} runs as ${names.of(sids[0])}, but its myid file says ${file}`;
      if (how === "changed") return `${mismatch}. The server has not been restarted since the myid file changed.`;
      return how === "elsewhere"
        ? `${mismatch}. The file has not changed since the server started, so the server must have read a different myid file.`
        : `The log is from ${names.of(sids[0])}, but the myid file says ${file}.`;
    },
    effect: ({ sids, file, how }, names) =>
      how === "unknown"
        ? `Either the myid file belongs to another server, or the file was changed and the server still runs as ${names.of(sids[0])}.`
        : `The server uses the address of ${names.of(sids[0])} and votes as ${names.of(sids[0])} instead of ${names.of(file)}. No server runs as ${names.of(file)}.`,
    fix: ({ sids, host, how }, names) => {
      const where = host === "" ? "" : ` on ${host},`;
      if (how === "changed")
        return advice`To load the new id,${where} ${restart(names, sids)}. Keep the myid file as it is.`;
      return how === "elsewhere"
        ? "Find the zoo.cfg that the server was started with (ps shows its path). Correct the myid file in the dataDir of that zoo.cfg."
        : advice`Check whether the myid file and the log come from the same server. If so, the server still uses its old id, because it reads myid only at startup.\nIf the server should use the id from the myid file, ${restart(names, sids)}.`;
    },
  },
  "ids-moved": {
    what: ({ hosts }) =>
      `${hosts.length === 1 ? "A server has the id of another server" : "Servers have each other's ids"}: ${list(hosts.map(({ host, id, wanted }) => `${host} has the id ${id} instead of ${wanted}`))}.`,
    effect: () =>
      "A server with the wrong id takes no part in elections. Either it fails to listen on the address that belongs to that id, or the other servers confuse it with the real owner of the id.",
    fix: ({ hosts }) =>
      numberSteps([
        advice`${stop(
          hosts.map(({ id }) => id),
          `Stop ZooKeeper on ${list(hosts.map(({ host }) => host))}`,
        )}.`,
        `Correct the myid files: write ${list(hosts.map(({ host, wanted }) => `the id ${wanted} on ${host}`))}. Do not remove any data.`,
        advice`${launch("Start ZooKeeper")} on ${list(hosts.map(({ host }) => host))} again.`,
        "If disks or volumes were swapped, bind each disk or volume to its own host or pod, so that the problem does not return.",
      ]),
  },
  "myid-missing": {
    what: ({ sids }, names) => `${names.first(sids)} cannot find its myid file.`,
    effect: () => "The server does not start.",
    fix: ({ sids, cut, swept, variable }, names, { hasStartOrder }) => {
      if (swept)
        return advice`${explainImageMyid(variable)}On a new server, write its id into the file myid in its dataDir. Otherwise a cleanup of /tmp has probably removed myid, and perhaps the data:${moveDataDir(names, sids, hasStartOrder)}`;
      if (cut)
        return "In zoo.cfg, separate the folders in the dataDir path with / or \\\\. Java ignores a single backslash, so the server reads a different path.";
      const restoreMyid = `${explainImageMyid(variable)}If the server ran before, first check that its data volume is mounted. If the file is still missing, write the server's id into the file myid in its dataDir.`;
      if (hasStartOrder) return advice`${restoreMyid}\nThen ${startAgain(names, sids)}.`;
      return advice`${restoreMyid}\nIf no data was lost, or the other servers have a leader, ${startAgain(names, sids)}. Otherwise, run diagnose with the data directories of all servers.`;
    },
  },
  "myid-not-number": {
    what: ({ sids, found, field, variable }, names) =>
      field
        ? `${variable} is set to the pod's ${field}. The resulting value "${found}" is not a number.`
        : `${sids.length === 0 ? "A myid file" : `The myid file of ${names.of(sids[0])}`} ${found === "" ? "is empty" : `does not contain a number: "${found}"`}.`,
    effect: () => "The server does not start.",
    fix: ({ sids, found, variable, field }, names) => {
      if (field)
        return recreateMyid(
          names,
          sids,
          `Use the pod's number as the id. From Kubernetes 1.28, use fieldPath: metadata.labels['apps.kubernetes.io/pod-index']. Or use \${HOSTNAME##*-} in the start command. Pod numbers start at 0, so the server lines must start at server.0.`,
        );
      if (hasByteOrderMark(found))
        return advice`Save myid without a byte-order mark (BOM), for example with ${command("echo 1 > myid")}.`;
      return variable
        ? recreateMyid(
            names,
            sids,
            `Set ${variable} to the number N in the server's own server.N line. In a pod, the start command can take the number from the end of the host name.`,
          )
        : "Write the server's id into the first line of myid. Use only digits, with no spaces.";
    },
  },
  "not-in-list": {
    what: ({ id, ids, listed, correctedTo, pods }, names) => {
      if (pods?.lines)
        return `The workload ${pods.set} has ${pods.count} pods, but the server list has only ${pods.lines} of them.`;
      const members = listed.length === 0 ? "" : ` (${names.of(listed)})`;
      if (correctedTo)
        return `${names.of(correctedTo)} was started with the id ${id}, which is not in the server list${members}.`;
      return `${names.of(ids)} ${pluralForm(ids, "is", "are")} not in the server list${members}.`;
    },
    effect: ({ ids, pods }, names) =>
      pods?.lines
        ? "A pod without a server line cannot join the ensemble."
        : `${names.of(ids)} ${pluralForm(ids, "does", "do")} not start.`,
    fix: ({ id, ids, setup, dynamic, refused, removed, pods }, names) => {
      const myids = `the myid ${pluralForm(ids, "file", "files")} of ${names.of(ids)}`;
      if (pods?.lines)
        return `Set "replicas: ${pods.lines}". To grow the ensemble, raise replicas and extend the server list together, by one server at a time: several empty servers could elect a leader without the data. If a chart or a start script writes the list, set the number there (in the Helm values, or with --servers).`;
      if (pods?.variable && pods.from !== pods.wanted)
        return advice`${pods.variable} is the label pod-index, so each pod's id is its number, but the server list needs that number plus ${pods.wanted}. Derive the id from the pod name instead (${command(formatPodCommand(pods.variable, pods.wanted))}). ${correctOldMyid}`;
      if (pods)
        return pods.from === pods.wanted
          ? `The StatefulSet ${pods.set} has ${pods.count} pods, but not every pod has a server line. Add the missing server lines.`
          : `The start script gives ${pods.set}-0 the id ${pods.from}, but that pod is server.${pods.wanted} in the server list. Make the script write the pod's number${pods.wanted === 0 ? "" : ` plus ${pods.wanted}`} into myid.`;
      if (refused)
        return `If the refused reconfiguration was meant to add ${names.of(ids)}, fix the cause of the refusal, and run the reconfiguration again. Otherwise correct ${myids}.`;
      if (setup?.isNumbered)
        return `The image gives the server id 1 to the first address in ${setup.list}, the id 2 to the second address, and so on. ${setup.id === "ZOO_SERVER_ID" ? `Add the id after each address (HOST:2888:3888::${id}), or set` : "Set"} ${setup.id} to the server's position in that list. ${correctOldMyid}`;
      if (setup)
        return `Correct ${setup.id}, or add the missing ${pluralForm(ids, "server", "servers")} to ${setup.list} in all containers. ${correctOldMyid}`;
      if (removed)
        return advice`${names.of(id)} was a member of the ensemble before, so its myid file is right. If ${names.of(id)} was removed on purpose, leave ${names.of(id)} stopped. To add ${names.of(id)} again without dynamic reconfiguration, add server.${id} to ${serverListFile} on every server. With dynamic reconfiguration, follow these steps:${addByReconfig(names, id, "server list")}`;
      if (dynamic)
        return advice`Correct ${myids}. If ${names.of(id)} is meant to join the ensemble, follow these steps instead:${addByReconfig(names, id, "dynamic file")}`;
      return advice`Correct ${myids}, or make ${names.of(ids)} ${pluralForm(ids, "a member", "members")}. If zoo.cfg does not set dynamicConfigFile, add ${list(ids.map((one) => `server.${one}`))} to zoo.cfg on every server. If it does, leave zoo.cfg unchanged, and follow these steps:${addByReconfig(names, id, "dynamic file")}`;
    },
  },
} satisfies Partial<Messages>;

function explainImageMyid(variable: string | undefined): string {
  if (variable === undefined) return "";
  const detail =
    variable === "ZOO_SERVER_ID"
      ? ". Bitnami's image does so only if that folder is empty"
      : " (/data in the official image)";
  return `The image creates the myid file from ${variable} in its own data folder${detail}. If you use your own zoo.cfg, check that its dataDir is that folder.\n`;
}
