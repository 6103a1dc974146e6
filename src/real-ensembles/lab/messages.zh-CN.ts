import { servers } from "../../core/messages/grammar.zh-CN.ts";
import type { DataField, LabProblem } from "./errors.ts";
import type { LabMessages } from "./messages.en.ts";

const units = { servers: "台服务器", steps: "个步骤", writes: "次连续写入" };
const zxidsDiffer = "真实的服务器无法保持场景中的 zxid，所以这一步的结果会不同";
const dataFixes: Partial<Record<DataField, string>> = {
  epoch: "请使用 Leader 的 epoch",
  zxid: "请使用这台服务器可能从 Leader 收到的 zxid",
};

function describeProblem(problem: LabProblem, program: string): string {
  switch (problem.kind) {
    case "other-protocol":
      return `lab 只能运行 ZooKeeper 自身的选举，不能运行 ${problem.protocol}；请改用 ${program} simulate`;
    case "too-many":
      return `lab 最多支持 ${problem.max} ${units[problem.of]}`;
    case "too-many-tracked":
      return `成员列表不同时，lab 在所有步骤中合计最多支持 ${problem.max} 次写入`;
    case "fixed-setting":
      return `lab 只支持默认值 ${problem.value}；请删除这个字段`;
    case "network":
      return `lab 不能制造延迟、丢包或单向中断；请删除这些设置，或改用 ${program} simulate`;
    case "crash-point":
      return "lab 不能让真实的服务器恰好在 at 字段指定的时刻宕机；请删除这个字段";
    case "other-step":
      return "lab 只支持 start、fail、restart、pause、resume、partition、heal、write、wipe 和 wait";
    case "election-epoch":
      return `真实的服务器不保存 electionEpoch，所以 lab 无法设置它；请删除 S${problem.sid} 的这个字段`;
    case "large-epoch":
      return `lab 支持的 epoch 最大为 2^30；请给 S${problem.sid} 较小的 epoch`;
    case "large-counter":
      return `lab 通过真实的写入达到初始 Leader 的 zxid，最多写入 ${problem.max} 次；请改用较小的 zxid，或去掉初始 Leader`;
    case "exact-time":
      return `场景要求这一步恰好在 ${problem.ms} ms 后结束，而 lab 的每一步都要等到集群稳定；请删除 for 字段`;
    case "never-settles":
      return `lab 无法运行这一步：在模拟中有服务器退出或始终无法加入集群，lab 无法判断这一步何时结束；请改用 ${program} simulate`;
    case "not-a-follower":
      return `S${problem.leader} 担任初始 Leader 时，lab 无法让 S${problem.sid} 持有这样的 ${problem.field}；${dataFixes[problem.field] ?? `请删除 S${problem.sid} 的这个字段`}`;
    case "leader-without-quorum":
      return "第一步之前运行的服务器没有过半，选不出这个 Leader";
    case "zxids-change-result":
      return problem.followerCatchesUp
        ? `${zxidsDiffer}。原因是 Follower 会同步 Leader 的写入；请去掉初始 Leader，或让它在第一步宕机`
        : `${zxidsDiffer}。原因是 lab 通过真实的写入准备初始 Leader，这些写入使用该 Leader 的 epoch；请去掉初始 Leader`;
    case "other-initial-leader":
      return `lab 未能让 S${problem.leader} 成为初始 Leader。S${problem.winner} 自己就能过半，每次尝试都在 S${problem.leader} 的选票到达之前当选；请在机器空闲时重试，或把 S${problem.winner} 设为初始 Leader`;
    case "old-release":
      return `${problem.folder} 中是 ZooKeeper ${problem.release}，而 lab 需要 3.5 或更高版本；请解压较新的二进制发行包，并用 --zookeeper DIR 指定它的目录`;
    case "no-java":
      return `在 JAVA_HOME 和 PATH 中都没有找到 Java；${problem.installCommand ? `请运行：${problem.installCommand}` : "请用系统的包管理器安装 Java 运行环境"}`;
    case "no-zookeeper":
      return `没有找到 ZooKeeper；请用 --zookeeper DIR 指定解压后的发行包（3.5 或更高版本）${problem.installCommand ? `，或运行：${problem.installCommand}` : ""}`;
    case "no-jars":
      return `${problem.folder} 中没有 ZooKeeper 的 jar；应为解压后的二进制发行包，其中有 lib/zookeeper-VERSION.jar`;
    case "windows":
      return "lab 需要 Unix 信号；在 Windows 上请使用 WSL";
    case "no-ports":
      return "lab 在 127.0.0.1 上找不到空闲端口";
    case "folder-not-empty":
      return `${problem.folder} 不是空目录；请指定一个新目录或空目录`;
    case "server-exited": {
      const lastWords = problem.logLine ? `（${problem.logLine}）` : "";
      const whereIsLog = problem.logFile ? `它的日志是 ${problem.logFile}` : "用 --keep DIR 可以保留它的日志";
      return `S${problem.sid} 意外退出${lastWords}；${whereIsLog}`;
    }
  }
}

type Sids = readonly number[];

const leads = (sids: Sids) => (sids.length === 0 ? "没有 Leader" : `的 Leader 是 ${servers(sids)}`);

function describeHolders(holders: Sids, serving: Sids, areAllServing: boolean): string {
  if (serving.length === 0) return "未知";
  if (holders.length === 0) return areAllServing ? "已丢失" : `${servers(serving)} 上没有`;
  const others = serving.filter((sid) => !holders.includes(sid));
  return `${servers(holders)} 上有${others.length > 0 ? `，但 ${servers(others)} 上没有` : ""}`;
}

export const messages = (program: string): LabMessages => ({
  problem: (problem) => describeProblem(problem, program),
  step: (number) => `第 ${number} 步`,
  changedZxids: (zxids) =>
    `注意：真实的 Leader 会把自己的 epoch 写进每次写入的 zxid，所以 zxid 与场景不同。实际的 zxid 是 ${zxids}`,
  zxidsChangeResult:
    "注意：有数据的服务器会胜过空的服务器，所以使用这些 zxid 时，结果与 zk-elect simulate 不同。实验会把真实服务器与使用这些 zxid 的模拟比较",
  prelude: (count, leader) => `启动 ${count} 台服务器，让 S${leader} 担任 Leader`,
  waiting: (seconds) => `正在等待服务器：${seconds} 秒`,
  onlyPrelude: "这些步骤没有引发选举。日志中唯一的一次选举是为了产生初始 Leader。",
  ownLists: `各服务器的成员列表不同，而真实日志的 trace 把所有服务器算作一个集群。要看选举过程的表格，请用 ${program} simulate。`,
  sameLeader: (leaders) => `真实集群${leads(leaders)}，与模拟结果一致。`,
  otherLeader: (real, expected) => `真实集群${leads(real)}，而模拟中${leads(expected)}。`,
  firstDifference: (step, real, expected) => `第 ${step} 步之后，真实集群${leads(real)}，而模拟中${leads(expected)}。`,
  sameSplit: (step, leaders) => `第 ${step} 步之后，真实集群中 ${servers(leaders)} 同时担任 Leader，与模拟结果一致。`,
  realWrites: "已确认的写入（结束时从真实的服务器读取）：",
  writeRow: ({ step, zxids, leader, holders }, serving, areAllServing) =>
    `${step === 0 ? "第 1 步之前" : `第 ${step} 步`}，Leader S${leader} 的 ${zxids}：${describeHolders(holders, serving, areAllServing)}`,
  noWrites: "没有写入得到确认。",
  notRead: (sids) => `${servers(sids)} 不提供服务，无法读取。`,
  sameWrites: "在模拟中，这些服务器持有的写入与此相同。",
  otherWrites: "模拟的结果不同：",
  timing: "选票都符合算法，所以差异很可能是时序造成的。再运行一次，结果可能不同。",
  contradiction: "真实日志与 zk-elect 的选举模型矛盾。请报告这个问题，并附上用 --keep DIR 保存的文件。",
  unfinished: (step) =>
    `${step === 0 ? "选举初始 Leader 时" : `第 ${step} 步之后`}，集群一直没有稳定下来，所以结果未知。可能是这台机器太忙。`,
  kept: (folder) => `配置、数据和日志保存在 ${folder}`,
  staying: (connectString) => `服务器会一直运行，按 Ctrl-C 结束；连接地址：${connectString}`,
});
