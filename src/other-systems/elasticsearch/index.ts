import * as v from "valibot";
import type { ArrowLabel } from "../../core/render/mermaid.ts";
import { count, sid, sids, time as t } from "../../core/trace/format/common-field-schemas.ts";
import type { MessageEvent } from "../../core/trace/format/protocol-events.ts";
import { stateEventSchema } from "../../core/trace/format/schema.ts";
import { buildCsvColumns } from "../csv.ts";
import { defineProtocolModule, groupByReason, type Presenter, type ServerGroupFact } from "../presenter.ts";
import type { ZenEvent } from "./events.ts";
import { explain, summarize } from "./explain.ts";
import type { ZenFact } from "./facts.ts";
import { zen } from "./protocol.ts";
import { renderSection, renderZenElectionTable } from "./tables.ts";
import { fullMessagesOf, messagesOf } from "./translations.ts";

const schemas = [
  v.looseObject({
    ...stateEventSchema.entries,
    master: v.optional(v.pipe(sid, v.description("The master that the node joined or lost"))),
  }),
  v.looseObject({
    type: v.literal("pinged"),
    t,
    sid: v.pipe(sid, v.description("The node whose ping round has ended")),
    sees: v.pipe(
      sids,
      v.description("The master-eligible nodes seen, including this node if it is eligible, best candidate first"),
    ),
    versions: v.pipe(v.array(count), v.description("The cluster state version of each node in sees")),
    masters: v.pipe(sids, v.description("The masters that the answering nodes reported, lowest id first")),
    need: v.pipe(count, v.description("minimumMasterNodes")),
    chosen: v.nullable(sid),
    why: v.pipe(
      v.picklist(["named", "unreachable", "first", "too-few"]),
      v.description(
        "named: other nodes reported this master; unreachable: they did, but it did not answer; first: it is the best candidate; too-few: there are too few candidates",
      ),
    ),
  }),
  v.looseObject({
    type: v.literal("joins"),
    t,
    sid: v.pipe(sid, v.description("The node that chose itself and is counting joins")),
    from: v.pipe(sids, v.description("The nodes that joined")),
    have: v.pipe(count, v.description("Number of master-eligible nodes that have joined so far, including this node")),
    need: count,
  }),
  v.looseObject({
    type: v.literal("again"),
    t,
    sid: v.pipe(sid, v.description("The node whose attempt failed and that pings again")),
    chosen: v.pipe(sid, v.description("The master that the node had chosen")),
    why: v.picklist(["refused", "no-answer", "crashed", "too-few-joins", "failed-to-publish"]),
  }),
  v.looseObject({
    type: v.literal("nodes"),
    t,
    sid: v.pipe(sid, v.description("The master that committed a cluster state")),
    version: count,
    nodes: v.pipe(sids, v.description("The nodes in the cluster state, including the master")),
  }),
  v.looseObject({
    type: v.literal("unanswered"),
    t,
    sid,
    from: v.pipe(sid, v.description("The node that did not answer a ping in time")),
    attempt: count,
    of: v.pipe(count, v.description("Number of attempts after which the node is considered failed")),
  }),
  v.looseObject({
    type: v.literal("removed"),
    t,
    sid: v.pipe(sid, v.description("The master that removed a node from its cluster")),
    node: sid,
    why: v.picklist(["crashed", "silent"]),
  }),
  v.looseObject({
    type: v.literal("another-master"),
    t,
    sid: v.pipe(sid, v.description("The master that was pinged by another master")),
    other: sid,
    version: count,
    otherVersion: count,
    yields: v.pipe(
      sid,
      v.description("The master that must step down: the one with the older cluster state, or other on a tie"),
    ),
  }),
  v.looseObject({
    type: v.literal("stepped-down"),
    t,
    sid: v.pipe(sid, v.description("The master that stepped down")),
    why: v.picklist(["not-enough-nodes", "failed-to-publish", "older-state", "told-to"]),
    have: v.pipe(
      count,
      v.description("Number of master-eligible nodes that remain or that acknowledged, including the master"),
    ),
    need: count,
  }),
];

const csvColumns = buildCsvColumns(`sid from to reason master sees versions masters need chosen why have version nodes
  attempt of node other otherVersion yields kind content.round content.vain content.master content.version content.nodes
  content.attempt`);

function labelMessage({ kind }: MessageEvent): ArrowLabel | undefined {
  if (kind === "ping" || kind === "join" || kind === "rejoin") return { text: kind };
  return kind === "join-refused" ? { text: kind, kind: "reply" } : undefined;
}

const shortExplanation: NonNullable<Presenter<ZenEvent & { readonly t: number }, ZenFact>["short"]> = {
  messages: (language) => messagesOf(language).short,
  others(trace, language): ServerGroupFact[] {
    const statements = explain(trace).parts.flatMap((part) => part.told);
    const reasons = statements.flatMap(({ fact }) => {
      return fact.kind === "not" ? [{ sid: fact.sid, text: fullMessagesOf(language).say(fact) }] : [];
    });
    return groupByReason(reasons);
  },
};

export const elasticsearch = defineProtocolModule(zen, {
  schemas,
  columns: csvColumns,
  section: renderSection,
  electionTable: renderZenElectionTable,
  labelMessage,
  explain,
  messages: (language) => fullMessagesOf(language).facts,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: () => "master",
  decides: (language) => fullMessagesOf(language).decides,
});
