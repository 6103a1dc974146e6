import * as v from "valibot";
import type { ArrowLabel } from "../../render/mermaid.ts";
import { nonNegativeInteger, sid, time as t } from "../../trace/format/common-field-schemas.ts";
import type { MessageEvent } from "../../trace/format/protocol-events.ts";
import { buildCsvColumns } from "../csv.ts";
import {
  defaultLeaderTitle,
  defineProtocolModule,
  type FactMessages,
  groupByReason,
  type Presenter,
  type ServerGroupFact,
} from "../presenter.ts";
import { renderRaftElectionTable } from "./election-table.ts";
import { explain, explainLosses, type RaftFact } from "./explain.ts";
import { protocol } from "./protocol.ts";
import { analyzeRun, type TimedRaftEvent } from "./run.ts";
import { summarize } from "./summary.ts";
import { renderSection } from "./tables.ts";
import { messagesOf } from "./translations.ts";

const term = nonNegativeInteger("Raft's term");
const index = nonNegativeInteger("log index, starting at 1");
const entries = v.pipe(
  v.array(v.looseObject({ term, count: nonNegativeInteger("number of consecutive entries") })),
  v.description("the entries, as runs with the same term"),
);
const logEnd = {
  lastLogTerm: nonNegativeInteger("term of the last entry in this server's log"),
  lastLogIndex: nonNegativeInteger("index of that entry"),
};

const schemas = [
  v.looseObject({
    type: v.literal("candidate"),
    t,
    sid,
    term: v.pipe(term, v.description("the term for which the server requests votes")),
    pre: v.pipe(v.boolean(), v.description("true for a pre-vote, which does not start a term")),
    cause: v.picklist(["timeout", "pre-vote"]),
    ...logEnd,
  }),
  v.looseObject({
    type: v.literal("ballot"),
    t,
    sid,
    candidate: sid,
    term,
    pre: v.boolean(),
    granted: v.boolean(),
    why: v.picklist(["granted", "older-term", "already-voted", "log-behind", "leader-alive"]),
    voterTerm: term,
    ...logEnd,
    candidateLogTerm: nonNegativeInteger("term of the last entry of the candidate's log"),
    candidateLogIndex: nonNegativeInteger("index of that entry"),
    votedFor: v.optional(sid),
    leader: v.optional(sid),
    ignored: v.optional(v.pipe(v.literal(true), v.description("set if the voter sent no answer (check quorum)"))),
  }),
  v.looseObject({ type: v.literal("won"), t, sid, term, votes: v.array(sid) }),
  v.looseObject({ type: v.literal("term"), t, sid, term, was: term, from: sid, by: v.string() }),
  v.looseObject({
    type: v.literal("append"),
    t,
    sid,
    leader: sid,
    term,
    first: index,
    last: index,
    entries,
    noop: v.optional(
      v.pipe(v.literal(true), v.description("set for the empty entry that a leader appends at the start of its term")),
    ),
  }),
  v.looseObject({ type: v.literal("discard"), t, sid, leader: sid, term, first: index, last: index, entries }),
  v.looseObject({
    type: v.literal("commit"),
    t,
    sid,
    term,
    index,
    was: nonNegativeInteger("the previous commit index"),
  }),
];

/** Scripts rely on the positions of these columns, so new ones follow them. */
const firstColumns = buildCsvColumns(`index action.fail sid from to reason term pre cause lastLogTerm lastLogIndex kind
  content.term content.lastLogTerm content.lastLogIndex was by candidate granted why voterTerm candidateLogTerm
  candidateLogIndex content.asked content.voteGranted votes leader first last entries noop content.prevLogIndex
  content.prevLogTerm content.entries content.leaderCommit content.success content.index content.retry content.vain votedFor`);

function labelMessage({ kind, content = {} }: MessageEvent): ArrowLabel | undefined {
  const { term, asked, voteGranted } = content;
  if (kind === "RequestVote" || kind === "PreVote") return { text: `${kind}(term ${term})` };
  if (kind !== "RequestVoteResult" && kind !== "PreVoteResult") return undefined;
  return { text: `term ${asked}: voteGranted=${voteGranted}`, kind: "reply" };
}

const shortExplanation: NonNullable<Presenter<TimedRaftEvent, RaftFact>["short"]> = {
  messages: (language) => messagesOf(language).short,
  others(trace, language): ServerGroupFact[] {
    const { short, facts: inFull } = messagesOf(language);
    const say = { ...inFull, ...short } as FactMessages<RaftFact>;
    const reasons = explainLosses(trace, analyzeRun(trace)).map(({ label, fact }) => {
      return { sid: Number(label), text: say[fact.kind](fact as never) };
    });
    return groupByReason(reasons);
  },
};

export const presenter: Presenter<TimedRaftEvent, RaftFact> = {
  schemas,
  columns: [...firstColumns, "ignored"],
  section: renderSection,
  electionTable: renderRaftElectionTable,
  labelMessage,
  explain,
  messages: (language) => messagesOf(language).facts,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: defaultLeaderTitle,
  decides: (language, preset) => messagesOf(language).decides(preset),
};

export const raft = defineProtocolModule(protocol, presenter);
