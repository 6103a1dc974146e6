import { expectedLeader } from "../core/trace/cluster/servers.ts";
import { encodeDocument } from "../core/trace/format/encode-as-ndjson.ts";
import type { StepAction } from "../core/trace/format/events.ts";
import type { ProtocolResult, ProtocolTrace } from "../core/trace/format/protocol-events.ts";
import type { Fact, ProtocolExplanation, Statement } from "./presenter.ts";

/**
 * One sentence of an explanation, as data. `events` lists the line numbers of the trace events that the sentence is
 * based on. Line numbers start at 1 and include the trace's header.
 */
type FactWithLines<F extends Fact> = F & { readonly events: readonly number[] };

/** One section of the explanation document. It describes either one scenario step or the whole run. */
interface PartDocument<F extends Fact> {
  /** Position of this section in the explanation, starting at 1. */
  readonly number: number;
  /** The scenario step that this section describes, or null if it is not about a single step. `index` starts at 0. */
  readonly step: { readonly index: number; readonly action: StepAction } | null;
  /** When the scenario step in `step` starts, in ms since the start of the simulation. Absent if `step` is null. */
  readonly start?: number;
  /**
   * The heading of this section of the explanation, as data instead of text. Its `kind` says which heading it is, and
   * its other fields are the values to fill in.
   */
  readonly heading: F;
  readonly facts: readonly (FactWithLines<F> & {
    /** A label printed before this sentence of the explanation, such as a sid or a Kafka partition name. */
    readonly label?: string;
  })[];
}

interface Envelope {
  readonly type: "explanation";
  readonly version: 1;
  /** The protocol's name. */
  readonly protocol: string;
  /** The system whose settings the protocol ran with, such as "etcd" for "raft". */
  readonly preset?: string;
}

/** The last fields of a full explanation document: the closing notes and the result of the run. */
interface ClosingFields<F extends Fact> {
  /**
   * Background notes that end the explanation. They say what the simulation leaves out, and how current versions of the
   * real software differ from it.
   */
  readonly today: readonly F[];
  /** The last line of the trace, which holds the result of the run. Absent if the trace is truncated. */
  readonly result?: ProtocolResult | undefined;
}

interface BriefDocument<F extends Fact> extends Envelope {
  /** The main answer: which server leads and by which rule, or why there is no leader. */
  readonly answer: FactWithLines<F>;
  /**
   * Tells whether the trace was truncated. If so, the list has one entry, with the number of the last usable line. For
   * a complete trace, the list is empty.
   */
  readonly unknown: readonly { readonly kind: "cut"; readonly line: number }[];
  /** The leader that the scenario expects, and whether the expectation was met. */
  readonly expect?: { readonly leader: number | null; readonly met: boolean };
}

interface FullDocument<F extends Fact> extends BriefDocument<F>, ClosingFields<F> {
  readonly parts: readonly PartDocument<F>[];
}

/** The output of `explain --format document` for every protocol except ZooKeeper's own. */
export type ProtocolExplanationDocument<F extends Fact> = FullDocument<F> | BriefDocument<F>;

/**
 * The output of `explain --json`. Each sentence is given as `fact` (its data) and `lines` (the trace lines that support
 * it).
 */
export interface ProtocolExplanationJson<F extends Fact> extends Envelope, Partial<ClosingFields<F>> {
  /** The main answer: which server leads and by which rule, or why there is no leader. */
  readonly answer: Statement<F>;
  /** If the trace is truncated, the number of its last usable line. */
  readonly cutAfter?: number;
  /** The sections of the explanation, most of which describe one scenario step. Absent with `--brief`. */
  readonly parts?: ProtocolExplanation<F>["parts"];
}

interface JsonOptions {
  readonly format: "json" | "document";
  readonly brief?: true | undefined;
  readonly cutAfter: number | undefined;
  readonly toInputLine: (line: number) => number;
}

export function renderExplanationJson(
  explanation: ProtocolExplanation<Fact>,
  trace: ProtocolTrace,
  options: JsonOptions,
): string {
  const { protocol, preset } = trace.header;
  const envelope: Envelope = { type: "explanation", version: 1, protocol, ...(preset !== undefined && { preset }) };
  const body =
    options.format === "json" ? toLegacyJson(explanation, trace, options) : toDocument(explanation, trace, options);
  return encodeDocument({ ...envelope, ...body });
}

function toLegacyJson(
  { answer, parts, today }: ProtocolExplanation<Fact>,
  { result }: ProtocolTrace,
  { brief, cutAfter, toInputLine }: JsonOptions,
): Omit<ProtocolExplanationJson<Fact>, keyof Envelope> {
  const withInputLines = <S extends Statement<Fact>>(told: S): S => ({ ...told, lines: told.lines.map(toInputLine) });
  return {
    answer: withInputLines(answer),
    ...(cutAfter !== undefined && { cutAfter }),
    ...(!brief && { parts: parts.map((part) => ({ ...part, told: part.told.map(withInputLines) })), today, result }),
  };
}

function toDocument(
  { answer, parts, today }: ProtocolExplanation<Fact>,
  { header, result }: ProtocolTrace,
  { brief, cutAfter, toInputLine }: JsonOptions,
): Omit<FullDocument<Fact>, keyof Envelope> | Omit<BriefDocument<Fact>, keyof Envelope> {
  const withLines = ({ fact, lines }: Statement<Fact>): FactWithLines<Fact> => ({
    ...fact,
    events: lines.map(toInputLine),
  });
  const short = {
    answer: withLines(answer),
    unknown: cutAfter === undefined ? [] : [{ kind: "cut", line: cutAfter } as const],
    ...(result?.expect && { expect: { leader: expectedLeader(header), met: result.expect === "met" } }),
  };
  if (brief) return short;
  const told = parts.map(({ heading, at, told }, index) => ({
    number: index + 1,
    step: stepOf(heading),
    ...(at !== undefined && { start: at }),
    heading,
    facts: told.map(({ label, ...one }) => ({ ...withLines(one), ...(label !== undefined && { label }) })),
  }));
  return { ...short, parts: told, today, result };
}

function stepOf(
  heading: Fact & { readonly number?: number; readonly action?: StepAction },
): PartDocument<Fact>["step"] {
  const { kind, number, action } = heading;
  return kind === "step" && number !== undefined && action ? { index: number - 1, action } : null;
}
