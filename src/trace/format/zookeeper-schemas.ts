/** The schemas of ZooKeeper's trace events. The header and the shared lines are in schema.ts. */
import * as v from "valibot";
import type { LineSchema } from "./schema.ts";
import {
  integerFrom,
  logOnlyFields,
  nonNegativeInteger,
  notMember,
  serverState,
  sid,
  sids,
  time,
  zxid,
} from "./schema-fields.ts";

const electionEpoch = nonNegativeInteger("logical clock: which election this is");
/** The electionEpoch in a notification, which can be -1. */
const itsElectionEpoch = integerFrom(-1, "logical clock of the sender: which election this is; -1 before it knows any");
const round = nonNegativeInteger("causal depth of the vote in its election; an initial vote is 1");

const ranges = v.array(v.array(zxid));

const vote = v.looseObject({
  leader: v.pipe(v.nullable(sid), v.description("null for a server that may not vote")),
  zxid,
  peerEpoch: integerFrom(-1, "currentEpoch of the proposed server; -1 where it is not known"),
});

const peerState = v.picklist(["LOOKING", "FOLLOWING", "LEADING", "OBSERVING"]);
const rule = v.picklist(["peerEpoch", "zxid", "sid", "weight", "equal"]);

const state = v.looseObject({
  type: v.literal("state"),
  t: time,
  sid,
  electionEpoch,
  from: serverState,
  to: serverState,
  reason: v.pipe(v.string(), v.description("why: start, crash, leader-lost, elected, …")),
  detail: v.optional(v.pipe(v.string(), v.description("the reason in the words of the log"))),
  zxid: v.optional(zxid),
  ...logOnlyFields,
});

const voteEvent = v.looseObject({
  type: v.literal("vote"),
  t: time,
  sid,
  electionEpoch,
  round,
  vote,
  was: v.nullable(vote),
  by: v.picklist(["initial", "electionEpoch", "peerEpoch", "zxid", "sid", "weight", "equal"]),
  ...logOnlyFields,
});

const send = v.looseObject({
  type: v.literal("send"),
  t: time,
  sid,
  to: sid,
  electionEpoch: itsElectionEpoch,
  round,
  vote,
  state: peerState,
  lost: v.optional(v.literal(true)),
  ...logOnlyFields,
});

const receive = v.looseObject({
  type: v.literal("receive"),
  t: time,
  sid,
  from: sid,
  electionEpoch: itsElectionEpoch,
  round,
  vote,
  state: peerState,
  outcome: v.picklist(["adopted", "kept", "ignored", "replied", "joined"]),
  by: v.pipe(v.string(), v.description("the rule that settled it, or the reason it was ignored")),
  rule: v.optional(rule),
  claimed: v.optional(v.pipe(v.literal(true), v.description("heard by another process that claims the same sid"))),
  ...logOnlyFields,
});

const tally = v.looseObject({
  type: v.literal("tally"),
  t: time,
  sid,
  electionEpoch,
  vote,
  supporters: v.pipe(sids, v.description("whose last vote equals this one")),
  quorum: v.pipe(v.boolean(), v.description("whether they are a quorum")),
  ...logOnlyFields,
});

const timeout = v.looseObject({
  type: v.literal("timeout"),
  t: time,
  sid,
  electionEpoch,
  wait: nonNegativeInteger("ms waited in vain"),
  ...logOnlyFields,
});

const decide = v.looseObject({
  type: v.literal("decide"),
  t: time,
  sid,
  electionEpoch,
  leader: sid,
  via: v.picklist(["quorum", "joined"]),
  vote,
  round,
  supporters: v.pipe(sids, v.description("whom it had counted when they were a quorum; others may vote so, too")),
  ...logOnlyFields,
});

const phase = v.looseObject({
  type: v.literal("phase"),
  t: time,
  sid,
  phase: v.picklist(["discovery", "synchronization", "broadcast"]),
  detail: v.looseObject({
    leader: sid,
    epoch: v.optional(nonNegativeInteger("established epoch")),
    zxid: v.optional(zxid),
    mode: v.optional(v.picklist(["DIFF", "TRUNC", "SNAP"])),
    why: v.optional(v.pipe(v.string(), v.description("why in that way: same, behind, ahead, too-far, …"))),
    from: v.optional(zxid),
    discarded: v.optional(
      v.pipe(ranges, v.description("what it had that is dropped: first and last zxid of each range")),
    ),
    inTree: v.optional(
      v.pipe(ranges, v.description("what a TRUNC cuts off its log, and leaves in its tree: its snapshot has it")),
    ),
    received: v.optional(v.pipe(ranges, v.description("what it gets"))),
  }),
  ...logOnlyFields,
});

const epochEvent = v.looseObject({
  type: v.literal("epoch"),
  t: time,
  sid,
  leader: sid,
  file: v.picklist(["acceptedEpoch", "currentEpoch"]),
  epoch: nonNegativeInteger("written to that file"),
  was: nonNegativeInteger("what stood there"),
  heard: v.optional(v.array(v.looseObject({ sid, epoch: nonNegativeInteger("its acceptedEpoch") }))),
  ...logOnlyFields,
});

const refuse = v.looseObject({
  type: v.literal("refuse"),
  t: time,
  sid,
  from: sid,
  currentEpoch: nonNegativeInteger("of the follower, which is ahead of the leader"),
  zxid,
  ...logOnlyFields,
});

const propose = v.looseObject({
  type: v.literal("propose"),
  t: time,
  sid,
  count: nonNegativeInteger("transactions proposed"),
  zxid,
  reach: v.optional(v.pipe(sids, v.description("who gets them before the next step"))),
  ...logOnlyFields,
});

const loggedEvent = v.looseObject({
  type: v.literal("logged"),
  t: time,
  sid,
  leader: sid,
  count: nonNegativeInteger("transactions logged"),
  zxid,
  ...logOnlyFields,
});

const commit = v.looseObject({
  type: v.literal("commit"),
  t: time,
  sid,
  count: nonNegativeInteger("transactions committed"),
  zxid,
  servers: sids,
  ...logOnlyFields,
});

const members = v.looseObject({
  type: v.literal("members"),
  t: time,
  voters: v.pipe(sids, v.description("who votes from now on")),
  observers: v.optional(v.pipe(sids, v.description("members without a vote"))),
  ...logOnlyFields,
});

const result = v.looseObject({
  type: v.literal("result"),
  leader: v.nullable(sid),
  electionEpoch,
  rounds: nonNegativeInteger("highest round of the last election"),
  notifications: nonNegativeInteger("notifications received"),
  t: time,
  expect: v.optional(v.picklist(["met", "failed"])),
  servers: v.array(
    v.looseObject({
      sid,
      state: serverState,
      leader: v.nullable(sid),
      zxid,
      peerEpoch: nonNegativeInteger("peerEpoch of the vote"),
      electionEpoch,
      currentEpoch: nonNegativeInteger("the server's own epoch now"),
      acceptedEpoch: v.optional(nonNegativeInteger("the epoch that it has accepted last")),
      lastZxid: v.optional(zxid),
      member: v.optional(notMember),
    }),
  ),
});

/** ZooKeeper's own line types. Its `state` and `result` lines have more fields than those of other protocols. */
export const zookeeperSchemas: readonly LineSchema[] = [
  ...[state, voteEvent, send, receive, tally, timeout, decide, phase],
  ...[epochEvent, refuse, propose, loggedEvent, commit, members, result],
];
