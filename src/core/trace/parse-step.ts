import type { StepAction } from "./format/events.ts";

/** Every kind of step. Adding one makes the compiler name each place that must handle it. */
export const stepKinds = [
  "start",
  "fail",
  "restart",
  "wipe",
  "pause",
  "resume",
  "partition",
  "cut",
  "heal",
  "write",
  "wait",
  "command",
] as const;
export type StepKind = (typeof stepKinds)[number];

/**
 * A trace's step with typed fields. The steps of a stored trace are not validated, so a step can have several of these
 * fields or none, and its lists leave out invalid items.
 */
export interface ParsedStep {
  readonly kind: StepKind | undefined;
  readonly start?: readonly number[] | undefined;
  /** The servers that failed before the scenario's first election. */
  readonly failed?: readonly number[] | undefined;
  readonly fail?: readonly number[] | undefined;
  /** The crash point of `fail`. */
  readonly at?: string | undefined;
  readonly restart?: readonly number[] | undefined;
  /** The member list of the servers in `start` or `restart`. */
  readonly members?: readonly number[] | undefined;
  readonly wipe?: readonly number[] | undefined;
  readonly pause?: readonly number[] | undefined;
  readonly resume?: readonly number[] | undefined;
  readonly partition?: readonly (readonly number[])[] | undefined;
  readonly cut?: readonly Link[] | undefined;
  readonly heal: boolean;
  readonly write?: WriteStep | undefined;
  /** NaN if the trace has no number here. */
  readonly waitMs?: number | undefined;
  readonly command?: CommandStep | undefined;
}

/** Each protocol parses the arguments of its own commands. */
export interface CommandStep {
  readonly name: string;
  readonly argument: unknown;
}

export interface WriteStep {
  readonly count: number;
  /** If set, only these followers receive the writes before the next step. */
  readonly reach?: readonly number[];
  readonly via?: number;
}

/** One direction. An omitted end stands for any server. */
export interface Link {
  readonly from?: number;
  readonly to?: number;
}

const parsedSteps = new WeakMap<StepAction, ParsedStep>();
const noAction: StepAction = {};

/** Real logs have no steps. Without an action, no field is set. */
export function parseStep(action: StepAction = noAction): ParsedStep {
  let step = parsedSteps.get(action);
  if (!step) {
    step = parseFields(action);
    parsedSteps.set(action, step);
  }
  return step;
}

/** What each kind of step does. Trackers read only these fields. */
const readers: Readonly<Record<StepKind, (value: unknown, action: StepAction) => Partial<ParsedStep>>> = {
  start: (sids, { failed, members }) => ({ start: numbersIn(sids), failed: sidsIn(failed), members: sidsIn(members) }),
  fail: (sids, { at }) => ({ fail: numbersIn(sids), at: typeof at === "string" ? at : undefined }),
  restart: (sids, { members }) => ({ restart: numbersIn(sids), members: sidsIn(members) }),
  wipe: (sids) => ({ wipe: numbersIn(sids) }),
  pause: (sids) => ({ pause: numbersIn(sids) }),
  resume: (sids) => ({ resume: numbersIn(sids) }),
  partition: (groups) => ({ partition: Array.isArray(groups) ? groups.map(numbersIn) : undefined }),
  cut: (links) => ({ cut: parseLinks(links) }),
  heal: (value) => ({ heal: Boolean(value) }),
  write: (write) => ({ write: parseWrite(write) }),
  wait: (ms) => ({ waitMs: toNumber(ms) }),
  command: (command) => ({ command: parseCommand(command) }),
};

const sidsIn = (value: unknown) => (value ? numbersIn(value) : undefined);

function parseFields(action: StepAction): ParsedStep {
  const kind = stepKinds.find((one) => action[one] !== undefined);
  return { kind, heal: false, ...(kind && readers[kind](action[kind], action)) };
}

/** A command is written as `{ name: argument }`. */
function parseCommand(command: unknown): CommandStep | undefined {
  const [fields = {}] = objectsIn([command]);
  const [name] = Object.keys(fields);
  return name === undefined ? undefined : { name, argument: fields[name] };
}

function parseWrite(write: unknown): WriteStep {
  const [fields] = objectsIn([write]);
  if (!fields) return { count: toNumber(write) };
  const { n, reach, via } = fields;
  return {
    count: toNumber(n),
    ...(reach !== undefined && { reach: numbersIn(reach) }),
    ...(typeof via === "number" && { via }),
  };
}

/** Invalid items are skipped. */
export function parseLinks(value: unknown): Link[] {
  return objectsIn(value).flatMap(({ from, to }) => {
    const link = { ...(typeof from === "number" && { from }), ...(typeof to === "number" && { to }) };
    return "from" in link || "to" in link ? [link] : [];
  });
}

export function objectsIn(value: unknown): Readonly<Record<string, unknown>>[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "object" && item !== null) : [];
}

export function numbersIn(value: unknown): number[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "number") : [];
}

/** `Number` throws for an object such as `{ "toString": 1 }`. */
function toNumber(value: unknown): number {
  try {
    return Number(value);
  } catch {
    return Number.NaN;
  }
}
