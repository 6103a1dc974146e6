import { servers } from "../../../core/messages/grammar.zh-CN.ts";
import type { AllowedStep } from "./exercises.ts";
import type { Miss, Refusal, Verdict } from "./judge.ts";
import type { VerdictMessages } from "./verdicts.en.ts";

const actions: Readonly<Record<AllowedStep, string>> = {
  fail: "让一台服务器宕机",
  start: "启动一台服务器",
  write: "写入一次",
  partition: "制造网络分区",
};

function listActions(allowed: readonly AllowedStep[]): string {
  return allowed.map((kind) => actions[kind]).join("，或");
}

function describeAllowedSteps(allowed: readonly AllowedStep[]): string {
  return `每一步可以${listActions(allowed)}。`;
}

function describeVerdict(verdict: Verdict): string {
  const standing =
    verdict.leaders.length === 0 ? "现在没有 Leader。" : `现在的 Leader 是 ${servers(verdict.leaders)}。`;
  switch (verdict.state) {
    case "open":
      return standing;
    case "solved":
      return `成功了！${standing}`;
    case "missed":
      return `没有成功。${describeMiss(verdict.miss)}`;
    case "refused":
      return describeRefusal(verdict.refusal);
  }
}

function describeMiss(miss: Miss): string {
  switch (miss.kind) {
    case "still-serving":
      return `Leader S${miss.leader} 有过半支持，所以集群仍在服务。`;
    case "too-few-voters":
      return `有投票权的服务器共 ${miss.voters} 台，在线的有 ${miss.running} 台，不过半，所以没有 Leader。`;
    case "no-majority-side":
      return "网络的哪一侧都不过半，所以没有 Leader。";
    case "too-few-leaders": {
      const standing = miss.leader === undefined ? "现在没有 Leader。" : `只有 S${miss.leader} 一个 Leader。`;
      return `${standing}每台服务器只统计自己列表里的服务器投出的选票。`;
    }
    case "absent":
      return `Leader 是 S${miss.leader}，而 S${miss.wanted} 不在线，没有赶上选举。`;
    case "cut-off":
      return `S${miss.wanted} 不在过半的一侧，所以 Leader 是 S${miss.leader}。`;
    case "no-election":
      return `S${miss.leader} 一直有过半支持，所以没有改选。`;
    case "sid":
      return `S${miss.leader} 胜过了 S${miss.wanted}：两者数据相同，sid 大的胜出。`;
    case "epoch":
    case "zxid":
      return `S${miss.leader} 胜过了 S${miss.wanted}，因为它的 ${miss.kind} 更大（${miss.higher} > ${miss.lower}）。`;
  }
}

function describeRefusal(refusal: Refusal): string {
  switch (refusal.kind) {
    case "not-allowed":
      return `本题只能${listActions(refusal.allowed)}。`;
    case "spared":
      return `本题不能让 S${refusal.sid} 宕机。`;
    case "already-split":
      return "网络已经分区，本题只能分区一次。";
    case "not-two-sides":
      return "请把在线的服务器恰好分成两组。";
    case "write-without-leader":
      return "现在没有 Leader，无法写入。";
    case "too-many-steps":
      return `本题最多 ${refusal.limit} 步，每宕机或启动一台服务器算一步。`;
  }
}

export const messages: VerdictMessages = { describeAllowedSteps, describeVerdict, describeRefusal };
