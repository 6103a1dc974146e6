/** Sentences about servers that run without an ensemble. */

import { list } from "../../../locales/zh-CN/grammar.ts";
import type { standAlone as english } from "../en/stand-alone.ts";
import { hostsIn, listFor } from "../shared/containers.ts";
import { of } from "./common.ts";
import { joinServers, resyncFromLeader } from "./procedures.ts";

type StandAlone = Parameters<typeof english.cure>[0];

/** Returns the configuration change that makes the servers members of one ensemble. */
function describeChange({ unread, listed, image }: StandAlone): string {
  if (unread?.why === "later") return `确认 ${unread.read} 中现在已有 server 行。`;
  if (unread?.why === "elsewhere") return `把 server 行写进 ${unread.read}，或让启动命令改用 ${unread.file}。`;
  if (unread) return `${unread.read} 已存在时，镜像不会重写该文件。先备份旧文件，再从卷或挂载中删除旧文件。`;
  const hosts = hostsIn(listed);
  if (image?.list)
    return `为每个容器设置各自的 ${image.id}（1、2……），并都设置相同的 ${image.list}${hosts.length > 0 ? `：${listFor(image.id, hosts)}` : ""}。`;
  const lines = list(hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888`));
  return `在每台服务器的 zoo.cfg（zkServer.sh 输出的 Using config 后面的那个文件）中写上${lines === "" ? "相同的 server.N 行" : ` ${lines}`}；如果还没有设置，再加上 initLimit=10 和 syncLimit=5。在各台 dataDir 下的 myid 文件中写上自己的编号。`;
}

export const standAlone: typeof english = {
  what: ({ sids, meant, hosts, unread, listed }) => {
    if (!meant) return `${of(sids)}以单机模式运行。`;
    const all = [...sids.map((sid) => `S${sid}`), ...hosts];
    const runs = `${all.length > 0 ? `${list(all)} ` : of(sids)}${all.length > 1 ? "各自" : ""}以单机模式运行`;
    if (listed) return `${runs}，而客户端要访问的是 ${list(listed)}。`;
    if (unread?.why === "elsewhere") return `${runs}：它读取的是 ${unread.read}，server 行却在 ${unread.file} 中。`;
    if (unread?.why === "later") return `${runs}：它启动时 ${unread.read} 中还没有 server 行。`;
    if (unread) return `${runs}：${unread.file} 中设置的服务器不在它读取的 ${unread.read} 里。`;
    return `${runs}：配置中没有 server 行。`;
  },
  effect: ({ meant, sids, hosts }) => {
    if (!meant) return "没有选举；它出故障，就没有服务。";
    return sids.length + hosts.length > 1 ? "它们不是一个集群：各有各的数据。" : "它不在集群里，数据是它自己的一份。";
  },
  cure: (finding) => {
    const { meant, sids, hosts } = finding;
    if (!meant) return "如果本来就是单机，不必处理。";
    const change = describeChange(finding);
    if (sids.length + hosts.length > 1) return joinServers(change);
    // The other servers may be a working ensemble, which should stay up.
    return `如果其余服务器已经组成集群，并且有你要保留的数据，按方案 A 处理；否则按方案 B。\nA：${resyncFromLeader(sids, { hosts, change })}\nB：${joinServers(change)}`;
  },
};
