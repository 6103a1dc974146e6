import { plural, pluralForm, servers } from "../../../core/messages/grammar.en.ts";
import { joinList } from "../../../core/text/format-lists.ts";
import type { AllowedStep } from "./exercises.ts";
import type { Miss, Refusal, Verdict } from "./judge.ts";

const actions: Readonly<Record<AllowedStep, string>> = {
  fail: "crash a server",
  start: "start a server",
  write: "make a write",
  partition: "split the network",
};

function listActions(allowed: readonly AllowedStep[]): string {
  const phrases = allowed.map((kind) => actions[kind]);
  return joinList(phrases, " or ");
}

function describeAllowedSteps(allowed: readonly AllowedStep[]): string {
  return `In one step, you can ${listActions(allowed)}.`;
}

function describeVerdict(verdict: Verdict): string {
  const { leaders } = verdict;
  const standing =
    leaders.length === 0 ? "There is no leader." : `${servers(leaders)} ${pluralForm(leaders, "leads", "lead")}.`;
  switch (verdict.state) {
    case "open":
      return standing;
    case "solved":
      return `Solved! ${standing}`;
    case "missed":
      return `Not solved. ${describeMiss(verdict.miss)}`;
    case "refused":
      return describeRefusal(verdict.refusal);
  }
}

function describeMiss(miss: Miss): string {
  switch (miss.kind) {
    case "still-serving":
      return `S${miss.leader} leads a majority, so the service goes on.`;
    case "too-few-voters":
      return `There is no leader, because too few voters are running (${miss.running} of ${miss.voters}).`;
    case "no-majority-side":
      return "There is no leader, because no side of the network has a majority.";
    case "too-few-leaders": {
      const standing = miss.leader === undefined ? "There is no leader." : `Only S${miss.leader} leads.`;
      return `${standing} A server counts only the votes of the servers in its own list.`;
    }
    case "absent":
      return `S${miss.leader} leads, and S${miss.wanted} was not running in time for the election.`;
    case "cut-off":
      return `S${miss.leader} leads, because S${miss.wanted} is cut off from the majority.`;
    case "no-election":
      return `S${miss.leader} never lost its majority, so no new leader was elected.`;
    case "sid":
      return `S${miss.leader} beat S${miss.wanted}: they had the same data, so the higher sid won.`;
    case "epoch":
    case "zxid":
      return `S${miss.leader} beat S${miss.wanted}, because it had the higher ${miss.kind} (${miss.higher} > ${miss.lower}).`;
  }
}

function describeRefusal(refusal: Refusal): string {
  switch (refusal.kind) {
    case "not-allowed":
      return `Here you can only ${listActions(refusal.allowed)}.`;
    case "spared":
      return `In this exercise, S${refusal.sid} must keep running.`;
    case "already-split":
      return "The network is already split, and you have only one split.";
    case "not-two-sides":
      return "Make two sides, each with a running server.";
    case "write-without-leader":
      return "A write needs a leader, and there is none.";
    case "too-many-steps":
      return `You have only ${plural(refusal.limit, "step")}. Each server that fails or starts counts as one.`;
  }
}

export const messages = { describeAllowedSteps, describeVerdict, describeRefusal };

export type VerdictMessages = typeof messages;
