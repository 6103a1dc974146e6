/** Simplified Chinese messages of the settings rules. */

import { expandExponent } from "../../../locales/shared/numbers.ts";
import { list } from "../../../locales/zh-CN/grammar.ts";
import type { Messages } from "../../phrases/messages.ts";
import { duration } from "../../phrases/zh-CN/common.ts";
import { joinIfUsed, restart } from "../../phrases/zh-CN/procedures.ts";

export const messages: Messages<
  | "bad-server-line"
  | "id-twice"
  | "line-ends"
  | "long-limit"
  | "misplaced-line"
  | "misread-key"
  | "misread-value"
  | "setting-missing"
  | "short-ticks"
> = {
  "bad-server-line": {
    what: ({ key, value, keys }) =>
      keys.length > 1
        ? `ZooKeeper 无法解析 ${list(keys)} 这几行：${key}=${value}。`
        : `ZooKeeper 无法解析 ${key}=${value} 这一行。`,
    effect: () => "服务器无法启动。",
    cure: ({ value, bare }) =>
      bare
        ? "IPv6 地址要放在方括号里：server.1=[2001:db8::1]:2888:3888。"
        : /[,;\s]server\.\d+=/.test(value)
          ? "在 zoo.cfg 中每台服务器单独写一行；在 ZOO_SERVERS 中用空格隔开，不能用逗号或分号。"
          : /^server\.\d+=|,[^,]+:\d+:\d+/.test(value)
            ? "每台服务器单独写一行。ZOOKEEPER_SERVERS 中只写地址，用分号隔开：zk1:2888:3888;zk2:2888:3888。"
            : /[^\x20-\x7e]/.test(value)
              ? "用英文输入法重新输入这一行：其中有全角字符（例如中文冒号），或看不见的字符。"
              : "写成 server.N=host:2888:3888，观察者在后面加上 :observer。",
  },
  "id-twice": {
    what: ({ id, times }) => `server.${id} 写了${times === 2 ? "两" : ` ${times} `}次。`,
    effect: ({ alone }) =>
      alone
        ? "只有最后一行算数，而只有一台就不成集群：每台服务器各自单机运行，数据互不相通。"
        : "只有最后一行算数：其余的服务器不属于集群。",
    cure: ({ id, free, alone }) => {
      const fix =
        free !== undefined
          ? `把其中${free > id ? "第二" : "第一"}行改为 server.${free}，各台的配置保持一致，并在那台服务器的 myid 文件中写 ${free}。`
          : "每台服务器用自己的 ID（server.1、server.2……），各台的配置保持一致，并把这个数字写进它的 myid 文件。";
      return alone ? joinIfUsed(fix) : fix;
    },
  },
  "line-ends": {
    what: () => "zoo.cfg 使用了 Windows 的换行符（CRLF）。",
    effect: () =>
      "在 Linux 上，服务器能读，zkServer.sh 却不能：它把进程号存到另一个名字的目录里，服务器虽然在运行，status 和 stop 也会失败。",
    cure: ({ sids }) => `去掉它们（sed -i 's/\\r$//' zoo.cfg），${restart(sids)}，再查一次状态。`,
  },
  "long-limit": {
    what: ({ key, ticks, ms, keys }) => `${list(keys)} 的单位是 tick，不是毫秒：${key}=${ticks} 就是 ${duration(ms)}。`,
    effect: () => "有服务器消失或卡住时，其余的要等这么久，才会重新选举。",
    cure: ({ keys }) =>
      `在所有服务器上设置 ${list(keys.map((key) => `${key}=${key === "initLimit" ? 10 : 5}`))}；数据很多时，initLimit 可以再大一些。`,
  },
  "misplaced-line": {
    what: ({ keys }) => `${list(keys)} 与 dynamicConfigFile 写在了同一个文件中。`,
    effect: () => "服务器无法启动：成员只能写在动态文件里。",
    cure: ({ keys }) => `把 ${list(keys)} 移到动态文件中，或去掉 dynamicConfigFile。`,
  },
  "misread-key": {
    what: ({ key, keys, read }) =>
      keys.length > 1
        ? `${list(keys)} 这样写，ZooKeeper 不认识：它把第一个读作“${read}”。`
        : `ZooKeeper 把 ${key} 读作“${read}”，不认识这个设置。`,
    effect: ({ keys }) =>
      keys.every((key) => /^server\./.test(key))
        ? `该服务器没有 ${list(keys)}，按另一份成员名单计算过半。`
        : `等于没有设置 ${list(keys)}。`,
    cure: ({ key, keys, read }) =>
      /^[\x21-\x7e]+$/.test(read)
        ? `写成 ${list(keys)}${read.toLowerCase() === key.toLowerCase() ? "，注意大小写" : ""}。`
        : `重新输入 ${list(keys)} ${keys.length > 1 ? "这几行" : "那一行"}：其中有看不见的字符。文件要存为不带 BOM 的 UTF-8。`,
  },
  "misread-value": {
    what: ({ key, keys, read, want, comment }) => {
      if (want === "port") return `${list(keys)} ${keys.length > 1 ? "这几行" : "这一行"}的端口旁边有空格。`;
      if (keys.length > 1)
        return comment
          ? `ZooKeeper 把 ${list(keys)} 后面的注释当成了值的一部分。`
          : `${list(keys)} 的值这样写，ZooKeeper 用不了：${key} 是“${read}”。`;
      const is = { path: "", text: "", number: "，不是数字", switch: "，不是 true 或 false" };
      return `ZooKeeper 把 ${key} 的值读作“${read}”${is[want]}。`;
    },
    effect: ({ want }) =>
      want === "path"
        ? "它到那里去找文件，什么也找不到。"
        : want === "port"
          ? "从 3.5 起，服务器把空格当成端口的一部分，无法启动。"
          : "服务器无法启动。",
    cure: ({ want, comment, read }) =>
      comment
        ? "注释要单独占一行：写在后面，就成了值的一部分。"
        : want === "port"
          ? "删掉空格，尤其是看不见的行尾空格（sed -i 's/[[:blank:]]*$//' zoo.cfg）。"
          : want === "path"
            ? "只写路径：不加引号，单个反斜杠要写成 / 或两个反斜杠。"
            : expandExponent(read)
              ? `写成完整的数字 ${expandExponent(read)}；Helm 的 values 中，大数字不加引号就会被缩写。`
              : "只写值：不加单位，不加引号。",
  },
  "setting-missing": {
    what: ({ keys }) => `没有设置 ${list(keys)}。`,
    effect: () => "缺了它，ZooKeeper 无法作为集群的一员启动。",
    cure: ({ keys }) => `写上 ${list(keys.map((key) => `${key}=${key === "initLimit" ? 10 : 5}`))}。`,
  },
  "short-ticks": {
    what: ({ tickMs }) => `tickTime 只有 ${tickMs} 毫秒：它的单位是毫秒，不是秒。`,
    effect: ({ ms }) => `Leader 和跟随者只要 ${ms} 毫秒收不到对方的消息，就会分开。`,
    cure: () => "在所有服务器上设置 tickTime=2000。",
  },
};
