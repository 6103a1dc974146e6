import { escapeJsonForTerminal } from "../../errors/quote.ts";
import { expectedLeader } from "../../trace/cluster/expected-leader.ts";
import type { StepAction } from "../../trace/format/events.ts";
import type { ProtocolResult, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import { hexZxid } from "../../zxid.ts";
import type { Fact, ProtocolExplanation, Statement } from "../api/presenter.ts";

/** A fact, and the events that prove it: their lines in the trace; the header is line 1. */
type Proven<F extends Fact> = F & { readonly events: readonly number[] };

/** What is told together: a step, or what is true of the whole run. */
interface PartDocument<F extends Fact> {
  /** From 1. */
  readonly number: number;
  /** The step that it tells of, the first is 0; null for what belongs to none. */
  readonly step: { readonly index: number; readonly action: StepAction } | null;
  /** When the step begins, in ms since the first event. */
  readonly start?: number;
  /** What the part is about. */
  readonly heading: F;
  readonly facts: readonly (Proven<F> & {
    /** Whom or what it is about, where it stands in a list: a sid, a partition. */
    readonly label?: string;
  })[];
}

interface Envelope {
  readonly type: "explanation";
  readonly version: 1;
  /** Whose election it is, as `--protocol` names it. */
  readonly protocol: string;
}

/** What comes after the parts. */
interface Ending<F extends Fact> {
  /** What today's releases do otherwise, and what the simulation leaves out. */
  readonly today: readonly F[];
  /** The last line of the trace; absent where that is cut short. */
  readonly result?: ProtocolResult | undefined;
}

interface BriefDocument<F extends Fact> extends Envelope {
  /** Who leads and by which rule, or why nobody does. */
  readonly answer: Proven<F>;
  /** What the trace does not show: it stops after this line. */
  readonly unknown: readonly { readonly kind: "cut"; readonly line: number }[];
  /** The leader that the scenario expects, and whether it came out so. */
  readonly expect?: { readonly leader: number | null; readonly met: boolean };
}

interface WholeDocument<F extends Fact> extends BriefDocument<F>, Ending<F> {
  readonly parts: readonly PartDocument<F>[];
}

/** `--format document`: the shape that explanations of all protocols have. */
export type ProtocolExplanationDocument<F extends Fact> = WholeDocument<F> | BriefDocument<F>;

/** `--json`: each fact apart from its lines. */
export interface ProtocolExplanationJson<F extends Fact> extends Envelope, Partial<Ending<F>> {
  /** Who leads and by which rule, or why nobody does. */
  readonly answer: Statement<F>;
  /** The last line that can be told, of a trace that is cut short. */
  readonly cutAfter?: number;
  /** Absent with `--brief`. */
  readonly parts?: ProtocolExplanation<F>["parts"];
}

interface Asked {
  readonly format: "json" | "document";
  /** The answer alone. */
  readonly brief?: true | undefined;
  readonly cutAfter: number | undefined;
  /** The line of the text on which a line of the trace stands. */
  readonly placeOf: (line: number) => number;
}

/** The facts as one JSON document; zxids as `"0x…"`. */
export function renderExplanationJson(
  explanation: ProtocolExplanation<Fact>,
  trace: ProtocolTrace,
  asked: Asked,
): string {
  const envelope: Envelope = { type: "explanation", version: 1, protocol: trace.header.protocol };
  const told = asked.format === "json" ? apart(explanation, trace, asked) : together(explanation, trace, asked);
  const hex = (_: string, value: unknown) => (typeof value === "bigint" ? hexZxid(value) : value);
  return `${escapeJsonForTerminal(JSON.stringify({ ...envelope, ...told }, hex, 2))}\n`;
}

function apart(
  { answer, parts, today }: ProtocolExplanation<Fact>,
  { result }: ProtocolTrace,
  { brief, cutAfter, placeOf }: Asked,
): Omit<ProtocolExplanationJson<Fact>, keyof Envelope> {
  const placed = <S extends Statement<Fact>>(told: S): S => ({ ...told, lines: told.lines.map(placeOf) });
  return {
    answer: placed(answer),
    ...(cutAfter !== undefined && { cutAfter }),
    ...(!brief && { parts: parts.map((part) => ({ ...part, told: part.told.map(placed) })), today, result }),
  };
}

function together(
  { answer, parts, today }: ProtocolExplanation<Fact>,
  { header, result }: ProtocolTrace,
  { brief, cutAfter, placeOf }: Asked,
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

/** Of the heading of a step, which every protocol has in the same form. */
function stepOf(
  heading: Fact & { readonly number?: number; readonly action?: StepAction },
): PartDocument<Fact>["step"] {
  const { kind, number, action } = heading;
  return kind === "step" && number !== undefined && action ? { index: number - 1, action } : null;
}
