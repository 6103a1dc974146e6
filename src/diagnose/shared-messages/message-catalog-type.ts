/** The type of the message files next to the rules. */

import type { FindingOf, Kind } from "../model/finding-helpers.ts";

/** The messages for some kinds of finding. Each kind has a heading, an effect and a fix. */
export type Messages<Kinds extends Kind = Kind> = {
  readonly [K in Kinds]: {
    /** The heading: the problem, and the servers that have it. */
    readonly what: (finding: FindingOf<K>) => string;
    /** The effect on the ensemble or its clients. */
    readonly effect: (finding: FindingOf<K>) => string;
    /** The fix. Write several steps with `numberSteps`, which the report prints as a numbered list. */
    readonly fix: (finding: FindingOf<K>) => string;
  };
};
