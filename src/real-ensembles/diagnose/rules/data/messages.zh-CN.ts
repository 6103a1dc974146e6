import { padWithinChinese } from "../../../../core/messages/grammar.zh-CN.ts";
import { advice } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { findHolderToName, findSenderToRepair } from "../../messages/data-fix.ts";
import type { Names } from "../../messages/names.ts";
import { electNewestData, repairData, rescueOverwritten, restart } from "../../messages/procedures.zh-CN.ts";
import { start } from "../../messages/steps.zh-CN.ts";

function zxidText(
  names: Names,
  lost: readonly { readonly sid: number; readonly had: string; readonly now: string }[],
): string {
  const pairs = lost.map(({ had, now }) => `zxid 从 ${had} 退回到 ${now}`);
  if (new Set(pairs).size <= 1) return String(pairs[0]);
  return lost.map(({ sid }, at) => `${names.of(sid)} 的 ${pairs[at]}`).join("；");
}

const wrongDataMaySpread =
  "连接该服务器的客户端可能读到错误的数据。该服务器担任 Leader 期间，其数据还可能扩散到其他服务器。";

const repairLacksWrites = "这些丢失的写入，有一部分或全部不在后来修复时保留的数据中。";

const lookInSavedFolders = "如果不是有意放弃这些写入，请到修复前保存的目录或备份中查找。";

export const messages = {
  "ahead-of-leader": {
    what: ({ sids, membership }, names) =>
      `有一台跟随者的${membership ? "成员列表版本" : "数据"}比 ${names.leader(sids[0])} 的新。`,
    effect: () => "Leader 会拒绝该跟随者。",
    fix: ({ sids, membership }, names) =>
      membership
        ? `比较所有服务器的动态配置文件（zoo.cfg.dynamic.*）：文件名末尾的十六进制数最大的那份最新，以 .next 结尾的文件不算。查明${padWithinChinese(names.of(sids[0]))}为什么在用较旧的文件，例如启动脚本是否改写了 zoo.cfg 中的 dynamicConfigFile。不要改动数据。`
        : advice`如果手工恢复过数据，先确认各台服务器上的数据相同。下一次选举可能用该跟随者的数据替换 Leader 的数据，而在清空或恢复之后，较新的数据也可能缺少写入。如果你需要的数据该跟随者都有，再触发一次选举：${electNewestData(names, sids)}`,
  },
  "data-lost": {
    what: ({ sids, lost }, names) => `${names.subject(sids)}重新启动后，数据比原有的少：${zxidText(names, lost)}。`,
    effect: (finding, names) => {
      const { severity, abandoned } = finding;
      const holder = findHolderToName(finding);
      if (abandoned) return repairLacksWrites;
      if (severity !== "error") return "其他服务器很可能还有这些数据；如果有，Leader 会同步缺少的部分。";
      const kept = holder === null ? "" : `；${names.of(holder.sid)} 有较新的数据（zxid ${holder.zxid}）`;
      return `缺少数据的服务器一旦过半，就会选出 Leader 并提供服务，就像这些数据从未写入过一样${kept}。`;
    },
    fix: (finding, names, { hasStartOrder }) => {
      const { sids, severity, dataAdvice } = finding;
      const why = `检查${names.affected(sids)}的 dataDir 所在的存储是否会在重启时丢失。`;
      if (finding.abandoned) return `${lookInSavedFolders}如果没有人清空过数据，${why}`;
      if (hasStartOrder && !dataAdvice) return advice`${why}然后${start(names, sids)}。`;
      if (severity !== "error") return `如果不是有意清空的，${why}`;
      return advice`${why}\n${repairData(names, finding)}`;
    },
  },
  digest: {
    what: ({ sids }, names) => `${names.first(sids)}的数据与事务中记录的摘要（校验和）不一致。`,
    effect: () => wrongDataMaySpread,
    fix: (finding, names) => {
      if (finding.dataAdvice?.action === "replace") return repairData(names, finding);
      return advice`如果这份数据来自修复过的事务日志，这个错误在意料之中：改正被修复的写入所对应的 znode 即可，不必执行下面的步骤。${repairData(names, finding)}`;
    },
  },
  diverged: {
    what: ({ sids, snapshot, truncated, past }, names) =>
      `${names.subject(sids[0])}${past ? "曾保留" : "仍保留着"} Leader 已丢弃的事务：事务日志已被截断到 zxid ${truncated}，但快照中还有之后的事务，直到 zxid ${snapshot}。`,
    effect: ({ sids }, names) =>
      `连接${padWithinChinese(names.of(sids[0]))}的客户端可能看到其他服务器没有的数据（ZOOKEEPER-1549）。`,
    fix: (finding, names) => repairData(names, finding),
  },
  "other-epoch": {
    what: ({ sids, from }, names) => `${names.of(from)} 发给 ${names.leader(sids[0])} 的确认（ACK）中，epoch 不正确。`,
    effect: ({ from }, names) => `${names.of(from)} 的确认无效，Leader 可能因此得不到过半的确认。`,
    fix: (finding, names) => {
      const sender = findSenderToRepair(finding);
      if (!sender) return "如果这一行反复出现，再运行一次 diagnose。不要只因为这一行就改动数据。";
      return advice`先${restart(names, sender.sids)}。只有该错误再次出现时，才执行下面的步骤。${repairData(names, sender)}`;
    },
  },
  overwritten: {
    what: ({ sids, had, leader, taken, reusedEpoch, past }, names) => {
      const replaced = `${past ? "" : "写入已丢失："}${names.first(sids)}用 Leader ${names.of(leader)} 的数据替换了自己的数据（zxid ${had}）`;
      const data = taken === "0x0" ? "没有任何数据" : `只有较旧的数据（zxid ${taken}）`;
      if (reusedEpoch === undefined) return `${replaced}，而 ${names.of(leader)} 当选时${data}。`;
      return `${replaced}。此前，一个${data}的 Leader 开始了 epoch ${reusedEpoch}，而集群早已到达过这个 epoch。`;
    },
    effect: ({ taken, had, leader, emptyVoters, heldBy, abandoned }, names, { mayHave }) => {
      if (abandoned) return repairLacksWrites;
      if (taken === "0x0") return "集群丢失了之前的所有写入。";
      const lost = `集群丢失了 zxid ${taken} 之后直到 ${had} 的写入，即使客户端已经收到成功的答复。`;
      if (heldBy && mayHave("saves-epoch-first"))
        return `${lost}过半的服务器（${names.of(heldBy)}）都有较新的数据，${names.of(leader)} 很可能是因为 ZooKeeper 的缺陷才当选的（ZOOKEEPER-4643）。`;
      if (heldBy)
        return `${lost}过半的服务器（${names.of(heldBy)}）都有较新的数据，日志中看不出 ${names.of(leader)} 为什么仍然当选。`;
      if (!emptyVoters)
        return `集群丢失了 zxid ${taken} 之后的写入。很可能有过半的服务器被清空，或恢复成了较旧的副本。`;
      return `${lost}${names.of(leader)} 是靠 ${names.of(emptyVoters)} 的选票才当选的，而 ${names.of(emptyVoters)} 当时没有任何数据。`;
    },
    fix: (finding, names) => {
      if (finding.abandoned) return lookInSavedFolders;
      return finding.isCut
        ? advice`${names.affected(finding.sids).trimStart()}的事务日志已被截断。要恢复数据，需要以前的备份，或一台还没有跟随 ${names.of(finding.leader)} 的服务器。如果有这样的服务器，立即停止该服务器。\n${repairData(names, finding)}`
        : rescueOverwritten(names, finding);
    },
  },
  "znodes-differ": {
    what: ({ sids, hosts, nodes, usual, zxid }, names) =>
      `最后一次写入相同（zxid ${zxid}），${names.affected(sids, hosts).trimStart()}却有 ${nodes} 个 znode，其他服务器有 ${usual} 个。`,
    effect: () => wrongDataMaySpread,
    fix: (finding, names) =>
      advice`再查询一次所有服务器：正在写入时，各台的 znode 数可能短暂不同。只有 znode 数仍然不同时，才执行下面的步骤。${repairData(names, finding)}`,
  },
  "zxid-rollover": {
    what: ({ sids }, names) => `${names.leader(sids[0])} 用完了本 epoch 的 zxid。`,
    effect: () => "Leader 主动退位，以便开始新的 epoch：每 4294967295 个事务会有一次短暂的选举。",
    fix: () =>
      "这次选举是正常的。新 epoch 的事务数达到上限时，还会发生同样的选举。\n如果想自己选择时间，可以在那之前重启 Leader；重启时其余服务器必须都在线。",
  },
} satisfies Partial<Messages>;
