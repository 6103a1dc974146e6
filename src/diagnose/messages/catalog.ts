/** The type of the messages that `diagnose` prints for its findings. Each language provides them. */

import type { FindingOf, Kind } from "../model/read-finding-fields.ts";

/** The texts that `diagnose` prints for each problem in `Kinds`: a heading, an effect and a fix. */
export type Messages<Kinds extends Kind = Kind> = {
  readonly [K in Kinds]: {
    /** The heading: the problem, and the servers that have it. */
    readonly what: (finding: FindingOf<K>) => string;
    /** Describes how a diagnosed problem affects the ensemble or its clients. */
    readonly effect: (finding: FindingOf<K>) => string;
    /** How to fix the problem. Use `numberSteps` to get a numbered list. */
    readonly fix: (finding: FindingOf<K>) => string;
  };
};
