import type { LossStatement } from "../explain/losses/statements.ts";
import { formatSpan } from "../messages/format-numbers.ts";
import { formatShortfall } from "../messages/grammar.zh-CN.ts";

export function describeLoss(
  { reason, own, ahead, better, latency, side }: LossStatement,
  numbers: string | undefined,
  isElected: boolean,
): string {
  const compared = numbers === undefined ? "" : `（${numbers}）`;
  const aside = ahead ? `；${ahead} 再大也不比较` : "";
  const then = isElected ? "当时" : "";
  const ownSide = `${then}所在一侧`;
  switch (reason) {
    case "down":
      return "已宕机";
    case "unstarted":
      return "未运行";
    case "observer":
      return "观察者，没有投票权，也不能当选";
    case "member":
      return "不是成员";
    case "added":
      return "选举之后才加入集群";
    case "promoted":
      return "选举时没有投票权，后来才获得";
    case "weight":
      return "权重为 0，不能当选";
    case "peerEpoch":
      return `epoch 较小${compared}${aside}`;
    case "zxid":
      return `zxid 较小${compared}${aside}`;
    case "sid":
      return `zxid 相同，sid 较小${compared}`;
    case "early":
      return "投票时当选者还没有进入 LOOKING，而只有 LOOKING 的服务器才统计选票";
    case "slow":
      return `选票更优，但途中用了 ${formatSpan(latency ?? [0, 0], " 至 ")} ms，到达时选举已结束`;
    case "late":
    case "uncounted": {
      const field = better && { peerEpoch: "epoch 更大", zxid: "zxid 更大", sid: "zxid 相同，sid 更大" }[better];
      const why = reason === "late" ? "没有赶上选举" : "当选者作出决定时没有统计到这张票";
      return field ? `${field}${compared}，但${why}` : why;
    }
    case "back":
      return "选举时已宕机，之后才恢复";
    case "partition":
      return `${then}网络不通，其他服务器收不到选票`;
    case "side":
      return side ? `${ownSide}${formatShortfall(side.support)}` : `${ownSide}票数不够`;
    case "link":
      return `${then}发给 Leader 的消息无法送达`;
    case "pause":
      return `${then}暂停中，其他服务器收不到选票`;
    case "loss":
      return "选票在途中丢失";
    case "away":
      return "当时已在跟随某个 Leader，不处于 LOOKING";
    case "silent":
      return `${then}无响应，其他服务器收不到它的消息`;
    case "led":
      return "当时仍处于 LEADING，没有参加这次选举";
    case "leading":
      return "也处于 LEADING";
    case "short":
      return "票数不够";
    case "unknown":
      return own.length > 0 ? "从 trace 看不出原因" : "trace 中相关的记录太少";
    case "seen-late":
      return "选举结束之后，日志里才出现其选票";
    case "looking":
      return "trace 结束时仍处于 LOOKING";
    case "follower":
      return "处于 FOLLOWING；从 trace 看不出落选的原因";
    case "no-election":
      return "没有选出新的 Leader";
  }
}
