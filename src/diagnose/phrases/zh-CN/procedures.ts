/** The procedures that move or remove a server's data. `../en/procedures.ts` gives the reasons for the steps. */

import { list, servers } from "../../../locales/zh-CN/grammar.ts";
import { findNewFiles, numberSteps, type Overwritten } from "../shared/procedures.ts";

export const folders = "version-2 目录（dataDir 下的；如果设置了 dataLogDir，还有 dataLogDir 下的）";

const askMode = "echo srvr | nc HOST 2181";

/** Names the servers of a finding, with the spaces that Latin letters need between Chinese words. */
export function nameServers(sids: readonly number[], hosts: readonly string[] = []): string {
  const names = list([...(sids.length > 0 ? [servers(sids)] : []), ...hosts]);
  return names === "" ? "出问题的服务器" : ` ${names} `;
}

/** How to restart several servers without losing the quorum. Follows the verb and its object. */
export const oneAtATime = "（集群有 Leader 时，等上一台重新加入后再重启下一台）";

/** Returns a clause that restarts servers which may be part of a working quorum. */
export function restart(sids: readonly number[]): string {
  const name = nameServers(sids);
  return sids.length > 1
    ? `逐台重启${name.trimEnd()}${oneAtATime}`
    : `重启${name.trimEnd()}（如果${name}正在提供服务，先确认其余服务器仍然过半）`;
}

/** Replaces the data of servers with the leader's data, while the ensemble keeps serving. */
export function resyncFromLeader(
  sids: readonly number[],
  { hosts = [] as readonly string[], change = "" } = {},
): string {
  const isSeveral = sids.length + hosts.length > 1;
  const all = nameServers(sids, hosts);
  const name = isSeveral ? "该服务器" : all;
  return `用 Leader 的数据替换${all}的数据${isSeveral ? "，每次只处理一台" : ""}：${numberSteps([
    `确认其余服务器有 Leader，并且不算${name}也能过半（${askMode}）。否则不要继续：有些写入可能只保存在${name}上。`,
    `停止${name.trimEnd()}。`,
    `在${name}上，把 ${folders}备份到安全的位置。`,
    change,
    `在${name}上，删除上述 version-2 目录。保留 myid 文件。`,
    `启动${name.trimEnd()}，等到${name}对 srvr 的应答中出现 Mode 一行。`,
  ])}`;
}

/** Returns the steps that give every server the data of `source`: a server, or a step that tells how to choose one. */
export function rebuildFrom(source: number | string, change = ""): string {
  const name = typeof source === "number" ? ` S${source} ` : "源服务器";
  return numberSteps([
    typeof source === "string" ? source : "",
    "先停止客户端，再停止所有服务器。",
    `在每台服务器上，把 ${folders}备份到安全的位置。`,
    change,
    `在除${name}以外的所有服务器上，删除上述 version-2 目录。保留 myid 文件。`,
    `先启动${name.trimEnd()}，再启动其他有投票权的服务器，数量以加上${name}刚好过半为准：三台的集群再启动一台，五台的集群再启动两台。`,
    `等到${name}应答 Mode: leader（${askMode}），再用 zkCli.sh 确认数据都在。`,
    "启动其余服务器，最后启动客户端。",
  ]);
}

/** Joins servers that have different histories. `change` is the correction of their configuration. */
export function joinServers(change: string): string {
  return `ZooKeeper 不能合并多台服务器的数据。请以其中一台的数据为准组建集群：${rebuildFrom(
    "选定要保留数据的那台服务器，下面称为源服务器。",
    `${change}暂时不要启动任何服务器。`,
  )}`;
}

/** Adds the joining procedure to a configuration fix, for servers that may or may not have run already. */
export function joinIfUsed(fix: string): string {
  return `${fix}\n如果这些服务器上已有数据，不要改完配置就直接重启。${joinServers("按上面的说明修改配置。")}`;
}

/** Rebuilds the ensemble from data that only a backup, or a server that the logs do not show, still has. */
export function restoreLostData(): string {
  return `恢复数据。数据丢失之后的写入将只保留在备份中：${rebuildFrom(
    "在其他服务器、旧磁盘或以前的备份中寻找丢失的数据；找不到就不要继续。以数据最新的那台为源服务器；如果使用旧磁盘或以前的备份，任选一台有投票权的服务器作为源服务器。",
    "如果使用旧磁盘或以前的备份，用其中的 version-2 目录替换源服务器的 version-2 目录。",
  )}`;
}

/** Rebuilds the ensemble from the files that a server wrote before a leader overwrote its data. */
export function rescueOverwritten(finding: Overwritten): string {
  const [sid = 0] = finding.sids;
  const files = findNewFiles(finding);
  const which =
    "above" in files
      ? `十六进制后缀大于 ${files.above} `
      : `最后修改时间不早于${files.since === null ? "上面那次同步" : ` ${files.since}`}（以日志时间为准）`;
  const steps = rebuildFrom(
    sid,
    `在 S${sid} 的上述目录中，删除${which}的所有 snapshot.* 和 log.* 文件，保留其他文件。如果这样会一个 snapshot.* 或 log.* 文件都不剩，就不要继续：只能从以前的备份恢复。`,
  );
  const mixed =
    "above" in files
      ? ""
      : `\n如果 S${sid} 在那之前没有重启过，可能有一个 log.* 文件同时含有新旧写入。请用 zkTxnLogToolkit.sh 查看该文件的备份。`;
  return `请立即处理：S${sid} 的旧文件在被自动清理之前还保存着数据。数据丢失之后的写入将只保留在备份中。${steps}${mixed}`;
}

/** Returns the steps for changing single files in a server's data folders. */
export function changeFiles(sids: readonly number[], change: string): string {
  const name = nameServers(sids);
  return numberSteps([
    `如果${name}还在运行，先停止${name.trimEnd()}。`,
    `在${name}上，把 ${folders}备份到安全的位置。`,
    change,
    `启动${name.trimEnd()}。`,
  ]);
}

/** Frees disk space without any deletion by hand. */
export function freeDiskSpace(sids: readonly number[], hosts: readonly string[] = []): string {
  const name = nameServers(sids, hosts);
  return `为${name}增加磁盘空间（df -h；inode 用 df -i 查看）。不要手工删除 version-2 中的文件：最旧的 log.* 文件也可能还有用。要清理该目录：${numberSteps(
    [
      `在${name}上，把 ${folders}备份到另一块磁盘。`,
      `在${name}上运行 zkCleanup.sh -n 3。该命令会保留三个快照及其所需的日志。`,
      "在 zoo.cfg 中设置 autopurge.purgeInterval=1，每小时自动清理旧文件。",
      `如果${name}没有运行，启动${name.trimEnd()}。`,
    ],
  )}`;
}
