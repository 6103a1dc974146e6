import { escapeJsonForTerminal } from "../../errors/quote.ts";
import { hexZxid } from "../../zxid.ts";
import { javaReferencesOf } from "../explain/java-references.ts";
import { type FactFilter, filterExplanation } from "../explain/select.ts";
import type { Explanation, Fact, Part } from "../facts/explanation.ts";
import type { WhatIfData, WhyNotData } from "../what-if/json.ts";

/** What of an explanation is asked for. */
interface Asked extends FactFilter {
  readonly source?: boolean;
}

/** The answer alone. */
type Brief = Pick<Explanation, "answer" | "unknown">;

/** What is answered beside it. */
interface Answered {
  readonly whyNot?: WhyNotData;
  readonly whatIf?: WhatIfData;
}

interface Envelope {
  readonly type: "explanation";
  readonly version: 1;
  /** Whose election it is, as `--protocol` names it. */
  readonly protocol: "zookeeper";
}

interface SourcedPart extends Omit<Part, "facts"> {
  /** In the order of the story: what started it, the rounds, the decisions, what came of it. */
  readonly facts: readonly (Fact & {
    /** With `--source`: the methods of ZooKeeper that did it. */
    readonly source?: readonly string[];
  })[];
}

interface WholeDocument extends Envelope, Omit<Explanation, "parts">, Answered {
  readonly parts: readonly SourcedPart[];
}

/** With `--brief`. */
interface BriefDocument extends Envelope, Brief {}

/** Why an election of ZooKeeper ended as it did. */
export type ExplanationDocument = WholeDocument | BriefDocument;

/** The facts, or some of them alone, as one JSON document; zxids as `"0x…"`. */
export function renderExplanationJson(
  explanation: Explanation | Brief,
  asked: Asked = {},
  answered: Answered = {},
): string {
  const envelope: Envelope = { type: "explanation", version: 1, protocol: "zookeeper" };
  const document: ExplanationDocument =
    "parts" in explanation
      ? { ...envelope, ...withSource(filterExplanation(explanation, asked), asked), ...answered }
      : { ...envelope, ...explanation };
  const plain = (_: string, value: unknown) => (typeof value === "bigint" ? hexZxid(value) : value);
  return `${escapeJsonForTerminal(JSON.stringify(document, plain, 2))}\n`;
}

function withSource(explanation: Explanation, { source }: Asked): Omit<WholeDocument, keyof Envelope> {
  if (!source) return explanation;
  const { unit } = explanation.quorum;
  const parts = explanation.parts.map((part) => ({
    ...part,
    facts: part.facts.map((fact) => ({ ...fact, source: javaReferencesOf(fact, unit) })),
  }));
  return { ...explanation, parts };
}
