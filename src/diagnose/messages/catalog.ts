import type { FindingOf, Kind } from "../model/finding.ts";

export type Messages<Kinds extends Kind = Kind> = {
  readonly [K in Kinds]: {
    /** The heading: the problem, and the servers that have it. */
    readonly what: (finding: FindingOf<K>) => string;
    readonly effect: (finding: FindingOf<K>) => string;
    /** Use `numberSteps` to get a numbered list. */
    readonly fix: (finding: FindingOf<K>) => string;
  };
};
