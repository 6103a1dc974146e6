import { formatThousands } from "../../core/messages/format-numbers.ts";
import { list, servers } from "../../core/messages/grammar.zh-CN.ts";
import type { CheckMessages } from "./messages.en.ts";
import type { CheckBounds } from "./result-types.ts";

function describeDelays({ wait, slow }: CheckBounds): string {
  if (slow !== undefined) return `最多 ${slow} 条慢连接，其余连接的消息按固定顺序到达`;
  return {
    any: "任意延迟",
    own: "服务器收完发给自己的消息才结束等待",
    all: "所有消息都到达后才结束等待",
  }[wait];
}

function describeFaults({ faults: { loss, timeout, crash } }: CheckBounds): string {
  const allowed = [
    ...(loss > 0 ? [`丢失 ${loss} 条消息`] : []),
    ...(timeout > 0 ? [`超时 ${timeout} 次`] : []),
    ...(crash > 0 ? [`宕机 ${crash} 次`] : []),
  ];
  return allowed.length === 0 ? "没有故障" : `最多${list(allowed)}`;
}

export const messages: CheckMessages = {
  election: (voters, step) =>
    `${step === undefined ? "" : `第 ${step} 步中，`}${voters.length === 0 ? "" : `${servers(voters)} 参加`}选举：`,
  winners: (sids, complete) => {
    if (!complete) return sids.length === 0 ? "没有找到当选者。" : `${servers(sids)} 可能当选，也许还有其他服务器。`;
    return sids.length === 1 ? `在检查范围内，只有 S${sids[0]} 能当选。` : `${servers(sids)} 都可能当选。`;
  },
  noWinner: (voters, step) =>
    `在检查范围内，没有服务器能当选（${step === undefined ? "" : `第 ${step} 步，`}${voters.length === 0 ? "没有服务器" : `${servers(voters)} `}参加选举）。`,
  searched: (states) => `已搜索全部 ${formatThousands(states)} 个状态。`,
  stopped: (states, depth) => `搜索不完整：在 ${formatThousands(states)} 个状态、深度 ${depth} 处停止。`,
  walked: (walks, seed) => `搜索不完整：随机运行 ${formatThousands(walks)} 次，种子为 ${seed}。`,
  bounds: (bounds) => `检查范围：${describeDelays(bounds)}，${describeFaults(bounds)}。`,
  scope: "只检查一次选举的投票过程，不包括之后的数据同步。",
  knownBehaviour:
    "这是投票阶段的已知现象。当选的服务器要等过半的服务器接受它的 epoch，才能提交事务。本次搜索不包括这一阶段，可参见 simulate two-elected。",
  wipedDisk: "磁盘被清空的服务器不记得自己接受过哪些 epoch，所以之后的数据同步未必能保证安全。",
  ignoresNetwork: "这次选举不使用场景中的延迟和丢包率，只以上述范围为准。",
  ignoresOption: (option, step) =>
    `注意：${option} 对 check 搜索的这次选举不起作用${step > 1 ? `，只影响第 ${step} 步之前的步骤` : ""}`,

  verdicts: { violated: "不成立", holds: "在检查范围内成立", unknown: "没有找到反例" },
  properties: {
    agreement: "所有服务器选出同一个 Leader",
    "one-leader": "同一时刻最多有一个新 Leader",
    "best-vote": "Leader 的数据不比过半的服务器旧",
  },

  run: (property, moves, isShortest) =>
    `${property} 的反例有 ${moves} 个动作${isShortest ? "" : "（可能还有更短的）"}。`,
  lost: (from, to) => `S${from} 发给 S${to} 的一张选票丢失。`,
  late: (from, to, better) => `${servers(from)} 投给 S${better} 的选票没有及时到达 S${to}。`,
  decidesEarly: (sid, better) => `S${sid} 还没收到投给 S${better} 的选票就做出了决定。`,
  later: "随后",
  marks: (changed) => `${changed === undefined ? "粗体" : `${changed} `}表示改投。`,
  risksData: "数据比 Leader 新的服务器太多，Leader 可能缺少已提交的事务。",
  traceHint: (command) => `要看完整反例，请加上：${command}`,
  slowHint: "慢连接更多时，这些性质可能不成立。可以试试 --walks 100000。",
  incompleteHint: "要继续检查，请调大 --states，或改用 --slow 2、--walks 100000。",

  noCounterexample: (property) => `没有找到 ${property} 的反例。`,
  searching: (states, depth, megabytes) => `${formatThousands(states)} 个状态，深度 ${depth}，${megabytes} MB`,
  walking: (done, of) => `随机运行 ${formatThousands(done)}/${formatThousands(of)} 次`,
};
