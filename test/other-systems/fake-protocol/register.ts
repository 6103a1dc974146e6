/** Registers the fake protocol. A test of the whole program mocks the protocol registry with `withFakeProtocol`. */
import * as v from "valibot";
import { InputError } from "../../../src/core/errors/input-error.ts";
import type {
  ProtocolExtension,
  ProtocolExtensions,
} from "../../../src/core/scenario/model/protocol-specific-fields.ts";
import {
  dualSchema,
  integer,
  ms,
  objectSchema,
  optional,
  required,
  sid,
} from "../../../src/core/scenario/schema/valibot-helpers.ts";
import { sid as sidField, time, zxid } from "../../../src/core/trace/format/common-field-schemas.ts";
import { buildCsvColumns } from "../../../src/other-systems/csv.ts";
import type { Fact, Presenter } from "../../../src/other-systems/presenter.ts";
import { type FakeEvent, type FakeOptions, protocol } from "./protocol.ts";

const text = v.string();
const service = v.literal("zookeeper");
const address = dualSchema(v.union([sid, service]), (input) => (input === "zookeeper" ? service : sid));
const flag = v.literal(true);

const extension: ProtocolExtension<FakeOptions> = {
  schema: objectSchema(["objectSuchAs", "{ quiet: 100 }"], { quiet: optional(integer(1, 10_000), "Ms without news") }),
  options: (data, cluster) => {
    const observer = cluster.servers.findIndex(({ role }) => role === "observer");
    if (observer >= 0) {
      const path = `servers[${observer}].role`;
      throw new InputError([{ path, fault: ["leaderObserves", cluster.servers[observer]?.sid ?? 0] }]);
    }
    return { quiet: 100, ...(data as Partial<FakeOptions>) };
  },
  commands: {
    say: {
      argument: objectSchema(["objectSuchAs", "{ from: 1, to: 2, text: hello }"], {
        from: required(sid, "Who"),
        to: required(address, "To whom"),
        text: required(text, "What"),
        heartbeat: optional(flag, "As a sign of life"),
        redundant: optional(flag, "As one of which nothing comes"),
      }),
    },
    wake: {
      argument: objectSchema(["objectSuchAs", "{ sid: 1, name: a, ms: 5 }"], {
        sid: required(sid, "Whom"),
        name: required(text, "Name of the timer"),
        ms: required(v.union([ms, v.tuple([ms, ms])]), "When"),
        awaited: optional(flag, "Something may come of it"),
      }),
    },
    lead: { argument: sid },
  },
  ignores: ["epoch", "weight", "group", "partition", "observer", "initLimit"],
};

interface FakeFact extends Fact {
  readonly kind: "heard" | "silence" | "step" | "lead" | "past";
  readonly count?: number;
}

const presenter: Presenter<FakeEvent & { t: number }, FakeFact> = {
  schemas: [
    v.looseObject({
      type: v.literal("heard"),
      t: time,
      sid: v.union([sidField, v.literal("zookeeper")]),
      from: v.union([sidField, v.literal("zookeeper")]),
      text,
      zxid,
    }),
    v.looseObject({ type: v.literal("woke"), t: time, sid: sidField, name: text }),
    v.looseObject({ type: v.literal("told"), t: time, sid: sidField, name: text }),
    v.looseObject({ type: v.literal("alone"), t: time, sid: sidField, gone: sidField }),
  ],
  columns: buildCsvColumns("sid from to reason kind text zxid name gone content.text content.zxid"),
  section: ({ from, to, events }, _, language) => {
    const heard = events.filter((event) => event.type === "heard");
    if (heard.length === 0) return [{ kind: "line", text: `${language}: ${from}-${to}` }];
    const rows = heard.map((event) => {
      const { sid, from: sender, text: said, zxid: last } = event as Extract<FakeEvent, { type: "heard" }>;
      return [String(sid), String(sender), said, String(last)].map((cell) => [{ text: cell }]);
    });
    return [{ kind: "table", table: { head: ["sid", "from", "text", "zxid"], rows, flexible: undefined } }];
  },
  labelsAreNames: true,
  explain: ({ events, result }) => {
    const lines = events.flatMap((event, at) => (event.type === "heard" ? [at + 2] : []));
    return {
      answer: { fact: { kind: result?.leader == null ? "silence" : "lead", count: result?.leader ?? 0 }, lines },
      parts: [
        {
          heading: { kind: "step" },
          told: [{ fact: { kind: "heard", count: lines.length }, lines, label: "all" }],
        },
      ],
      today: [{ kind: "past" }],
    };
  },
  messages: (language) => ({
    heard: ({ count }) => `${language}: ${count} heard.`,
    silence: () => "Nobody leads.",
    step: () => "What was said",
    lead: ({ count }) => `${count} leads.`,
    past: () => "All is as it was.",
  }),
  summary: () => ({ watches: null, attempts: null, write: "none" }),
  leaderTitle: () => "leader",
  decides: () => "obedience",
};

/** The scenario extensions for tests in which the fake protocol is the only one besides ZooKeeper's own. */
export const fakeOnlyExtensions = { fakeProtocol: extension } satisfies ProtocolExtensions;

const fakeProtocol = { extension, load: async () => ({ protocol, presenter }) };

/** Returns a copy of the module `src/wiring/protocols/registry.ts` with the fake protocol added to its protocols. */
export function withFakeProtocol<Registry extends { protocols: object; protocolExtensions: object }>(
  registry: Registry,
): Registry {
  return {
    ...registry,
    protocols: { ...registry.protocols, fakeProtocol },
    protocolExtensions: { ...registry.protocolExtensions, ...fakeOnlyExtensions },
  };
}
