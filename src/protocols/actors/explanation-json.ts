import { escapeJsonForTerminal } from "../../errors/quote-value.ts";
import { expectedLeader } from "../../trace/cluster/expected-leader.ts";
import type { StepAction } from "../../trace/format/events.ts";
import type { ProtocolResult, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import { hexZxid } from "../../zxid.ts";
import type { Fact, ProtocolExplanation, Statement } from "../api/presenter.ts";

/** A fact with the trace line numbers of the events that prove it. The header is line 1. */
type Proven<F extends Fact> = F & { readonly events: readonly number[] };

/** A group of related facts: those of one step, or those about the whole run. */
interface PartDocument<F extends Fact> {
  /** Position of the part, starting at 1. */
  readonly number: number;
  /** The scenario step that this part describes (`index` starts at 0), or null if it is not about one step. */
  readonly step: { readonly index: number; readonly action: StepAction } | null;
  /** Start time of the step, in ms since the first event. */
  readonly start?: number;
  /** The fact that serves as the part's heading. */
  readonly heading: F;
  readonly facts: readonly (Proven<F> & {
    /** The subject of the fact, such as a sid or a partition, if the fact is a list item. */
    readonly label?: string;
  })[];
}

interface Envelope {
  readonly type: "explanation";
  readonly version: 1;
  /** The protocol's name, as passed to `--protocol`. */
  readonly protocol: string;
}

/** The fields that follow the parts in a full explanation. */
interface Ending<F extends Fact> {
  /** Notes on how current releases differ, and on what the simulation omits. */
  readonly today: readonly F[];
  /** The trace's result line. Absent if the trace is truncated. */
  readonly result?: ProtocolResult | undefined;
}

interface BriefDocument<F extends Fact> extends Envelope {
  /** The main answer: which server leads and by which rule, or why there is no leader. */
  readonly answer: Proven<F>;
  /** Missing information. If the trace is truncated, `line` is its last usable line. */
  readonly unknown: readonly { readonly kind: "cut"; readonly line: number }[];
  /** The leader that the scenario expects, and whether the expectation was met. */
  readonly expect?: { readonly leader: number | null; readonly met: boolean };
}

interface WholeDocument<F extends Fact> extends BriefDocument<F>, Ending<F> {
  readonly parts: readonly PartDocument<F>[];
}

/** The output of `explain --format document`, which has the same shape for all protocols. */
export type ProtocolExplanationDocument<F extends Fact> = WholeDocument<F> | BriefDocument<F>;

/** The output of `explain --json`. Each fact and its trace line numbers are separate fields. */
export interface ProtocolExplanationJson<F extends Fact> extends Envelope, Partial<Ending<F>> {
  /** The main answer: which server leads and by which rule, or why there is no leader. */
  readonly answer: Statement<F>;
  /** The last usable line, if the trace is truncated. */
  readonly cutAfter?: number;
  /** The facts, grouped by step. Absent with `--brief`. */
  readonly parts?: ProtocolExplanation<F>["parts"];
}

interface JsonOptions {
  readonly format: "json" | "document";
  /** Whether to output only the answer. */
  readonly brief?: true | undefined;
  readonly cutAfter: number | undefined;
  /** Converts a trace line number to its line number in the input file. */
  readonly placeOf: (line: number) => number;
}

/** Renders an explanation as one JSON document, with zxids as `"0x…"` strings. */
export function renderExplanationJson(
  explanation: ProtocolExplanation<Fact>,
  trace: ProtocolTrace,
  asked: JsonOptions,
): string {
  const envelope: Envelope = { type: "explanation", version: 1, protocol: trace.header.protocol };
  const told =
    asked.format === "json" ? toLegacyJson(explanation, trace, asked) : toDocument(explanation, trace, asked);
  const hex = (_: string, value: unknown) => (typeof value === "bigint" ? hexZxid(value) : value);
  return `${escapeJsonForTerminal(JSON.stringify({ ...envelope, ...told }, hex, 2))}\n`;
}

function toLegacyJson(
  { answer, parts, today }: ProtocolExplanation<Fact>,
  { result }: ProtocolTrace,
  { brief, cutAfter, placeOf }: JsonOptions,
): Omit<ProtocolExplanationJson<Fact>, keyof Envelope> {
  const placed = <S extends Statement<Fact>>(told: S): S => ({ ...told, lines: told.lines.map(placeOf) });
  return {
    answer: placed(answer),
    ...(cutAfter !== undefined && { cutAfter }),
    ...(!brief && { parts: parts.map((part) => ({ ...part, told: part.told.map(placed) })), today, result }),
  };
}

function toDocument(
  { answer, parts, today }: ProtocolExplanation<Fact>,
  { header, result }: ProtocolTrace,
  { brief, cutAfter, placeOf }: JsonOptions,
): Omit<WholeDocument<Fact>, keyof Envelope> | Omit<BriefDocument<Fact>, keyof Envelope> {
  const proven = ({ fact, lines }: Statement<Fact>): Proven<Fact> => ({ ...fact, events: lines.map(placeOf) });
  const short = {
    answer: proven(answer),
    unknown: cutAfter === undefined ? [] : [{ kind: "cut", line: cutAfter } as const],
    ...(result?.expect && { expect: { leader: expectedLeader(header), met: result.expect === "met" } }),
  };
  if (brief) return short;
  const told = parts.map(({ heading, at, told }, index) => ({
    number: index + 1,
    step: stepOf(heading),
    ...(at !== undefined && { start: at }),
    heading,
    facts: told.map(({ label, ...one }) => ({ ...proven(one), ...(label !== undefined && { label }) })),
  }));
  return { ...short, parts: told, today, result };
}

/** Returns the step that a heading refers to, or null. Step headings have the same shape in every protocol. */
function stepOf(
  heading: Fact & { readonly number?: number; readonly action?: StepAction },
): PartDocument<Fact>["step"] {
  const { kind, number, action } = heading;
  return kind === "step" && number !== undefined && action ? { index: number - 1, action } : null;
}
