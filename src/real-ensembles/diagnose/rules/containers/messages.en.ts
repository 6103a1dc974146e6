import { confluentImage } from "../../../../core/formats/containers/images.ts";
import { list, plural, pluralForm } from "../../../../core/messages/grammar.en.ts";
import { type Advice, advice, command, numberSteps, setting } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { formatCorrectedServerList, formatImageServerList, orExampleHosts } from "../../messages/format.ts";
import {
  correctOldMyid,
  replacePodsByHand,
  startPodsTogether,
  uniqueReplicaIdsFix,
  withQuorumState,
} from "../../messages/phrases.en.ts";
import { addStepsForExistingData } from "../../messages/procedures.en.ts";
import { launch, restartInTurn } from "../../messages/steps.en.ts";
import type { FindingOf } from "../../model/finding.ts";
import { stripPort } from "../../parse/addresses.ts";
import { isIdVariable } from "../../parse/setting-mistakes.ts";

function serverListFix({ hosts, id, list: variable, scaled, areWorkloads, pods }: FindingOf<"no-server-list">): Advice {
  if (pods) {
    const numberPods = scaled?.as === "Deployment" ? "Replace the Deployment with a StatefulSet. " : "";
    return `${numberPods}Put all ${pods} pods into the server list, each with its own id. With Helm, set the number of replicas in the chart's values, so that the chart writes the list.`;
  }
  if (scaled)
    return advice`${uniqueReplicaIdsFix(scaled, { id, list: variable })} ${correctOldMyid} If this is only for testing, you can run a single replica instead.`;
  const note = hosts.length > 0 ? "" : " (one entry for each container)";
  const services = areWorkloads
    ? " Each of these hosts needs a headless Service with publishNotReadyAddresses: true."
    : "";
  if (id === "")
    return `This image can only run a standalone server. Use an image that supports ensembles, such as zookeeper:3.9. Give each container its own ZOO_MY_ID, and give all containers the same ZOO_SERVERS: ${formatImageServerList("ZOO_MY_ID", orExampleHosts(hosts))}${note}.${services} ${correctOldMyid} If this is only for testing, you can run a single server instead.`;
  return `Give each container its own ${id} (1, 2, …), and give all containers the same ${variable}: ${formatImageServerList(id, orExampleHosts(hosts))}${note}.${services} ${correctOldMyid} If this is only for testing, you can run a single server instead.`;
}

export const messages = {
  "bad-variable": {
    what: ({ name, problem, id, containers }) => {
      const vendor = id === confluentImage.variables.id ? "Confluent" : "Bitnami";
      const where = containers.length === 0 ? "" : ` for ${list(containers)}`;
      return {
        "list-format": `${name} is not in the format that ${vendor}'s image expects.`,
        "bare-addresses": `${name} has addresses without "server.N=". The official image requires that prefix.`,
        "client-port-suffix": `${name} has client ports after a semicolon, which ZooKeeper 3.4 does not support.`,
        "empty-entry": `${name} has an extra semicolon, so the image writes an empty server line into the configuration.`,
        "line-break": `${name} has a line break before an address, so Confluent's image writes an empty server line into the configuration.`,
        "several-lines": `${name} has several lines, but Bitnami's image reads only the first.`,
        "no-client-port": `${name} is not set${where}.`,
        "no-id": `${name} is not set${where}, although a server list is configured.`,
      }[problem];
    },
    effect: ({ problem }) => {
      if (problem === "bare-addresses")
        return "The image writes no server lines into zoo.cfg, so the servers do not form an ensemble.";
      if (problem === "several-lines")
        return "The servers on the other lines are missing from zoo.cfg. If the first line has only one server, each container runs standalone.";
      return problem === "list-format" ? "The servers do not start as an ensemble." : "The container exits at startup.";
    },
    fix: (finding, names) => {
      const { name, problem } = finding;
      if (problem === "no-client-port")
        return `Set ${name}=2181. For TLS only, set ZOOKEEPER_SECURE_CLIENT_PORT instead.`;
      if (finding.scaled) return uniqueReplicaIdsFix(finding.scaled, confluentImage.variables);
      if (problem === "no-id")
        return `On each container, set ${name} to that container's position in the server list, starting at 1.`;
      if (problem === "client-port-suffix")
        return `Remove the semicolon and the client port from each entry of ${name}.`;
      const correction = `Write the list in this format on all containers: ${formatCorrectedServerList(finding)}.`;
      if (problem === "several-lines") return addStepsForExistingData(names, finding, correction);
      return problem === "bare-addresses"
        ? addStepsForExistingData(names, finding, `${correction} For ZooKeeper 3.4, leave out ";2181".`)
        : correction;
    },
  },
  "hasty-update": {
    what: ({ started, ended, age }) =>
      `The rolling update was too fast. ${ended} was stopped when ${started} was only ${plural(age, "second")} old. At that time, ${started} had probably not rejoined the ensemble yet.`,
    effect: () =>
      "Two pods were probably out of the ensemble at the same time. If the remaining servers are not a quorum, no clients are served until one of the two pods has rejoined.",
    fix: () =>
      `Wait until the pods are running: the servers then elect a leader. Do not delete any data.\nFor the next update, ${replacePodsByHand}, with the leader last. Wait for each pod to rejoin before you delete the next pod.`,
  },
  "host-port": {
    what: ({ addresses, port }) =>
      `${list(addresses)} ${pluralForm(addresses, "uses a port that is", "use ports that are")} published on the Docker host. Other containers must connect to port ${port} instead.`,
    effect: () =>
      "A client in another container reaches no server at such a port. It can connect only if it has another address that works.",
    fix: ({ addresses, port }) =>
      `In the client's connect string, use ${list(addresses.map((one) => `${stripPort(one)}:${port}`))}. Published ports are only for clients outside the Docker network.`,
  },
  "ignored-variable": {
    what: ({ name, wanted, servers }) =>
      `The image does not read ${list(servers?.names ?? [name])}. The image expects ${servers ? "all servers in " : ""}${wanted}.`,
    effect: ({ wanted, isRequired }) => {
      if (isRequired) return `The container exits at startup, because ${wanted} is missing.`;
      return isIdVariable(wanted)
        ? `A container without ${wanted} gets the default id, which is 1.`
        : "Each container runs standalone, not as part of an ensemble.";
    },
    fix: (finding, names) => {
      const { name, wanted, servers, isRequired } = finding;
      if (isRequired) return `Rename ${name} to ${wanted}.`;
      if (servers)
        return addStepsForExistingData(
          names,
          finding,
          `Set ${wanted}="${formatImageServerList(servers.id, servers.places)}" on all containers. Each container keeps its own id.`,
        );
      return isIdVariable(wanted)
        ? `Rename ${name} to ${wanted}. If a volume already has a myid file, correct that file too, because the image does not overwrite it.`
        : addStepsForExistingData(
            names,
            finding,
            `Replace ${name} with ${wanted}. Write the server list in the format that this image expects.`,
          );
    },
  },
  "no-server-list": {
    what: ({ hosts, scaled, pods }) => {
      if (scaled && pods)
        return `The ${scaled.as} ${scaled.name} has ${pods} pods, but its server list has only one server.`;
      if (scaled)
        return `The replicas of the ${scaled.as} ${scaled.name} are probably meant to be an ensemble, but have no server list.`;
      const who = hosts.length > 0 ? list(hosts) : "These containers";
      return `${who} are probably meant to be an ensemble, but have no server list.`;
    },
    effect: ({ scaled }) =>
      scaled
        ? "Each server runs standalone with its own data, so a client sees different data depending on which server it reaches."
        : "Each server runs standalone with its own data.",
    fix: (finding, names) => addStepsForExistingData(names, finding, serverListFix(finding)),
  },
  "no-such-host": {
    what: ({ ids, hosts, self, contained, known, isolated, hasNoNetwork, hasNoAlias, missed }, names) => {
      if (isolated && hasNoNetwork) return `${list(isolated)} ${pluralForm(isolated, "has", "have")} no network.`;
      if (isolated)
        return `${list(isolated)} ${pluralForm(isolated, "shares", "share")} no Docker network with ${list(hosts)}.`;
      const lines = `The server ${pluralForm(ids, "line", "lines")} of ${names.of(ids)} ${pluralForm(ids, "uses", "use")} the ${pluralForm(hosts, "address", "addresses")} ${list(hosts)}`;
      if (missed) {
        const containers = pluralForm(ids, "the container with that id", "the containers with those ids");
        const named = missed.length > 0 ? ` (${list(missed)})` : "";
        return `${lines}, which ${pluralForm(hosts, "does", "do")} not lead to ${containers}${named}.`;
      }
      if (hasNoAlias)
        return `${lines}. However, use_service_name_alias: false removes the name of a service from its network.`;
      if (self)
        return `${lines}. ${contained ? "Inside a container, such an address refers to the container itself" : "On each machine, such an address refers to the machine itself"}.`;
      if (known.length === 0)
        return `${lines}. However, containers on Docker's default network (bridge) cannot resolve each other's names.`;
      return `${lines}, but no container in the file has such a name. The file defines the names ${list(known)}.`;
    },
    effect: ({ ids, isolated }, names) =>
      `The other servers cannot reach ${isolated ? list(isolated) : names.of(ids)}.`,
    fix: ({ self, contained, known, isolated, hasNoNetwork, hasNoAlias, hosts, missed }) => {
      if (hasNoAlias)
        return "Remove use_service_name_alias: false, or add the name of each service to its aliases on that network.";
      if (isolated && hasNoNetwork)
        return advice`Remove "network_mode: none" from ${list(isolated)}. With ${command("docker run")}, replace --network none with a network that all servers share.`;
      if (missed)
        return "In each server line, use the name of the container that has the line's id. In Kubernetes, use a Service that selects only that pod.";
      if (isolated)
        return advice`Give ${list(isolated)} the same "networks:" as ${list(hosts)}. A service without "networks:" is only in the default network. With ${command("docker run")}, use the same --network.`;
      if (!contained)
        return "Use the real address or host name in each server line, on all servers. A server may have 0.0.0.0 only in its own line.";
      if (known.length === 0)
        return advice`Put the containers on one network:${numberSteps([advice`Run ${command("docker network create zk")}.`, "Use the container names (--name) in the server lines. Every container can then use the ports 2888 and 3888.", advice`${launch("Start all containers")} with --network zk. In a Compose file, remove network_mode instead.`])}`;
      if (self) return "Use the service names in the server lines, or set network_mode: host for all services.";
      return "Use the name of the container or of its Compose service in the server line. Or keep the current host name, and give it to the container as a network alias.";
    },
  },
  "pods-unnamed": {
    what: ({ why, set, service, wanted, has }) => {
      if (why === "selector")
        return `The Service ${service} selects pods with the label "${wanted}", but the pods of the StatefulSet ${set} have ${has ? `"${has}"` : "no such label"}.`;
      if (why === "service")
        return `The host names in the server lines use the Service ${wanted}, but the StatefulSet ${set} has "serviceName: ${has}".`;
      return `The Service ${service} of the StatefulSet ${set} is not headless (it lacks "clusterIP: None").`;
    },
    effect: ({ why, set, service, ids, hosts }, names) =>
      why === "address"
        ? `Names such as ${hosts[0] ?? `${set}-0.${service}`} may not resolve. That depends on the cluster's DNS server.`
        : `Names such as ${hosts[0] ?? `${set}-0.${service}`} do not resolve, so ${ids.length === 0 ? "the servers" : names.of(ids)} cannot be reached.`,
    fix: ({ why, set, service, wanted, has }) => {
      if (why === "selector")
        return advice`Change the selector of the Service to the labels of the pods${has ? ` (${has})` : ""}. Check that ${command(`kubectl get endpoints ${service}`)} then lists the pods. No restart is needed.`;
      if (why === "service") return `Replace ${wanted} with ${has} in the server lines, as in ${set}-0.${has}.`;
      return `Delete the Service ${service}, and create it again with clusterIP: None. This does not delete the pods.`;
    },
  },
  "scaled-down": {
    what: ({ set, count, missing }, names) =>
      `The StatefulSet ${set} is scaled to ${plural(count, "replica")}, which leaves no pod for ${names.of(missing)}.`,
    effect: ({ missing, standing, unknownImage }, names) => {
      const effect = withQuorumState(names, `${names.of(missing)} cannot vote`, standing);
      return unknownImage ? `${effect} This assumes that the image reads the server list.` : effect;
    },
    fix: ({ set, namespace, wanted, unknownImage }) => {
      const checkFirst = unknownImage
        ? advice`First check that the image ${unknownImage} reads the server list: run ${command("zkServer.sh status")} in a pod. If it prints "Mode: standalone", stop here, because each new pod would keep its own data. `
        : "";
      return advice`${checkFirst}${launch("Scale the StatefulSet up")}: ${command(`kubectl ${namespace === "" ? "" : `-n ${namespace} `}scale statefulset ${set} --replicas=${wanted}`)}. If an operator, Helm or Kustomize manages the StatefulSet, check the number of replicas there. Do not change the data or the server lines.\n${startPodsTogether}`;
    },
  },
  sidecar: {
    what: () =>
      "The pods have an Istio sidecar, and zoo.cfg does not set quorumListenOnAllIPs=true. That is probably why the servers cannot reach each other.",
    effect: () =>
      "ZooKeeper accepts connections from other servers only on the pod's IP address. Before Istio 1.10, the sidecar forwards these connections to 127.0.0.1, where ZooKeeper does not listen.",
    fix: () =>
      advice`Add ${setting("quorumListenOnAllIPs", true)} to zoo.cfg (the ConfigMap) for all servers.\nThen ${restartInTurn("restart the pods")}.\nAlternatively, bypass the sidecar by setting traffic.sidecar.istio.io/excludeInboundPorts and excludeOutboundPorts to "2888,3888". If the problem remains, run diagnose again with a server log.`,
  },
  unpublished: {
    what: ({ sids, hosts, ports }, names) =>
      `The ${pluralForm(Math.max(1, sids.length + hosts.length), "container", "containers")} of ${names.machines(sids, hosts)} ${pluralForm(Math.max(1, sids.length + hosts.length), "does", "do")} not publish ${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}.`,
    effect: () =>
      "Servers on other hosts cannot connect to a port that is not published. The servers need the election port to exchange votes, and the quorum port to follow a leader.",
    fix: ({ ports }) =>
      advice`${launch("Start every container")} with ${ports.map((port) => `-p ${port}:${port}`).join(" ")} (in a Compose file, use "ports"). Alternatively, ${launch("start all containers")} with --network host.`,
  },
} satisfies Partial<Messages>;
