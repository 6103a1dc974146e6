/** Simplified Chinese messages of the identity rules. */

import { list, servers } from "../../../locales/zh-CN/grammar.ts";
import type { Messages } from "../../phrases/messages.ts";
import { partedPlaces } from "../../phrases/shared/addresses.ts";
import { of } from "../../phrases/zh-CN/common.ts";
import { moveDataDir, nameServers, oneAtATime, restart } from "../../phrases/zh-CN/procedures.ts";
import { copiesOf, oneByOne } from "../../phrases/zh-CN/replicas.ts";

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
    what: ({ sids, peers }) => `${of(sids)}把 ${servers(peers)} 的地址写反了。`,
    effect: () =>
      "它把两台认错了：选票发给了错误的服务器，它要跟随的也不是真正的 Leader。所以其中会有一台找不到 Leader。",
    cure: ({ sids, peers }) =>
      `照其他服务器的写法，改正 ${servers(sids)} 的 zoo.cfg 中的 ${list(peers.map((sid) => `server.${sid}`))}，或它的 /etc/hosts；然后${restart(sids)}。`,
  },
  "duplicate-sid": {
    what: ({ sids, how, files, scaled }) => {
      if (how === "connection") return `${of(sids)}收到一台与自己 ID 相同的服务器的连接。`;
      if (scaled) return `${copiesOf(scaled)}的 ID 都是 ${sids[0]}。`;
      return how === "logs"
        ? `有 ${files.length} 台服务器的 ID 都是 ${sids[0]}：${list(files)}。`
        : `服务器 ID ${list(sids.map(String))} 重复：${list(partedPlaces(files))}。`;
    },
    effect: ({ sids, free }) => {
      const nobody = free.length === 0 ? "" : `没有哪一台是 ${servers(free)}。`;
      return sids.length > 1
        ? `每个 ID 只有一台能参加选举。${nobody}`
        : `其中只有一台能参加选举；别的服务器把它们都当作 S${sids[0]}。${nobody}`;
    },
    cure: ({ how, setup, scaled }) =>
      setup && scaled
        ? oneByOne(scaled, setup)
        : setup
          ? `为每个容器设置各自的 ${setup.id}。如果存储卷中留有 myid 文件，也要改正：镜像不会重写它。`
          : how === "connection"
            ? "比较所有服务器的 myid 文件（容器中是 ZOO_MY_ID）。如果每个 ID 都只出现一次，就是它连到了自己：别的服务器的主机名在那里解析成了它的地址（/etc/hosts、DNS）；在 3.5.0 到 3.5.7 以及 3.6.0 中，别的服务器把自己的地址写成 0.0.0.0 也会这样。"
            : `改正 myid 文件（容器中是 ZOO_MY_ID），使每个 ID 只出现一次，然后逐台重启原来写错的服务器${oneAtATime}。`,
  },
  "id-not-read": {
    what: ({ sids, host, file, how }) => {
      const who = host === "" ? "服务器" : ` ${host} 上的服务器`;
      const now = `${who}以 S${sids[0]} 的身份运行，而它的 myid 文件是 ${file}`.trimStart();
      if (how === "changed") return `${now}：文件改过之后没有重启。`;
      return how === "elsewhere"
        ? `${now}，并且启动之前就是如此：它读取的是另一个文件。`
        : `日志是 S${sids[0]} 的，而 myid 文件是 ${file}。`;
    },
    effect: ({ sids, file, how }) =>
      how === "unknown"
        ? `要么这个文件属于另一台服务器，要么文件改过，而服务器仍以 S${sids[0]} 的身份运行。`
        : `它把 S${sids[0]} 的地址和选票当成自己的，而没有哪一台是 S${file}。`,
    cure: ({ sids, host, how }) => {
      if (how === "changed")
        return `${host === "" ? "" : `在 ${host} 上`}${restart(sids)}：服务器只在启动时读取 myid。文件不用再改。`;
      return how === "elsewhere"
        ? "查看它启动时所用 zoo.cfg 中的 dataDir（用 ps 查看路径）：以那里的 myid 文件为准。"
        : `如果文件是${nameServers(sids)}的，并且没有写错，就${restart(sids)}：服务器只在启动时读取 myid。`;
    },
  },
  "ids-moved": {
    what: ({ hosts }) =>
      `服务器的 ID 弄混了：${list(hosts.map(({ host, id, wanted }) => `${host} 是 ${id}，应为 ${wanted}`))}。`,
    effect: () => "它们把别的服务器的地址当成自己的，无法监听，或被当成那台服务器，因此不能参加选举。",
    cure: ({ hosts }) =>
      `先停止 ${list(hosts.map(({ host }) => host))} 上的 ZooKeeper，把 myid 改为：${list(hosts.map(({ host, wanted }) => `${host} 写 ${wanted}`))}，再启动；不要删除数据。如果是磁盘或存储卷换了位置，把它们各自固定到原来的主机或 Pod，否则还会出现。`,
  },
  "myid-missing": {
    what: ({ sids }) => `${of(sids)}没有 myid 文件。`,
    effect: () => "它无法启动。",
    cure: ({ sids, cut, swept, variable }) =>
      variable
        ? `镜像按 ${variable} 把它写在自己的数据目录中，而挂载的 zoo.cfg 用了另一个 dataDir：把 dataDir 改成镜像的目录（官方镜像是 /data），卷也挂载到那里。`
        : swept
          ? `系统启动时可能清空了 /tmp，myid 和数据会一起丢失。${moveDataDir(sids)}`
          : cut
            ? "在 zoo.cfg 的 dataDir 中写 / 或 \\\\：单个 \\ 会丢失，路径就变了。"
            : "在它的 dataDir 中新建文件 myid，写入服务器 ID。",
  },
  "myid-not-number": {
    what: ({ sids, found, field, variable }) =>
      field
        ? `${variable} 取的是 Pod 的 ${field}，而“${found}”不是数字。`
        : `${sids.length === 0 ? "有一个 myid 文件" : `S${sids[0]} 的 myid 文件`}${found === "" ? "是空的" : `写的不是数字：“${found}”`}。`,
    effect: () => "服务器无法启动。",
    cure: ({ sids, found, variable, field }) =>
      field
        ? `改为取 Pod 的编号（fieldPath: metadata.labels['apps.kubernetes.io/pod-index']，需要 Kubernetes 1.28 及以后的版本），或在启动命令中取主机名末尾的数字（\${HOSTNAME##*-}）。编号从 0 开始，server 行也要从 0 开始。然后备份${nameServers(sids)}错误的 myid 文件，并只从 dataDir 中删除这一个文件：已有的文件，镜像不会改写。`
        : found.startsWith("ï»¿")
          ? "把 myid 存为不带 BOM 的文件，例如用 echo 1 > myid。"
          : variable
            ? `${variable} 要写数字，即它自己那一行 server 的编号（Pod 可以在启动命令中取主机名末尾的数字）。然后备份${nameServers(sids)}错误的 myid 文件，并只从 dataDir 中删除这一个文件：已有的文件，镜像不会改写。`
            : "myid 的第一行只写服务器 ID，且只用数字，前后不留空格。",
  },
  "not-in-list": {
    what: ({ ids, listed }) =>
      `${servers(ids)} 不在服务器列表${listed.length === 0 ? "" : `（${servers(listed)}）`}中。`,
    effect: ({ ids }) => `${servers(ids)} 无法启动。`,
    cure: ({ id, ids, setup, dynamic, refused, removed, pods, listed }) => {
      if (pods)
        return pods.from === pods.wanted
          ? `StatefulSet ${pods.set} 有 ${pods.count} 个 Pod：把它们都列出来（server 行或 --servers），或设置 replicas: ${listed.length}。`
          : `启动脚本给 ${pods.set}-0 的 ID 是 ${pods.from}，而它那一行是 server.${pods.wanted}：让脚本把 Pod 的编号${pods.wanted === 0 ? "" : `加 ${pods.wanted} 后`}写进 myid。`;
      if (refused)
        return `如果 ${servers(ids)} 是要通过那次被拒绝的更改加入的，先解决被拒绝的原因，再重新提交更改；否则改正它的 myid 文件。`;
      if (setup?.isNumbered)
        return `${setup.list} 中的地址从 1 起依次编号：${setup.id === "ZOO_SERVER_ID" ? `在每个地址后面写上 ID（HOST:2888:3888::${id}），或` : ""}把 ${setup.id} 设为该服务器在列表中的位置。`;
      if (setup) return `改正 ${setup.id}，或把缺少的服务器加进 ${setup.list}，各台保持一致。`;
      if (removed)
        return `它以前是成员，所以 myid 文件没有错。要让它回来，先把 server.${id} 写进它读取的服务器列表，与现有成员并列，再启动它，然后在现有成员的 zkCli.sh 中执行 reconfig -add "server.${id}=…"；不使用 reconfig 的集群，把它写进每台服务器的 zoo.cfg。如果不再需要它，就不要启动它。`;
      if (dynamic)
        return `改正它的 myid 文件。如果 S${id} 是要加入的新成员，先把 server.${id} 写进它读取的动态文件，与现有成员并列，再启动它，然后在现有成员的 zkCli.sh 中执行 reconfig -add "server.${id}=…"。`;
      return `改正它的 myid 文件，或在每台服务器的 zoo.cfg 中加上 ${list(ids.map((one) => `server.${one}`))}。`;
    },
  },
};
