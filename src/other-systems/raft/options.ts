import * as v from "valibot";
import { InputError } from "../../core/errors/input-error.ts";
import { type ProtocolExtension, zookeeperOnlyFields } from "../../core/scenario/model/protocol-specific-fields.ts";
import { expectedMessage, integer, objectSchema, optional } from "../../core/scenario/schema/valibot-helpers.ts";
import type { Header } from "../../core/trace/format/events.ts";
import type { RaftOptions } from "./model.ts";

/** The election timeout is the Raft paper's (§9.3). */
const defaults: RaftOptions = { electionTimeout: [150, 300], heartbeat: 50, preVote: false, checkQuorum: false };

/** etcd's defaults. Pre-vote is one since 3.5. */
const etcd: RaftOptions = { electionTimeout: [1000, 2000], heartbeat: 100, preVote: true, checkQuorum: true };

export const maxTimeout = 60_000;
const timeout = integer(1, maxTimeout, "milliseconds");
const range = v.strictTuple([timeout, timeout], expectedMessage(["latencyRange"]));
const yesOrNo = v.boolean(expectedMessage(["either", "true", "false"]));

const schema = objectSchema(["objectSuchAs", "{ electionTimeout: [150, 300], heartbeat: 50, preVote: false }"], {
  electionTimeout: optional(
    range,
    "Each election timeout is chosen at random from this range, in ms; default [150, 300]",
  ),
  heartbeat: optional(timeout, "Interval between a leader's heartbeats, in ms; default 50"),
  preVote: optional(
    yesOrNo,
    "Whether a server checks that it could win before it starts a term, as etcd does by default since 3.5; default false, as in the paper",
  ),
  checkQuorum: optional(
    yesOrNo,
    "Whether a leader steps down when it no longer hears from a majority, and a server that hears from its leader ignores candidates, as in etcd; default false",
  ),
});

function optionsOf(data: unknown, preset: unknown): RaftOptions {
  return { ...(preset === "etcd" ? etcd : defaults), ...(data as Partial<RaftOptions> | undefined) };
}

/** A trace's header is not validated, so invalid options count as the defaults. */
export function optionsIn({ cluster }: Header): RaftOptions {
  const given = v.safeParse(schema, cluster["raft"] ?? {});
  return optionsOf(given.success ? given.output : {}, cluster["preset"]);
}

export const raftExtension: ProtocolExtension<RaftOptions> = {
  schema,
  presets: ["etcd"],
  needsQuorum: true,
  options: (data, { preset }) => {
    const options = optionsOf(data, preset);
    const [min, max] = options.electionTimeout;
    if (min > max) throw new InputError([{ path: "raft.electionTimeout", fault: ["latencyReversed", min, max] }]);
    const { heartbeat } = options;
    if (heartbeat >= min) throw new InputError([{ path: "raft.heartbeat", fault: ["slowHeartbeat", heartbeat, min] }]);
    return options;
  },
  ignores: zookeeperOnlyFields,
};
