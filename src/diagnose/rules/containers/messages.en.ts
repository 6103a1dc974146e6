/** English messages of the containers rules. */

import { list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import { Servers, serversAndHosts, verb, withQuorumState } from "../../phrases/en/common.ts";
import { joinIfUsed, oneAtATime } from "../../phrases/en/procedures.ts";
import { copiesOf, oneByOne } from "../../phrases/en/replicas.ts";
import type { Messages } from "../../phrases/messages.ts";
import { correctedList, listFor } from "../../phrases/shared/containers.ts";

export const messages: Messages<
  | "bad-variable"
  | "hasty-update"
  | "host-port"
  | "ignored-variable"
  | "no-server-list"
  | "no-such-host"
  | "pods-unnamed"
  | "scaled-down"
  | "sidecar"
  | "unpublished"
> = {
  "bad-variable": {
    what: ({ name, problem, containers }) => {
      const where = containers.length === 0 ? "" : ` for ${list(containers)}`;
      return {
        "list-format": `${name} is not in the format that Bitnami's image expects.`,
        "bare-addresses": `${name} has addresses without "server.N=", which the official image requires.`,
        "client-port-suffix": `${name} has client ports after a semicolon, which ZooKeeper 3.4 does not support.`,
        "empty-entry": `${name} has an extra semicolon, so the image writes an empty server line.`,
        "no-client-port": `${name} is not set${where}.`,
        "no-id": `${name} is not set${where}, although there is a server list.`,
      }[problem];
    },
    effect: ({ problem }) =>
      problem === "bare-addresses"
        ? "The image writes no server lines, so the servers do not form an ensemble."
        : problem === "list-format"
          ? "The servers do not start as an ensemble."
          : "The container exits at startup.",
    cure: (finding) => {
      const { name, problem } = finding;
      if (problem === "no-client-port")
        return `Set ${name}=2181. For TLS only, set ZOOKEEPER_SECURE_CLIENT_PORT instead.`;
      if (problem === "no-id")
        return `Set ${name} on each container to its position in the server list, starting at 1.`;
      if (problem === "client-port-suffix")
        return `Remove the semicolon and the client port from each entry of ${name}.`;
      const fix = `Write the list in this format on all containers: ${correctedList(finding)}.`;
      return problem === "bare-addresses" ? joinIfUsed(`${fix} For ZooKeeper 3.4, leave out ";2181".`) : fix;
    },
  },
  "hasty-update": {
    what: ({ started, ended, age }) =>
      `The rolling update was too fast: ${ended} was ended when ${started}, ${plural(age, "second")} old, was not back in the ensemble.`,
    effect: () => "Both were missing at once, and without a quorum nobody is served until one of them is back.",
    cure: () =>
      "Wait until the pods run: the servers elect a leader by themselves. Delete no data. Before the next update give the StatefulSet a readinessProbe that fails unless srvr answers with a Mode, or set updateStrategy OnDelete and delete one pod at a time, the leader last, and wait for each to rejoin.",
  },
  "host-port": {
    what: ({ addresses, port }) =>
      `${list(addresses)} ${pluralForm(addresses, "is a port", "are ports")} of the host: between containers it is ${port}.`,
    effect: () => "Clients in other containers are refused there.",
    cure: ({ addresses, port }) =>
      `Write ${list(addresses.map((one) => one.replace(/:\d+$/, `:${port}`)))}; ports of the host are for clients outside.`,
  },
  "ignored-variable": {
    what: ({ name, wanted, servers }) =>
      `The image does not read ${list(servers?.names ?? [name])}: it takes ${servers ? "all servers in " : ""}${wanted}.`,
    effect: ({ wanted, isRequired }) =>
      isRequired
        ? `The container exits at startup, because ${wanted} is missing.`
        : wanted.endsWith("_ID")
          ? "Every container runs with the id 1."
          : "Each container runs stand-alone, without the others.",
    cure: ({ name, wanted, servers, isRequired }) => {
      if (isRequired) return `Rename ${name} to ${wanted}.`;
      if (servers)
        return joinIfUsed(
          `Set the same on all: ${wanted}="${listFor(servers.id, servers.places)}". Each keeps its own id.`,
        );
      const fix = `Write ${wanted} in place of ${name}. Where a volume keeps a myid file, correct that, too: an image does not write it anew.`;
      return wanted.endsWith("_ID") ? fix : joinIfUsed(fix);
    },
  },
  "no-server-list": {
    what: ({ hosts, scaled }) =>
      scaled
        ? `The ${copiesOf(scaled)} each run alone: nothing tells them of each other.`
        : `${list(hosts)} each run alone: nothing tells their containers of the others.`,
    effect: ({ scaled }) =>
      scaled
        ? "They are no ensemble: each has data of its own, and clients meet now one, now another."
        : "They are no ensemble: each has data of its own.",
    cure: ({ hosts, id, list: variable, scaled }) =>
      joinIfUsed(
        scaled
          ? `${oneByOne(scaled, { id, list: variable })} To try things out one is enough.`
          : id === ""
            ? `This image can only run a server alone. Take one that can do more, such as zookeeper:3.9, and give each its own ZOO_MY_ID and all ZOO_SERVERS: ${listFor("ZOO_MY_ID", hosts)}. To try things out one server is enough.`
            : `Give each its own ${id} (1, 2, …), and all the same ${variable}: ${listFor(id, hosts)}. To try things out one server is enough.`,
      ),
  },
  "no-such-host": {
    what: ({ ids, hosts, self, contained, known, isolated }) => {
      if (isolated)
        return `${list(isolated)} ${pluralForm(isolated, "shares", "share")} no Docker network with ${list(hosts)}.`;
      const lines = `The server ${pluralForm(ids, "line", "lines")} of ${servers(ids)} ${pluralForm(ids, "names", "name")} ${list(hosts)}`;
      return self
        ? `${lines}, which ${contained ? "in a container is that container itself" : "is the very machine that reads it"}.`
        : known.length === 0
          ? `${lines}, and containers without a --network do not find each other by name.`
          : `${lines}, and no container of the file is called so: ${list(known)}.`;
    },
    effect: ({ ids, isolated }) => `The other servers cannot reach ${isolated ? list(isolated) : servers(ids)}.`,
    cure: ({ self, contained, known, isolated, hosts }) =>
      isolated
        ? `Give ${list(isolated)} the same "networks:" as ${list(hosts)}. A service without that key is only in the default network.`
        : !contained
          ? "Write the address or host name of each server into its line, alike on all; 0.0.0.0 can stand for none but the one that reads it."
          : known.length === 0
            ? "Make a network (docker network create zk), start all containers with --network zk, and write their names (--name) in the server lines; every container may then have the ports 2888 and 3888."
            : self
              ? "Write the names of the services in the server lines, or give all network_mode: host."
              : "Write the name of the service, or give it that name as a network alias.",
  },
  "pods-unnamed": {
    what: ({ why, set, service, wanted, has }) =>
      why === "selector"
        ? `The Service ${service} selects pods with ${wanted}, and those of the StatefulSet ${set} have ${has || "no such label"}.`
        : why === "service"
          ? `The server lines have names by the Service ${wanted}, but that of the StatefulSet ${set} is ${has}.`
          : `The Service ${service} of the StatefulSet ${set} is not headless.`,
    effect: ({ set, service, ids, hosts }) =>
      `Names such as ${hosts[0] ?? `${set}-0.${service}`} do not resolve: ${ids.length === 0 ? "the servers" : servers(ids)} cannot be reached.`,
    cure: ({ why, set, service, wanted, has }) =>
      why === "selector"
        ? `Give the Service the labels of the pods${has ? ` (${has})` : ""}; kubectl get endpoints ${service} then shows them. The pods need no restart.`
        : why === "service"
          ? `Write ${has} in place of ${wanted} in the server lines, as in ${set}-0.${has}.`
          : `Set clusterIP: None in it; for that it must be deleted and created anew (its pods stay).`,
  },
  "scaled-down": {
    what: ({ set, count, missing }) =>
      `${Servers(missing)} ${verb(missing, "does", "do")} not run: StatefulSet ${set} is scaled to ${count}, and the configuration has more servers.`,
    effect: ({ missing, standing }) => withQuorumState(`${servers(missing)} cannot vote`, standing),
    cure: ({ set, namespace, wanted }) =>
      `Scale it up again: kubectl ${namespace === "" ? "" : `-n ${namespace} `}scale statefulset ${set} --replicas=${wanted}. Where an operator or a chart made it, set the same number there. Leave the data and the server lines as they are.`,
  },
  sidecar: {
    what: () =>
      "The pods have an Istio sidecar, and zoo.cfg has no quorumListenOnAllIPs=true: that is probably why the servers do not reach each other.",
    effect: () =>
      "ZooKeeper listens for the other servers at the address of its pod alone, and the sidecar (before Istio 1.10) calls it at 127.0.0.1.",
    cure: () =>
      `Add quorumListenOnAllIPs=true to zoo.cfg (the ConfigMap) for all servers, and restart the pods ${oneAtATime}; or keep the sidecar away from these ports: traffic.sidecar.istio.io/excludeInboundPorts and excludeOutboundPorts: "2888,3888". If that changes nothing, give the log of a server.`,
  },
  unpublished: {
    what: ({ sids, hosts, ports }) =>
      `The ${pluralForm(Math.max(1, sids.length + hosts.length), "container", "containers")} of ${serversAndHosts(sids, hosts)} ${pluralForm(Math.max(1, sids.length + hosts.length), "does", "do")} not publish ${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}.`,
    effect: () => "Servers on other hosts cannot connect there, so no votes come in.",
    cure: ({ ports }) =>
      `Start every container with ${ports.map((port) => `-p ${port}:${port}`).join(" ")} (in a docker-compose file: ports), or all with --network host.`,
  },
};
