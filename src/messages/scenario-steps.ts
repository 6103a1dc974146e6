/** These accept any value, because steps read from a trace are not validated. */
import type { CrashPoint } from "../scenario/model/cluster.ts";
import type { StepAction } from "../trace/format/events.ts";

export type CrashPointMessages = Readonly<Record<CrashPoint, string>>;

/** `at` is the field of a scenario step. Returns "" for an unknown value. */
export function formatCrashPoint(at: unknown, messages: CrashPointMessages): string {
  return typeof at === "string" && Object.hasOwn(messages, at) ? messages[at as CrashPoint] : "";
}

export function extractNumbers(value: unknown): number[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "number") : [];
}

/** If `reach` is set, only those followers receive the writes before the next step. */
export function parseWriteStep(write: unknown): { count: number; reach?: number[]; via?: number } {
  if (typeof write !== "object" || write === null) return { count: Number(write) };
  const { n, reach, via } = write as { n?: unknown; reach?: unknown; via?: unknown };
  return {
    count: Number(n),
    ...(reach !== undefined && { reach: extractNumbers(reach) }),
    ...(typeof via === "number" && { via }),
  };
}

/** A write with `via` can fail although there is a leader. */
export function isWriteToLeader(action: StepAction | undefined): boolean {
  return action?.["write"] !== undefined && parseWriteStep(action["write"]).via === undefined;
}

export function formatStepCommand(command: unknown): string {
  const [name, argument] = Object.entries(typeof command === "object" && command !== null ? command : {})[0] ?? [];
  return argument === true || argument === undefined ? (name ?? "") : `${name} ${JSON.stringify(argument)}`;
}

export interface LinkName {
  /** Absent means "from any server". */
  readonly from?: number;
  readonly to?: number;
  readonly both?: true;
}

export interface SlowLinks {
  readonly links: readonly LinkName[];
  /** In ms. */
  readonly latency?: readonly [min: number, max: number];
  readonly loss?: number;
}

type Fields = Readonly<Record<string, unknown>>;

/** Skips invalid links. The links 1→2 and 2→1 become one link with `both` set. */
export function parseLinkNames(value: unknown): LinkName[] {
  const names: LinkName[] = [];
  for (const { from, to } of objectsIn(value)) {
    const name = { ...(typeof from === "number" && { from }), ...(typeof to === "number" && { to }) };
    if (name.from === undefined && name.to === undefined) continue;
    const reverseIndex = names.findIndex((one) => !one.both && one.from === name.to && one.to === name.from);
    if (reverseIndex === -1) names.push(name);
    else names[reverseIndex] = { ...names[reverseIndex], both: true };
  }
  return names;
}

/** `network` is the scenario's field, not validated. */
export function parseNetworkLinks(network: unknown): {
  readonly slow: readonly SlowLinks[];
  readonly cut: readonly LinkName[];
} {
  const [{ slow, cut } = {}] = objectsIn([network]);
  const linksByLatencyAndLoss = new Map<string, Fields[]>();
  for (const link of objectsIn(slow)) {
    const key = JSON.stringify([link["latency"], link["loss"]]);
    linksByLatencyAndLoss.set(key, [...(linksByLatencyAndLoss.get(key) ?? []), link]);
  }
  return {
    slow: [...linksByLatencyAndLoss.values()].map((links) => {
      const [min, max = min] = [links[0]?.["latency"]].flat();
      const loss = links[0]?.["loss"];
      return {
        links: parseLinkNames(links),
        ...(typeof min === "number" && typeof max === "number" && { latency: [min, max] as const }),
        ...(typeof loss === "number" && { loss }),
      };
    }),
    cut: parseLinkNames(cut),
  };
}

function objectsIn(value: unknown): Fields[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "object" && item !== null) : [];
}
