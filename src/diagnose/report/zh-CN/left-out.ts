/** Sentences about servers that have no part in an ensemble which has a leader. */

import { list, servers } from "../../../locales/zh-CN/grammar.ts";
import type { Sentences } from "../en/common.ts";
import { duration, leaderName, of } from "./common.ts";

export const leftOutFinding: Pick<Sentences, "left-out"> = {
  "left-out": {
    what: ({ sids, leader, ms, why }) => {
      const looks = `${of(sids)}找 Leader 已有 ${duration(ms)}`;
      const led = leader === null ? "而别的服务器已有 Leader" : `而 S${leader} 正是 Leader`;
      switch (why?.is) {
        case "few":
          return `${looks}：S${leader} 已当选，但看到${why.followers.length === 0 ? "没有服务器" : `只有 ${servers(why.followers)} `}跟随它，没有过半。`;
        case "leads":
          return `${of(sids)}自认为是 Leader 已有 ${duration(ms)}，却没有服务器跟随它：${leader === null ? "过半的服务器另有 Leader" : `过半的服务器跟随 S${leader}`}。`;
        case "old-list":
          return `${looks}，${led}：它连接的是已经移除的 ${servers(why.removed)}。`;
        case "rounds":
          return `${looks}，${led}；它们应答的选举轮次不同（${list(why.rounds.map(({ sid, round }) => `S${sid} 是 ${round}`))}），它无法把这些选票算在一起。`;
        default:
          return `${looks}，${led}。`;
      }
    },
    effect: ({ sids, leader, why }) => {
      if (why?.is === "few") return `经过 initLimit 个 tick，S${leader} 才会退位，选举重新开始；在此之前没有服务。`;
      return why?.is === "leads"
        ? `S${sids[0]} 不提供服务，也写不进任何数据：这不是脑裂。`
        : `S${sids[0]} 不提供服务，也不计入过半。`;
    },
    cure: ({ sids, leader, why }) => {
      switch (why?.is) {
        case "old-list":
          return `S${sids[0]} 的成员列表是旧的。先备份其动态配置文件，再把正在服务的服务器的 server 行（最新的动态配置文件）复制到 S${sids[0]} 的动态配置文件中，然后重启 S${sids[0]}。`;
        case "few":
          return `${why.unheard.length === 0 ? "" : `启动 ${servers(why.unheard)}，或查明为什么收不到它的消息。`}其余的在下一次选举后会自行恢复；initLimit 太长会推迟它，通常设为 10 即可。`;
        case "leads":
          return `等待 initLimit 个 tick：它会退位，转而跟随${leader === null ? "另一台" : ` S${leader}`}。如果没有，重新启动 S${sids[0]}。`;
        case "rounds":
          return `在空闲时重新启动 ${leaderName(leader)}，其余服务器都要在运行：重新选举之后，各台的轮次就一致了。不要动数据。3.4.4 及以后的版本没有这个问题（ZOOKEEPER-1514）。`;
        case "waits":
          return `等待，或重启 S${sids[0]}：它上次询问时还没有 Leader，${duration(why.asksInMs)}后才会再问。`;
        default:
          return `检查 S${sids[0]} 与${leader === null ? "其他服务器" : ` S${leader} `}能否互相连到选举端口和 quorum 端口，服务器列表是否一致。`;
      }
    },
  },
};
