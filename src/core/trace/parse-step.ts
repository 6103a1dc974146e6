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

type Sids = readonly number[];

/**
 * What a step does. Code that follows a run asks for an effect, such as `parseStep(action).cut`, and so also covers a
 * new kind of step with that effect. A stored trace may be edited, so the lists leave out invalid items.
 */
interface StepEffects {
  readonly start?: Sids;
  /** The servers that failed before the scenario's first election. */
  readonly failed?: Sids | undefined;
  readonly fail?: Sids;
  /** The crash point of `fail`. */
  readonly at?: string | undefined;
  readonly restart?: Sids;
  /** The member list of the servers in `start` or `restart`. */
  readonly members?: Sids | undefined;
  readonly wipe?: Sids;
  readonly pause?: Sids;
  readonly resume?: Sids;
  readonly partition?: readonly Sids[];
  readonly cut?: readonly Link[];
  readonly heal?: true;
  readonly write?: WriteStep;
  /** NaN if the trace has no number here. */
  readonly waitMs?: number;
  readonly command?: CommandStep;
}

type StepOf<Kind extends StepKind, Effect extends keyof StepEffects> = StepEffects &
  Required<Pick<StepEffects, Effect>> & { readonly kind: Kind };

/** A trace's step with typed fields. Code that words a step switches over `kind`. */
export type ParsedStep =
  | StepOf<"start", "start">
  | StepOf<"fail", "fail">
  | StepOf<"restart", "restart">
  | StepOf<"wipe", "wipe">
  | StepOf<"pause", "pause">
  | StepOf<"resume", "resume">
  | StepOf<"partition", "partition">
  | StepOf<"cut", "cut">
  | StepOf<"heal", "heal">
  | StepOf<"write", "write">
  | StepOf<"wait", "waitMs">
  | StepOf<"command", "command">
  // A later version may write a kind that this one does not know.
  | (StepEffects & { readonly kind: "unknown" });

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
const unknownStep: ParsedStep = { kind: "unknown" };

/** Real logs have no steps. Without an action, no field is set. */
export function parseStep(action: StepAction = noAction): ParsedStep {
  let step = parsedSteps.get(action);
  if (!step) {
    const [kind] = findStepKinds(action);
    step = kind ? readStep(kind, action) : unknownStep;
    parsedSteps.set(action, step);
  }
  return step;
}

/** The trace reader refuses an action with more than one. */
export function findStepKinds(action: StepAction): StepKind[] {
  return stepKinds.filter((kind) => (action[kind] ?? false) !== false);
}

function readStep(kind: StepKind, action: StepAction): ParsedStep {
  const value = action[kind];
  const { failed, members, at } = action;
  switch (kind) {
    case "start":
      return { kind, start: numbersIn(value), failed: optionalSids(failed), members: optionalSids(members) };
    case "fail":
      return { kind, fail: numbersIn(value), at: typeof at === "string" ? at : undefined };
    case "restart":
      return { kind, restart: numbersIn(value), members: optionalSids(members) };
    case "wipe":
      return { kind, wipe: numbersIn(value) };
    case "pause":
      return { kind, pause: numbersIn(value) };
    case "resume":
      return { kind, resume: numbersIn(value) };
    case "partition":
      return Array.isArray(value) ? { kind, partition: value.map(numbersIn) } : unknownStep;
    case "cut":
      return { kind, cut: parseLinks(value) };
    case "heal":
      return { kind, heal: true };
    case "write":
      return { kind, write: parseWrite(value) };
    case "wait":
      return { kind, waitMs: toNumber(value) };
    case "command": {
      const command = parseCommand(value);
      return command ? { kind, command } : unknownStep;
    }
  }
}

function optionalSids(value: unknown): Sids | undefined {
  return value ? numbersIn(value) : undefined;
}

/** The servers that the step acts on, if it lists any. */
export function serversOf(step: ParsedStep): Sids | undefined {
  switch (step.kind) {
    case "start":
      return step.start;
    case "fail":
      return step.fail;
    case "restart":
      return step.restart;
    case "wipe":
      return step.wipe;
    case "pause":
      return step.pause;
    case "resume":
      return step.resume;
    case "partition":
    case "cut":
    case "heal":
    case "write":
    case "wait":
    case "command":
    case "unknown":
      return undefined;
  }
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
