/** What all sentences about findings are made of. */

import { servers } from "../../../locales/zh-CN/grammar.ts";
import type { FirewallTool } from "../../model/findings/hosts.ts";
import type { QuorumState } from "../../model/findings/quorum-state.ts";
import { opening, usualPorts } from "../en/common.ts";

/** 「服务器 1 」, before Chinese text. */
export const of = (sids: readonly number[]) => (sids.length === 0 ? "某台服务器" : `S${sids[0]} `);
export const leaderName = (leader: number | null) => (leader === null ? "Leader" : `Leader S${leader}`);

/** 「 S1、S2 」, 「 S1、10.0.0.4 上的跟随者」, between Chinese words; `none` where nobody is known. */
export function lostFollowers(sids: readonly number[], hosts: readonly string[], none: string): string {
  if (sids.length + hosts.length === 0) return none;
  const at = hosts.length === 0 ? "" : ` ${hosts.join("、")} 上的跟随者`;
  return sids.length === 0 ? at : ` ${servers(sids)} ${at === "" ? "" : `以及${at}`}`;
}

/** 「800 ms」, 「3.9 秒」, 「1 分 20 秒」, 「6 小时 30 分」 */
export function duration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (ms < 1000) return `${ms} ms`;
  if (ms < 9950) return `${Number((ms / 1000).toFixed(1))} 秒`;
  if (seconds < 60) return `${seconds} 秒`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} 分${seconds % 60 === 0 ? "钟" : ` ${seconds % 60} 秒`}`;
  return `${Math.floor(minutes / 60)} 小时${minutes % 60 === 0 ? "" : ` ${minutes % 60} 分`}`;
}

/** The time of day of a timestamp. */
export const timeOf = (at: string) => /\d\d:\d\d:\d\d/.exec(at)?.[0] ?? at;

function standingText({ without, left, support, elsewhere, leader }: QuorumState): string {
  if (without.length === 0 || support.guessed) return "";
  if (elsewhere.length > 0 && support.have < support.need) {
    const few = `${left.length === 0 ? "其余服务器" : `${servers(left)} `}不到半数`;
    return leader === null
      ? `${few}；${servers(elsewhere)} 有没有 Leader，只有它们的日志知道`
      : `${few}；${servers(elsewhere)} 仍在提供服务`;
  }
  const { have, need, of: all, unit } = support;
  const spare = have - need;
  if (unit === "groups") {
    if (spare < 0) return `没有 ${servers(without)}，只能凑成 ${have}/${all} 组，需要 ${need} 组，选不出 Leader`;
    return spare === 0 ? `${servers(left)} 刚好过半` : `${servers(left)} 在 ${all} 组中仍然过半`;
  }
  if (spare < 0)
    return `${all} 台中${have === 0 ? "一台也不剩" : `只剩 ${servers(left)}`}，需要 ${need} 台，选不出 Leader`;
  if (spare === 0) return `${servers(left)} 刚好过半，再有一台出故障，集群就停止服务`;
  return `${servers(left)} 仍然过半，还可以再有 ${spare} 台出故障`;
}

/** Chinese has no tense: a word says that it is over. */
export const inPast = (text: string) => `此前${/^[A-Z]/.test(text) ? " " : ""}${text}`;

export const withStanding = (text: string, standing: QuorumState) => {
  const more = standingText(standing);
  return more === "" ? `${text}。` : `${text}；${more}。`;
};

/** Commands for those that are `closed`, or all for other servers; logs may name but that for elections. */
export const opened = (
  open: readonly number[] = usualPorts,
  by: FirewallTool = "firewalld",
  closed: readonly number[] = [],
) => {
  const commands = opening[by](closed.length > 0 ? closed : open)
    .replace(", then ", "，再执行 ")
    .replace(", and save the rules", "，并保存规则");
  const isAll = closed.length > 0 || open.length > 1;
  return isAll ? commands : `${commands}；quorum 端口（server 行中的第一个端口）也同样处理`;
};

/** Where ping has told whether the machines are up. */
export const afterPing = (sids: readonly number[], pinged: "all" | "none", open?: readonly number[]) =>
  pinged === "none"
    ? `${servers(sids)} ping 不通：要么没有开机，要么地址已经变了。在那里用 ip addr 查看，并改正 /etc/hosts。`
    : `${servers(sids)} 能 ping 通，所以是防火墙或安全组拒绝了连接：在那里开放选举端口和 quorum 端口（${opened(open)}）。`;

/** Where no firewall of theirs is on. */
export const behindNoWall = (sids: readonly number[]) =>
  `${servers(sids)} 的防火墙是关着的，原因不在那里：检查机器是否在线、能否 ping 通，那一行中的地址是不是它现在的地址（/etc/hosts），以及途中有没有阻断（安全组、虚拟机的网络）。`;

/** A host that is up and has no route: so firewalld refuses. */
export const turnedAway = (sids: readonly number[], unwalled?: true, open?: readonly number[]) =>
  unwalled
    ? behindNoWall(sids)
    : `检查 ${servers(sids)} 是否在线。如果能 ping 通，就是那里的防火墙拒绝了连接：开放选举端口和 quorum 端口（${opened(open)}）。`;
