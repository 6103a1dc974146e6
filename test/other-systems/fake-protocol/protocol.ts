/**
 * A fake protocol for tests. Its servers do what the scenario's commands tell them, and emit an event for each input
 * that they receive.
 */
import type { Address, Effect, Protocol, Step } from "../../../src/other-systems/protocol-runner/protocol.ts";

export interface Say {
  readonly kind: "say";
  readonly text: string;
  readonly zxid: bigint;
}

export type FakeEvent =
  | {
      readonly type: "heard";
      readonly sid: Address;
      readonly from: Address;
      readonly text: string;
      readonly zxid: bigint;
    }
  | { readonly type: "woke" | "told"; readonly sid: Address; readonly name: string }
  | { readonly type: "alone"; readonly sid: number; readonly gone: number }
  | {
      readonly type: "state";
      readonly sid: number;
      readonly from: string;
      readonly to: string;
      readonly reason: string;
    };

interface FakeState {
  readonly sid: Address;
  readonly zxid: bigint;
  readonly state: "DOWN" | "LOOKING" | "FOLLOWING" | "LEADING";
  readonly leader: number | null;
}

export interface FakeOptions {
  readonly quiet: number;
}

type FakeStep = Step<FakeState, Say, FakeEvent>;
type RawArguments = Readonly<Record<string, unknown>>;

/** The arguments of the fake protocol's commands. */
interface CommandArguments {
  readonly from: number;
  readonly to: number;
  readonly text: string;
  readonly heartbeat?: true;
  readonly redundant?: true;
  readonly awaited?: true;
  readonly sid: number;
  readonly ms: number | readonly [number, number];
}

export const protocol: Protocol<FakeState, Say, FakeEvent, FakeOptions> = {
  name: "fakeProtocol",
  begin: ({ servers }) =>
    new Map<Address, FakeState>([
      ...servers.map(({ sid, zxid }) => [sid, { sid, zxid, state: "DOWN", leader: null }] as const),
      ["zookeeper", { sid: "zookeeper", zxid: 0n, state: "LOOKING", leader: null }],
    ]),
  step: (state, input) => {
    switch (input.kind) {
      case "initial-leader":
        return setLeader(state, input.leader, "initial-leader");
      case "start":
        return setLeader(state, null, input.reason);
      case "message": {
        const { text, zxid } = input.message;
        return emitEvent(state, { type: "heard", sid: state.sid, from: input.from, text, zxid });
      }
      case "timer":
        return emitEvent(state, { type: "woke", sid: state.sid, name: input.name });
      case "disconnected":
        // The ZooKeeper service also receives this input, but emits no event for it.
        if (typeof state.sid !== "number") return { state, effects: [] };
        return emitEvent(state, { type: "alone", sid: state.sid, gone: input.from });
      case "write":
        return emitEvent(state, { type: "told", sid: state.sid, name: `write ${input.count}` });
      case "release":
        return { state, effects: [] };
      case "command":
        return handleCommand(state, input.name, input.argument as RawArguments);
    }
  },
  crash: (state) => ({ ...state, state: "DOWN", leader: null }),
  status: ({ state, leader, zxid }) => ({ state, leader, zxid }),
  quietMs: ({ options }) => options.quiet,
  outcome: ({ states, running }) => {
    const leads = [...states.values()].find(({ sid, state }) => state === "LEADING" && running(Number(sid)));
    const up = [...states.keys()].filter((address) => typeof address === "number" && running(address));
    return { leader: (leads?.sid as number) ?? null, eligible: up as number[], highest: 7n };
  },
};

/**
 * Handles the fake protocol's commands: `say: { from, to, text }` sends a message, `wake: { sid, name, ms }` sets a
 * timer, and `lead: sid` names the leader.
 */
function handleCommand(state: FakeState, name: string, argument: RawArguments): FakeStep {
  const { from, sid, to, text, ms, heartbeat, redundant, awaited } = argument as unknown as CommandArguments;
  if (name === "lead") return setLeader(state, Number(argument), "command");
  const effects: Effect<Say, FakeEvent>[] = [];
  if (name === "say" && from === state.sid) {
    const message = { kind: "say", text, zxid: state.zxid } as const;
    effects.push({ kind: "send", to, message, ...(heartbeat && { heartbeat }), ...(redundant && { redundant }) });
  }
  if (name === "wake" && sid === state.sid) {
    effects.push({ kind: "timer", name: argument["name"] as string, ms, ...(awaited && { awaited }) });
  }
  return { state, effects };
}

function setLeader(state: FakeState, leader: number | null, reason: string): FakeStep {
  const { sid } = state;
  if (typeof sid !== "number") return { state, effects: [] };
  const to = leader === null ? "LOOKING" : leader === sid ? "LEADING" : "FOLLOWING";
  const event = { type: "state", sid, from: state.state, to, reason } as const;
  return { state: { ...state, state: to, leader }, effects: to === state.state ? [] : [{ kind: "event", event }] };
}

function emitEvent(state: FakeState, event: FakeEvent): FakeStep {
  return { state, effects: [{ kind: "event", event }] };
}
