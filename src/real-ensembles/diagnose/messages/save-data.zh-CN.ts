import { folders } from "../../../core/messages/rebuild.zh-CN.ts";
import { type Advice, advice, command } from "./advice.ts";
import type { Names } from "./names.ts";

export const backUp = (name: string) => `在${name}上，把 ${folders}备份到安全的位置。`;

export function askForDisks(names: Names, missing: readonly number[] | undefined): Advice {
  let servers = "每台服务器各";
  if (missing)
    servers = missing.length === 0 ? "其余每台服务器各" : `${names.affected(missing)}${missing.length > 1 ? "各" : ""}`;
  const given = missing ? "和这次给出的数据目录" : "";
  return advice`为${servers}建一个目录，放入它的 zoo.cfg，再把整个 dataDir 和 dataLogDir 复制进去，各作为一个子目录。只把这些目录${given}交给 ${command("zk-elect diagnose")}。它会指出哪些文件损坏，哪份数据最新。`;
}

export function cautionIfWiped(absent: readonly number[], names: Names): Advice {
  const who = absent.length === 0 ? "某台服务器" : names.affected(absent);
  const backUpFirst = `启动或修复${who}之前，先备份${absent.length > 1 ? "它们" : "它"}的 dataDir 和 dataLogDir`;
  return advice`注意：${backUpFirst}。如果有服务器被清空、更换、从备份恢复或丢失过文件，直接修复可能丢失写入，这时请先把所有服务器的数据目录交给 ${command("zk-elect explain")}。`;
}
