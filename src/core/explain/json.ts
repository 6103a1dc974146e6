import type { FirstQuorum } from "../down-ensemble.ts";
import type { LostWriteCounts } from "../messages/election-table.en.ts";
import { encodeDocument } from "../trace/format/encode-as-ndjson.ts";
import type { Explanation, Fact, Part } from "./explanation.ts";
import { type FactFilter, filterExplanation } from "./filter.ts";
import { javaReferencesOf } from "./java-references.ts";
import type { WhatIfData, WhyNotData } from "./what-if/results.ts";

interface JsonOptions extends FactFilter {
  readonly source?: boolean | undefined;
}

interface Brief extends Pick<Explanation, "leader" | "answer" | "unknown"> {
  /**
   * With `--brief`, if a simulation loses writes: how many were `acknowledged` to clients, and how many more were
   * `possibly` acknowledged.
   */
  readonly lostWrites?: LostWriteCounts;
}

interface Answered {
  readonly whyNot?: WhyNotData;
  readonly whatIf?: WhatIfData;
  /**
   * For data directories without steps: the result of each quorum that can be the first to start. The rest of the
   * document describes a run in which all servers start together, with equal loading times.
   */
  readonly quorums?: readonly FirstQuorum[];
}

interface Envelope {
  readonly type: "explanation";
  readonly version: 2;
  /** The protocol, as named by `--protocol`. */
  readonly protocol: "zookeeper";
}

interface SourcedPart extends Omit<Part, "facts"> {
  /**
   * What happened in this scenario step or election, in narrative order: the cause, the voting rounds, the decisions,
   * and their results.
   */
  readonly facts: readonly (Fact & {
    /** With `--source`: the ZooKeeper Java methods that perform what this entry describes. */
    readonly source?: readonly string[];
  })[];
}

interface WholeDocument extends Envelope, Omit<Explanation, "parts">, Answered {
  readonly parts: readonly SourcedPart[];
}

interface BriefDocument extends Envelope, Brief {}

/** Explains why a ZooKeeper election ended as it did. */
export type ExplanationDocument = WholeDocument | BriefDocument;

export function renderExplanationJson(
  explanation: Explanation | Brief,
  options: JsonOptions = {},
  answers: Answered = {},
): string {
  const envelope: Envelope = { type: "explanation", version: 2, protocol: "zookeeper" };
  const document: ExplanationDocument =
    "parts" in explanation
      ? { ...envelope, ...withSource(filterExplanation(explanation, options), options), ...answers }
      : { ...envelope, ...explanation };
  return encodeDocument(document);
}

function withSource(explanation: Explanation, { source }: JsonOptions): Omit<WholeDocument, keyof Envelope> {
  if (!source) return explanation;
  const { unit } = explanation.quorum;
  const parts = explanation.parts.map((part) => ({
    ...part,
    facts: part.facts.map((fact) => ({ ...fact, source: javaReferencesOf(fact, unit) })),
  }));
  return { ...explanation, parts };
}
