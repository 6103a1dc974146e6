import type { ProtocolMessages } from "../../messages/protocols.en.ts";
import type { TableMessages } from "../../messages/translations.ts";
import { sanitize, stripControlCharacters } from "../../text/strip-control-characters.ts";
import { expectedLeader } from "../../trace/cluster/expected-leader.ts";
import type { ProtocolEvent, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import { type Segment, viewOf } from "../../trace/trace-view.ts";
import type { Block } from "../document.ts";
import { buildClusterTitleBlock, buildHeadingBlock } from "../headings.ts";
import { groupByState } from "../servers-by-state.ts";
import type { Symbols } from "../style.ts";

interface RenderContext {
  readonly messages: TableMessages;
  readonly words: ProtocolMessages;
  readonly signs: Symbols;
  readonly leaderTitle: string;
  /** If set, only this step (counted from 1) is shown, without the summary of the run. */
  readonly step: number | undefined;
}

export function buildProtocolTableBlocks(
  trace: ProtocolTrace,
  renderSegment: (segment: Segment<ProtocolEvent>) => readonly Block[],
  { messages, words, signs, leaderTitle, step }: RenderContext,
): Block[] {
  const { header, result } = trace;
  const { cluster, protocol } = header;
  const { segments, steps } = viewOf(trace);
  const servers = [sanitize(protocol), words.servers(cluster.servers.length)];
  const initialLeaderNote = cluster.leader == null ? [] : [words.inOffice(leaderTitle, cluster.leader)];
  const blocks: Block[] = [buildClusterTitleBlock(cluster, [...servers, ...initialLeaderNote], messages, signs)];
  for (const segment of segments) {
    if (step !== undefined && segment.number !== step) continue;
    blocks.push(
      buildHeadingBlock(segment, segment.number, steps.length, messages),
      ...renderSegment(segment).map(sanitizeBlock),
    );
  }
  if (!result) return blocks;
  const states = groupByState(new Map(result.servers.map(({ sid, state }) => [sid, state])));
  const leaders = viewOf(trace)
    .leadersAt(trace.events.length)
    .map(({ sid }) => sid);
  const others = leaders.filter((sid) => sid !== result.leader).sort((a, b) => a - b);
  if (step === undefined) blocks.push({ kind: "heading", text: words.end(leaderTitle, result.leader, others, states) });
  if (result.expect === "failed" || (step === undefined && result.expect)) {
    const met = result.expect === "met";
    const text = messages.expected(met, expectedLeader(header), result.leader);
    blocks.push({ kind: "line", text, tone: met ? "strong" : "bad" });
  }
  return blocks;
}

/** The text can contain names from an untrusted trace. */
function sanitizeBlock(block: Block): Block {
  if (block.kind === "election-table") return block;
  if (block.kind !== "table") return { ...block, text: stripControlCharacters(block.text) };
  const rows = block.table.rows.map((row) =>
    row.map((cell) =>
      cell.map((line) => ({
        ...line,
        text: stripControlCharacters(line.text),
        ...(line.short !== undefined && { short: stripControlCharacters(line.short) }),
      })),
    ),
  );
  return { ...block, table: { ...block.table, rows } };
}
