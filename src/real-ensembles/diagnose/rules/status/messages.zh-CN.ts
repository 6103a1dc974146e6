import { advisedRelease } from "../../../../core/messages/advised-release.zh-CN.ts";
import { list, padBeforeChinese } from "../../../../core/messages/grammar.zh-CN.ts";
import { type Advice, advice, command, numberSteps } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { formatWhitelistSetting, helmWhitelistKey, timeOf } from "../../messages/format.ts";
import { noRouteHint, podRouteHint } from "../../messages/phrases.zh-CN.ts";
import { start } from "../../messages/steps.zh-CN.ts";
import { isPodHost } from "../../parse/addresses.ts";

function notServingFix(name: string, restartedAt: string | undefined): Advice {
  return restartedAt === undefined
    ? advice`这些日志没有说明原因。检查${name}是否有 Leader（${command("echo srvr | nc HOST 2181")}），并提供所有服务器的完整日志。`
    : `${name.trimStart()}在 ${timeOf(restartedAt)} 重启过，之前没有记录任何错误。检查进程是否被杀（例如内存不足，见 dmesg），以及快照是否太大、导致启动缓慢。请同时提供其他服务器的日志。`;
}

export const messages = {
  answer: {
    what: ({ answers }, names) => {
      const whoOf = ({ sid, host }: (typeof answers)[number]) => (sid === null ? host || "某台服务器" : names.of(sid));
      const alive = answers.filter(({ mode }) => mode === "alive").map(whoOf);
      const roleTexts = answers
        .filter(({ mode }) => mode !== "alive")
        .map((answer) => {
          const { mode, zxid, leader, mute } = answer;
          const who = whoOf(answer);
          if (mute) return `${padBeforeChinese(who)}是 leader（因设置了 leaderServes=no，不为客户端提供服务）`;
          return `${padBeforeChinese(who)}${mode === "follower" && leader !== null ? `跟随 ${names.of(leader)}` : `是 ${mode}`}${zxid === null ? "" : `（zxid ${zxid}）`}`;
        });
      const run = `${padBeforeChinese(list(alive))}在运行（imok），但看不出有没有 Leader`;
      const parts = [...(roleTexts.length > 0 ? [list(roleTexts)] : []), ...(alive.length > 0 ? [run] : [])];
      return `状态输出显示：${parts.join("；")}。`;
    },
    effect: () => "这只是查询那一刻的情况。",
    fix: () => "想知道此前发生过什么，请提供所有服务器的日志。",
  },
  "command-blocked": {
    what: ({ sids, commands }, names) =>
      `${sids.length === 0 ? "服务器" : names.subject(sids)}拒绝四字命令 ${list(commands)}。`,
    effect: ({ probed }) =>
      probed
        ? "使用该命令的存活探针总是失败，健康的服务器也会一再被重新启动。"
        : "使用该命令的监控得不到结果，可能把健康的服务器当作宕机。",
    fix: ({ commands, variable }) => {
      if (!variable) {
        const srvrOr = commands.includes("srvr") ? " " : "始终可用的 srvr 或 ";
        return `把 ${list(commands)} 加入每台服务器 zoo.cfg 的 4lw.commands.whitelist。\n然后逐台重启。\n如果不想修改白名单，可以改用${srvrOr}AdminServer（如果已启用）。`;
      }
      const where = variable === helmWhitelistKey ? " chart 的 values " : "每台服务器的环境变量";
      return `在${where}中设置 ${formatWhitelistSetting(variable, commands)}。`;
    },
  },
  "commands-closed": {
    what: ({ allowed }) =>
      `4lw.commands.whitelist ${allowed.length === 0 ? "是空的" : `只列出了 ${list(allowed)}`}，所以不能使用 mntr。`,
    effect: () => "使用 mntr 的监控得不到指标。srvr 始终可用，可以用来查看谁是 Leader。",
    fix: () => "如果需要这些指标，把 mntr 加入 4lw.commands.whitelist，或改用 AdminServer（如果已启用）。",
  },
  "followers-missing": {
    what: ({ sids, host, synced, voters }, names) =>
      `${sids.length === 0 && host !== "" ? `Leader ${host}` : names.leader(sids[0])} 只有 ${synced} 台同步的跟随者，应有 ${voters - 1} 台。`,
    effect: ({ mayFail, isLowerBound }) => {
      if (mayFail > 0) return `集群还能再容忍 ${mayFail} 台故障。`;
      return isLowerBound
        ? "配置了分组或权重，再有一台故障，集群就可能停止服务，这取决于是哪一台。"
        : "再有一台有投票权的服务器故障，整个集群就会停止服务。";
    },
    fix: () =>
      advice`逐台查看其他服务器的状态（${command("echo srvr | nc HOST 2181")}），并查看不是跟随者的服务器的日志。`,
  },
  "no-answer": {
    what: ({ sids, hosts, ports, left }, names) => {
      const port = ports.length === 0 ? "客户端端口" : `端口 ${list(ports.map(String))} `;
      const host = hosts.length > 0 ? `${list(hosts)} ` : "某台服务器";
      const silence = `${sids.length > 0 ? names.subject(sids) : host}的${port}没有应答。`;
      if (!left) return silence;
      return `没有过半：${left.of} 台服务器中只有 ${left.sids.length} 台在运行，需要 ${left.need} 台。${silence}`;
    },
    effect: ({ left }, names) =>
      left ? `没有 Leader，${names.of(left.sids)} 无法提供服务。` : "可能是进程没有运行，也可能是端口不对或被阻断。",
    fix: ({ sids, hosts, blocked, left }, names, { inPods }) => {
      if (blocked && sids.length > 0 && (inPods || hosts.some(isPodHost))) return podRouteHint(names, sids);
      if (blocked && sids.length > 0) return noRouteHint(names, sids);
      if (left)
        return advice`${start(names, sids)}；如果启动后马上退出，到日志末尾查找原因。不要删改 server 行：已停止的服务器上的数据可能更新。`;
      return "查看该主机上的进程是否在运行、zoo.cfg 中的端口是多少，以及日志的最后几行。";
    },
  },
  "not-ready": {
    what: ({ sids, hosts }, names) =>
      `${hosts.length > 0 ? names.machines(sids, hosts) : names.opening(sids)}在运行，但没有就绪。`,
    effect: () => "客户端请求不会转发到未就绪的服务器。",
    fix: () =>
      advice`通常是因为该服务器没有 Leader。请提供所有服务器的日志：${command("kubectl logs --tail=-1 POD")}，或 ${command("docker logs CONTAINER")}。`,
  },
  "not-serving": {
    what: ({ sids, isUp, hosts }, names) => {
      const who = hosts.length > 0 ? names.machines(sids, hosts) : names.opening(sids);
      return isUp ? `${who}报告自己没有在提供服务。` : `${who}不提供服务，也可能没有运行：zkServer.sh 得不到应答。`;
    },
    effect: () => "客户端无法使用不提供服务的服务器。",
    fix: ({ isUp, sids, first, restartedAt }, names) => {
      if (first) return notServingFix(names.affected(sids), restartedAt);
      if (isUp)
        return `查看${names.affected(sids)}的日志。服务器没有 Leader、还在启动，或者是设置了 leaderServes=no 的 Leader 时，都会这样报告。`;
      return numberSteps([
        `在${names.affected(sids)}上用 jps 查看有没有 QuorumPeerMain。`,
        "如果 jps 列出了 QuorumPeerMain，该服务器很可能没有 Leader。检查是否有过半的服务器在运行，并且能互相连通。",
        "如果 jps 没有列出 QuorumPeerMain，到日志（logs/zookeeper-*.out）末尾查找原因，或把该日志也交给 diagnose。",
      ]);
    },
  },
  probed: {
    what: ({ sids, ports }, names) =>
      ports.includes("client")
        ? `没有 Leader 时，每有客户端连接，${names.subject(sids)}就记录一个 NullPointerException。`
        : `有程序连接${names.affected(sids)}的${ports.map((port) => (port === "election" ? "选举端口" : " quorum 端口")).join("和")}，不发送数据就断开。这很可能是健康检查、负载均衡器、监控或端口扫描。`,
    effect: ({ sids, ports }, names) =>
      ports.includes("client")
        ? "这样的连接会挂起：选出 Leader 之前，该端口上的健康检查都会失败。"
        : `每次都会留下一个异常；选举和客户端不受影响。${ports.includes("quorum") ? `只有 Leader 才监听 quorum 端口，所以${sids.length > 1 ? "记录了该端口连接的服务器" : names.affected(sids)}当时是 Leader。` : ""}`,
    fix: ({ ports }, _, { mayHave }) => {
      if (!ports.includes("client"))
        return "这些连接没有危害。想减少这类日志，负载均衡器只开放客户端端口，不要开放 2888 和 3888；健康检查可以改用 AdminServer（3.5 起，如果已启用）：http://HOST:8080/commands/ruok。";
      return mayHave("netty-needs-leader")
        ? `这很可能是 ZOOKEEPER-3988：3.6.0 到 3.6.3 以及 3.7.0 中 Netty 服务端的缺陷。请升级到 ${advisedRelease}；如果客户端不使用 TLS，也可以设置 serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory。`
        : "查明为什么没有 Leader。如果客户端不使用 TLS，可以设置 serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory 来避开该异常。";
    },
  },
} satisfies Partial<Messages>;
