/** Sentences about the machines on which servers run: firewalls, ports, processes. */

import { list, servers } from "../../../locales/zh-CN/grammar.ts";
import type { machineFindings as english } from "../en/machine-findings.ts";
import { opened, withStanding } from "./common.ts";
import { freeDiskSpace, joinIfUsed, oneAtATime } from "./procedures.ts";
import { ownLog } from "./undecided.ts";

/** 「S1、S2、zk3 」, 「某台机器」, before Chinese text. */
function places(sids: readonly number[], hosts: readonly string[]): string {
  const all = [...(sids.length > 0 ? [servers(sids)] : []), ...hosts];
  return all.length === 0 ? "某台机器" : `${list(all)} `;
}

export const machineFindings: typeof english = {
  firewalled: {
    what: ({ sids, hosts, ports, callers }) => {
      const closed = ports.length === 0 ? "" : `，没有开放端口 ${list(ports.map(String))}`;
      const cut = callers.length === 0 ? "" : `：${servers(callers)} 连不上那里`;
      return `${places(sids, hosts)}的防火墙开着${closed}${cut}。`;
    },
    effect: ({ sids, hosts, callers, peers, standing }) =>
      callers.length > 0 && peers.length === 0
        ? `${places(sids, hosts)}即使当选，也没有服务器能跟随它，选举又会重新开始。`
        : peers.length > 0
          ? withStanding(`${servers(peers)} 不能投票`, standing)
          : "别的服务器连不上那里，除非有这里没有显示的规则放行。",
    cure: ({ by, ports, open }) => `在每台服务器上开放 quorum 端口和选举端口：${opened(open, by, ports)}。`,
  },
  "not-listening": {
    what: ({ sids, hosts, ports, isUp }) => {
      const where = list(ports.map(String));
      return isUp
        ? `${places(sids, hosts)}上的服务器监听了客户端端口，却没有监听选举端口 ${where}。`
        : `${places(sids, hosts)}上没有进程监听端口 ${where}。`;
    },
    effect: ({ isUp }) =>
      isUp ? "它不参加选举：要么是以单机模式运行，要么是没能监听那个端口。" : "那里没有服务器在运行。",
    cure: ({ isUp }) =>
      isUp
        ? "查看 zkServer.sh 在 Using config 后面给出的文件里有没有那些 server 行，以及日志中没能监听的原因。"
        : "启动它；如果一启动就退出，日志末尾（logs/zookeeper-*.out）写着原因。请把这份日志也一起给出。",
  },
  unpublished: {
    what: ({ sids, hosts, ports }) =>
      `${places(sids, hosts)}的容器没有把端口 ${list(ports.map(String))} 映射到主机上。`,
    effect: () => "别的主机上的服务器连不到那里，选票也就进不来。",
    cure: ({ ports }) =>
      `每个容器启动时都加上 ${ports.map((port) => `-p ${port}:${port}`).join(" ")}（docker-compose 文件中为 ports），或都使用 --network host。`,
  },
  "other-address": {
    what: ({ name, called, own }) => `别的服务器到 ${called} 去找 ${name}，而它的地址是 ${list(own)}。`,
    effect: () => "别的服务器在那里找不到它。",
    cure: ({ name }) =>
      `在每台机器上改正 /etc/hosts 中 ${name} 的那一行，再逐台重启服务器${oneAtATime}。虚拟机要用固定的地址（静态 IP，或在 DHCP 中保留）。`,
  },
  "disk-full": {
    what: ({ sids, hosts, mounts }) => `${places(sids, hosts)}的磁盘 ${list(mounts)} 已满。`,
    effect: () => "数据或日志在那里的服务器会退出，而且无法再启动。",
    cure: ({ sids, hosts }) => freeDiskSpace(sids, hosts),
  },
  "unit-returns": {
    what: ({ by }) =>
      `${by === "systemd" ? "systemd" : "Supervisor"} 执行的是 zkServer.sh start，服务器一启动，这个命令就结束了。`,
    effect: () => "它会以为服务器已经退出，于是把它停掉，或一再重新启动。",
    cure: ({ by }) =>
      by === "systemd"
        ? "在 unit 的 [Service] 部分加上 Type=forking，或改为执行 zkServer.sh start-foreground；然后执行 systemctl daemon-reload。"
        : "改为执行 zkServer.sh start-foreground。",
  },
  supervised: {
    what: ({ by, problem, servers: count, list: managed }) => {
      if (problem === "nameless") return `${by} 不知道自己主机的名字：它管理的服务器是 ${managed}。`;
      return problem === "together"
        ? `${by} 几乎同时停掉了 ${count} 台服务器。`
        : `${by} 说有 ${count} 台服务器不提供服务。`;
    },
    effect: ({ problem, from, to }) => {
      if (problem === "nameless") return "每台服务器都单独运行，各有各的数据。";
      return problem === "together"
        ? `从 ${from} 到 ${to} 没有过半的服务器，无法提供服务。`
        : "连到那里的客户端会被拒绝。";
    },
    cure: ({ by, problem }) => {
      if (problem === "nameless")
        return joinIfUsed(`启动 ${by} 时用 --hostname 指定别的主机能解析的名字，再改正它的服务器列表。`);
      return problem === "together"
        ? "要一台一台地重新启动：前一台回答 leader 或 follower 之后（echo srvr | nc HOST 2181），再重启下一台；修改配置会让所有服务器重新启动。"
        : `原因写在 ZooKeeper 自己的日志里，请把它也一起给出：${ownLog[by]}。`;
    },
  },
  "not-running": {
    what: ({ sids, hosts }) => `${places(sids, hosts)}上没有运行 ZooKeeper 服务器：进程中没有 QuorumPeerMain。`,
    effect: () => "它不能投票。",
    cure: () =>
      "启动它（zkServer.sh start）。如果一启动就退出，日志末尾（logs/zookeeper-*.out）写着原因：请把这份日志也一起给出。除非由 root 执行，jps 只列出自己用户的进程。",
  },
};
