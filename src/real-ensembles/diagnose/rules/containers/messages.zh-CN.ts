import { confluentImage } from "../../../../core/formats/containers/images.ts";
import { list } from "../../../../core/messages/grammar.zh-CN.ts";
import { type Advice, advice, command, numberSteps, setting } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { formatCorrectedServerList, formatImageServerList, orExampleHosts } from "../../messages/format.ts";
import {
  correctOldMyid,
  replacePodsByHand,
  startPodsTogether,
  uniqueReplicaIdsFix,
  withQuorumState,
} from "../../messages/phrases.zh-CN.ts";
import { addStepsForExistingData } from "../../messages/procedures.zh-CN.ts";
import type { FindingOf } from "../../model/finding.ts";
import { stripPort } from "../../parse/addresses.ts";
import { isIdVariable } from "../../parse/setting-mistakes.ts";

function serverListFix({ hosts, id, list: variable, scaled, areWorkloads, pods }: FindingOf<"no-server-list">): Advice {
  if (pods) {
    const numberPods = scaled?.as === "Deployment" ? "改用 StatefulSet。" : "";
    return `${numberPods}把 ${pods} 个 Pod 都写进服务器列表，并让它们使用各自的 ID。如果使用 Helm，请在 chart 的 values 中设置副本数，由 chart 生成列表。`;
  }
  if (scaled)
    return advice`${uniqueReplicaIdsFix(scaled, { id, list: variable })}${correctOldMyid}如果只是试用，一台就够了。`;
  const note = hosts.length > 0 ? "" : "（每个容器写一项）";
  const services = areWorkloads
    ? "其中每个主机名都要有对应的 Headless Service，并设置 publishNotReadyAddresses: true。"
    : "";
  if (id === "")
    return `这个镜像只能单机运行。换用支持集群的镜像，例如 zookeeper:3.9，为每个容器设置各自的 ZOO_MY_ID，并都设置 ZOO_SERVERS：${formatImageServerList("ZOO_MY_ID", orExampleHosts(hosts))}${note}。${services}${correctOldMyid}如果只是试用，一台就够了。`;
  return `为每个容器设置各自的 ${id}（1、2……），并都设置相同的 ${variable}：${formatImageServerList(id, orExampleHosts(hosts))}${note}。${services}${correctOldMyid}如果只是试用，一台就够了。`;
}

export const messages = {
  "bad-variable": {
    what: ({ name, problem, id, containers }) => {
      const vendor = id === confluentImage.variables.id ? "Confluent" : "Bitnami";
      const who = containers.length === 0 ? "容器" : `${list(containers)} `;
      return {
        "list-format": `${name} 的格式不符合 ${vendor} 镜像的要求。`,
        "bare-addresses": `${name} 中的地址缺少官方镜像要求的“server.N=”前缀。`,
        "client-port-suffix": `${name} 在分号后写了客户端端口，但 ZooKeeper 3.4 不支持这种写法。`,
        "empty-entry": `${name} 中多了一个分号，镜像会因此写出一个空的 server 行。`,
        "line-break": `${name} 在地址前换了行，Confluent 镜像会因此写出一个空的 server 行。`,
        "several-lines": `${name} 写成了多行，但 Bitnami 镜像只读取第一行。`,
        "no-client-port": `${who}没有设置 ${name}。`,
        "no-id": `${who}有服务器列表，但没有设置 ${name}。`,
      }[problem];
    },
    effect: ({ problem }) => {
      if (problem === "bare-addresses") return "镜像不会在 zoo.cfg 中写出 server 行，这些服务器无法组成集群。";
      if (problem === "several-lines")
        return "其余各行的服务器不会写入 zoo.cfg。如果第一行只有一台服务器，每个容器都会以单机模式运行。";
      return problem === "list-format" ? "这些服务器无法以集群方式启动。" : "容器在启动时退出。";
    },
    fix: (finding, names) => {
      const { name, problem } = finding;
      if (problem === "no-client-port")
        return `设置 ${name}=2181。如果只使用 TLS，改为设置 ZOOKEEPER_SECURE_CLIENT_PORT。`;
      if (finding.scaled) return uniqueReplicaIdsFix(finding.scaled, confluentImage.variables);
      if (problem === "no-id") return `把每个容器的 ${name} 设为该容器在服务器列表中的序号（从 1 开始）。`;
      if (problem === "client-port-suffix") return `删除 ${name} 每一项中的分号和客户端端口。`;
      const correction = `在所有容器上按以下格式写列表：${formatCorrectedServerList(finding)}。`;
      if (problem === "several-lines") return addStepsForExistingData(names, finding, correction);
      return problem === "bare-addresses"
        ? addStepsForExistingData(names, finding, `${correction}ZooKeeper 3.4 要去掉“;2181”。`)
        : correction;
    },
  },
  "hasty-update": {
    what: ({ started, ended, age }) =>
      `滚动更新过快：${started} 启动仅 ${age} 秒，很可能还没有重新加入集群，${ended} 就被停止了。`,
    effect: () =>
      "两个 Pod 很可能同时不在集群中。如果剩余的服务器不过半，在这两个 Pod 之一重新加入之前，集群无法提供服务。",
    fix: () =>
      `等待所有 Pod 运行起来，服务器会自动选出 Leader。不要删除任何数据。\n下次更新时，${replacePodsByHand}，最后删除 Leader。等上一个 Pod 重新加入后，再删除下一个。`,
  },
  "host-port": {
    what: ({ addresses, port }) =>
      `${list(addresses)} 用的是映射到 Docker 主机上的端口，而其他容器必须连接端口 ${port}。`,
    effect: () => "其他容器中的客户端无法通过这种端口连到服务器，只有连接字符串中另有可用的地址时才能连接。",
    fix: ({ addresses, port }) =>
      `把客户端的连接字符串改成 ${list(addresses.map((one) => `${stripPort(one)}:${port}`))}。映射到主机的端口只供 Docker 网络之外的客户端使用。`,
  },
  "ignored-variable": {
    what: ({ name, wanted, servers }) =>
      servers
        ? `这个镜像不读取 ${list(servers.names)}，所有服务器要一起写在 ${wanted} 中。`
        : `这个镜像不读取 ${name}，只读取 ${wanted}。`,
    effect: ({ wanted, isRequired }) => {
      if (isRequired) return `由于缺少 ${wanted}，容器在启动时退出。`;
      return isIdVariable(wanted)
        ? `没有设置 ${wanted} 的容器会使用默认 ID（1）。`
        : "每个容器都以单机模式运行，没有其他成员。";
    },
    fix: (finding, names) => {
      const { name, wanted, servers, isRequired } = finding;
      if (isRequired) return `把 ${name} 改为 ${wanted}。`;
      if (servers)
        return addStepsForExistingData(
          names,
          finding,
          `在每台上都设置 ${wanted}="${formatImageServerList(servers.id, servers.places)}"，各台的 ID 保持不变。`,
        );
      return isIdVariable(wanted)
        ? `把 ${name} 改为 ${wanted}。如果存储卷中已有 myid 文件，也要一并改正，因为镜像不会覆盖该文件。`
        : addStepsForExistingData(names, finding, `把 ${name} 改为 ${wanted}，并使用该镜像的列表格式。`);
    },
  },
  "no-server-list": {
    what: ({ hosts, scaled, pods }) => {
      if (scaled && pods) return `${scaled.as} ${scaled.name} 有 ${pods} 个 Pod，但服务器列表里只有一台服务器。`;
      if (scaled)
        return `${scaled.as === "service" ? "服务" : scaled.as} ${scaled.name} 的各个副本很可能应当组成一个集群，但没有配置服务器列表。`;
      const who = hosts.length > 0 ? `${list(hosts)} ` : "这些容器";
      return `${who}很可能应当组成一个集群，但没有配置服务器列表。`;
    },
    effect: ({ scaled }) =>
      scaled
        ? "各服务器以单机模式运行，数据互不同步，客户端连到不同的服务器会看到不同的数据。"
        : "各服务器以单机模式运行，数据互不同步。",
    fix: (finding, names) => addStepsForExistingData(names, finding, serverListFix(finding)),
  },
  "no-such-host": {
    what: ({ ids, hosts, self, contained, known, isolated, hasNoNetwork, hasNoAlias, missed }, names) => {
      if (isolated && hasNoNetwork) return `${list(isolated)} 没有网络。`;
      if (isolated) return `${list(isolated)} 与 ${list(hosts)} 不在同一个 Docker 网络中。`;
      if (missed) {
        const named = missed.length > 0 ? `（${list(missed)}）` : "";
        return `${names.of(ids)} 的 server 行写的是 ${list(hosts)}，并不指向使用该 ID 的容器${named}。`;
      }
      if (hasNoAlias)
        return `${names.of(ids)} 的 server 行写的是 ${list(hosts)}，而 use_service_name_alias: false 使服务名在该网络中无法解析。`;
      if (self)
        return `${names.of(ids)} 的 server 行写的是 ${list(hosts)}，${contained ? "而在容器中，这种地址指向容器自身" : "而在每台机器上，这种地址都指向本机"}。`;
      if (known.length === 0)
        return `${names.of(ids)} 的 server 行写的是 ${list(hosts)}，而在 Docker 的默认网络（bridge）中，容器彼此的名字无法解析。`;
      return `${names.of(ids)} 的 server 行写的是 ${list(hosts)}，但文件中没有叫这个名字的容器。文件中定义的名字是 ${list(known)}。`;
    },
    effect: ({ ids, isolated }, names) => `其他服务器无法连接 ${isolated ? list(isolated) : names.of(ids)}。`,
    fix: ({ self, contained, known, isolated, hasNoNetwork, hasNoAlias, hosts, missed }) => {
      if (hasNoAlias) return "删除 use_service_name_alias: false，或把各服务的名字加进它在该网络中的 aliases。";
      if (isolated && hasNoNetwork)
        return advice`删除 ${list(isolated)} 的 network_mode: none。如果用 ${command("docker run")}，请把 --network none 改为所有服务器共用的网络。`;
      if (missed)
        return "在每一行 server 中，写上使用该 ID 的容器的名字。在 Kubernetes 中，使用只选中该 Pod 的 Service。";
      if (isolated)
        return advice`为 ${list(isolated)} 设置与 ${list(hosts)} 相同的 networks。没有这一项的服务只在默认网络中。如果用 ${command("docker run")}，请使用相同的 --network。`;
      if (!contained)
        return "在每一行 server 中写上那台服务器的地址或主机名，所有服务器都写成一样；每台服务器只能在自己的那一行使用 0.0.0.0。";
      if (known.length === 0)
        return advice`把容器放到同一个网络中：${numberSteps([advice`运行 ${command("docker network create zk")}。`, "在 server 行中使用容器名（--name）。这样每个容器都可以使用 2888 和 3888 端口。", "所有容器都用 --network zk 启动。如果用 Compose 文件，改为删除 network_mode。"])}`;
      return self
        ? "在 server 行中写服务的名字，或让所有容器使用 network_mode: host。"
        : "在 server 行中使用容器名或 Compose 服务名，或把现有的名字添加为该容器的网络别名。";
    },
  },
  "pods-unnamed": {
    what: ({ why, set, service, wanted, has }) => {
      if (why === "selector")
        return `Service ${service} 选择带 ${wanted} 的 Pod，而 StatefulSet ${set} 的 Pod ${has ? `带的是 ${has}` : "没有这个标签"}。`;
      if (why === "service")
        return `server 行中的主机名用的是 Service ${wanted}，而 StatefulSet ${set} 的 serviceName 是 ${has}。`;
      return `StatefulSet ${set} 的 Service ${service} 不是 Headless Service（缺少 clusterIP: None）。`;
    },
    effect: ({ why, set, service, ids, hosts }, names) =>
      why === "address"
        ? `${hosts[0] ?? `${set}-0.${service}`} 这样的名字可能无法解析，这取决于集群的 DNS 服务器。`
        : `${hosts[0] ?? `${set}-0.${service}`} 这样的名字无法解析：连不上${ids.length === 0 ? "这些服务器" : ` ${names.of(ids)}`}。`,
    fix: ({ why, set, service, wanted, has }) => {
      if (why === "selector")
        return advice`把 Service 的 selector 改成 Pod 的标签${has ? `（${has}）` : ""}，之后 ${command(`kubectl get endpoints ${service}`)} 应当列出这些 Pod。Pod 不必重启。`;
      return why === "service"
        ? `把 server 行中的 ${wanted} 改成 ${has}，例如 ${set}-0.${has}。`
        : `删除 Service ${service}，加上 clusterIP: None 后重建。这不会删除 Pod。`;
    },
  },
  "scaled-down": {
    what: ({ set, count, missing }, names) =>
      `StatefulSet ${set} 的副本数是 ${count}，因此 ${names.of(missing)} 没有对应的 Pod。`,
    effect: ({ missing, standing, unknownImage }, names) => {
      const effect = withQuorumState(names, `${names.of(missing)} 不能投票`, standing);
      return unknownImage ? `${effect}以上假定镜像会读取服务器列表。` : effect;
    },
    fix: ({ set, namespace, wanted, unknownImage }) => {
      const checkFirst = unknownImage
        ? advice`先确认镜像 ${unknownImage} 会读取服务器列表：在 Pod 中运行 ${command("zkServer.sh status")}。如果输出“Mode: standalone”，就不要扩容，否则每个新 Pod 都会各存一份数据。`
        : "";
      return advice`${checkFirst}恢复副本数：${command(`kubectl ${namespace === "" ? "" : `-n ${namespace} `}scale statefulset ${set} --replicas=${wanted}`)}。如果该 StatefulSet 由 operator、Helm 或 Kustomize 管理，请核对那里的副本数。数据和 server 行都不要动。\n${startPodsTogether}`;
    },
  },
  sidecar: {
    what: () =>
      "Pod 带有 Istio sidecar，而 zoo.cfg 中没有 quorumListenOnAllIPs=true：服务器之间连不上，很可能就是这个原因。",
    effect: () =>
      "ZooKeeper 只在 Pod 的地址上监听其他服务器的连接，而 sidecar（Istio 1.10 之前）转发到的是 127.0.0.1。",
    fix: () =>
      advice`在所有服务器的 zoo.cfg（ConfigMap）中加上 ${setting("quorumListenOnAllIPs", true)}。\n然后逐个重启 Pod。\n也可以让 sidecar 不处理这些端口：traffic.sidecar.istio.io/excludeInboundPorts 和 excludeOutboundPorts 设为 "2888,3888"。如果问题仍未解决，请带上一台服务器的日志重新运行 diagnose。`,
  },
  unpublished: {
    what: ({ sids, hosts, ports }, names) =>
      `${names.machines(sids, hosts)}的容器没有把端口 ${list(ports.map(String))} 映射到主机上。`,
    effect: () => "其他主机上的服务器连不上未映射的端口，因此无法通过该端口交换选票或跟随 Leader。",
    fix: ({ ports }) =>
      `每个容器启动时都加上 ${ports.map((port) => `-p ${port}:${port}`).join(" ")}（docker-compose 文件中为 ports），或都使用 --network host。`,
  },
} satisfies Partial<Messages>;
