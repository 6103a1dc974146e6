import type { StepFlag } from "../../core/scenario/flags/parse-flags.ts";

export const start = (sids: string): StepFlag => ({ flag: "start", text: sids });
export const fail = (sids: string): StepFlag => ({ flag: "fail", text: sids });
export const restart = (sids: string): StepFlag => ({ flag: "restart", text: sids });
export const partition = (sides: string): StepFlag => ({ flag: "partition", text: sides });
export const members = (sids: string): StepFlag => ({ flag: "members", text: sids });
export const write = (count: number): StepFlag => ({ flag: "write", text: String(count) });
