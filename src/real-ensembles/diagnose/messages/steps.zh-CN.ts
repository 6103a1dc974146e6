/** The warnings come from the steps of the English fix. Only a start is needed here, because its wording can change. */

import { padAfterChinese } from "../../../core/messages/grammar.zh-CN.ts";
import { includesAny } from "../model/finding.ts";
import type { QuorumState } from "../model/quorum-state.ts";
import { type Advice, advice, command, type Step } from "./advice.ts";
import type { Names } from "./names.ts";
import type { afterChange as englishAfterChange } from "./steps.en.ts";

export function start(names: Names, sids: readonly number[], text = `启动${padAfterChinese(names.of(sids))}`): Step {
  const ifRunning = (up: readonly number[], down: readonly number[]) =>
    down.length === 0 ? `重启 ${names.of(up)}` : `重启 ${names.of(up)}，并启动 ${names.of(down)}`;
  return { action: "start", target: sids, text, ifRunning, ifOrdered: "按下面的启动顺序操作" };
}

/** The caller must add the final punctuation. */
export function startOrCheckLog(names: Names, sids: readonly number[], { mayBeRemoved = [] }: QuorumState): Advice {
  const step = { ...start(names, sids), ifOrdered: `按下面的启动顺序处理 ${names.of(sids)}` };
  const startOrCheck = advice`${step}，或在日志中查看退出的原因`;
  if (!includesAny(sids, mayBeRemoved)) return startOrCheck;
  return advice`如果 Leader 的服务器列表中仍有 ${names.of(sids)}，就${startOrCheck}。不要启动已被移出集群的服务器`;
}

export const afterChange: typeof englishAfterChange = {
  tune: () => "新的设置要重启后才生效。",
  "tune-container": () => "新的设置要换用新容器才生效，而新容器只保留数据卷上的数据。",
  start: (names, sids) => advice`\n修改后，${start(names, sids, `重新启动${names.affected(sids).trimEnd()}`)}。`,
  restart: () => "\n修改后，逐台重启改动过的服务器。",
  recreate: () => "\n修改后，逐个重建改动过的容器，并保留数据卷。",
  "restart-alone": () => "\n如果修改了服务器的配置，请重启这台服务器。在它恢复之前，客户端得不到服务。",
  "recreate-alone": () => "\n如果修改了容器的配置，请重建这个容器，并保留数据卷。在它恢复之前，客户端得不到服务。",
};

export function findNewestData(copies: string): Advice {
  return advice`要在${copies}中找出最新的数据，只对它们运行 ${command("zk-elect diagnose DIR1 DIR2")}，其中每个 DIR 含有一台服务器的 dataDir 和 dataLogDir。`;
}

export const askMode = command("echo srvr | nc HOST 2181");
