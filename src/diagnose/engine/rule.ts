/** The interface that every rule implements. `pipeline.ts` shows when each part is used. */

import type { Facts } from "../facts/facts.ts";
import type { Basis, Finding, Severity } from "../model/finding.ts";
import type { FindingOf, Kind } from "../model/finding-helpers.ts";

/** The kinds of input in which a fault can show. */
export type Source =
  | "server logs"
  | "client logs"
  | "zoo.cfg"
  | "myid"
  | "data files"
  | "status output"
  | "host output"
  | "containers";

/** Groups of kinds that other rules and the engine refer to. */
export type Tag =
  /** The server is not running, or not under an id that the others know. */
  | "process-down"
  /** Other servers cannot reach or hear the server. */
  | "link-broken"
  /** Keeps a leader and its followers apart. */
  | "blocks-leading"
  /** Shows that servers are gone, but not why. */
  | "symptom-only"
  /** The state of a server as its host or a client sees it, whatever the reason. */
  | "seen-from-outside"
  /** A zoo.cfg line with which no server starts. */
  | "config-error"
  /** A wrong zoo.cfg line. If it is the only one, a hidden `startup-complaint` is quoted with it. */
  | "config-line"
  /** What a server logs when it rejects its configuration. */
  | "startup-complaint"
  /** A property of a server that several sources can show. It is reported once, with the lines of all. */
  | "server-trait"
  /** Often affects all servers alike (one image, one chart). Equal findings from several logs are reported once. */
  | "ensemble-wide"
  /** The message names only the first server, and the report adds the others. `ensemble-wide` implies this. */
  | "names-first-server";

/** What shows that a fault is over. The finding then becomes a note in the past tense. */
export type Recovery =
  /** The servers started again later, and serve. */
  | "restarted"
  /** Further down in the same terminal output, the server serves. */
  | "later-status"
  /** The input ends with status output of healthy servers. */
  | "closing-status"
  /** The servers serve when the logs end. */
  | "serving-at-end";

/** Position in the report. Errors ranked "first" or "urgent" lead it, because fixing anything else first can lose data. */
export type Rank = "first" | "urgent" | "host" | "server" | "link" | "symptom";

type PerFinding<F, T> = T | ((finding: F) => T);

/** The results of the stages that ran before a "dependent" or "late" rule. */
export interface EarlierFindings {
  /** All findings, including those that follow from others. */
  readonly all: readonly Finding[];
  /** The findings that will be reported, so far. */
  readonly reported: readonly Finding[];
  /** Returns the servers that a finding says are gone or unreachable. */
  readonly absent: (finding: Finding) => readonly number[];
}

/** What the condition of a cause may use besides the two findings. */
export interface CauseContext {
  /** All candidate causes. Notes are never candidates. */
  readonly others: readonly Finding[];
  /** The leader at the end of the logs. */
  readonly leader: number | null;
  /** Servers that the errors among the candidates, except `no-quorum`, say are gone or not heard. */
  readonly cutOff: ReadonlySet<number>;
  readonly hasTag: (finding: Finding, tag: Tag) => boolean;
  /** Returns whether a finding is about any of these servers. */
  readonly involves: (finding: Finding, sids: readonly number[]) => boolean;
  readonly absent: (finding: Finding) => readonly number[];
  /** Returns whether a candidate follows from the remaining ones. */
  readonly isExplained: (other: Finding) => boolean;
}

export interface CauseCondition<Effect, By> {
  /** Why one leads to the other. Shown in docs/findings.md. */
  readonly because: string;
  /** Warnings do not count as candidates. */
  readonly errorsOnly?: true;
  /** Returns whether a candidate counts. Default: all do. */
  readonly when?: (effect: Effect, cause: By, context: CauseContext) => boolean;
  /** Servers that the candidates must account for between them. Default: one candidate is enough. */
  readonly forAll?: (effect: Effect) => readonly number[];
  /** Servers that one candidate accounts for. Default: its `sids`. */
  readonly covers?: (effect: Effect, cause: By, context: CauseContext) => readonly number[];
}

/** A possible cause of a finding: one `kind`, or `anyOf` several kinds and tags. */
export type Cause<Effect> =
  | { [K in Kind]: { readonly kind: K } & CauseCondition<Effect, FindingOf<K>> }[Kind]
  | ({ readonly kind?: undefined; readonly anyOf: readonly (Kind | Tag)[] | "all" } & CauseCondition<Effect, Finding>);

/** The reverse of a cause, for one fault with many symptoms. */
export interface Consequence<By> {
  readonly kinds: readonly Kind[];
  readonly because: string;
  readonly when?: (effect: Finding, cause: By, context: CauseContext) => boolean;
}

export interface Rule<K extends Kind = Kind, F = FindingOf<K>> {
  /** The `kind` in JSON, the value for `--ignore`, and the name of the file. */
  readonly kind: K;
  /** What the finding means. Shown in docs/findings.md. */
  readonly summary: string;
  /** The severities it can have while the fault lasts. */
  readonly severities: readonly Severity[];
  /** The inputs in which the fault can show. Shown in docs/findings.md. */
  readonly needs: readonly Source[];
  /** An inferred finding must be worded as one, and is listed after the observed causes for the same servers. */
  readonly basis: PerFinding<F, Basis>;
  /** Whether a line that was left out of a log could disprove the finding. If so, it is dropped for logs with gaps. */
  readonly needsWholeLog?: PerFinding<F, boolean>;
  /** "dependent" rules see the other rules' findings. "late" rules run after causes are linked, and explain nothing. */
  readonly stage?: "dependent" | "late";
  readonly check: (facts: Facts, earlier: EarlierFindings) => readonly F[];

  /** Default: "server". */
  readonly rank?: PerFinding<F, Rank>;
  /** On a tie, the findings of the rules in one group are listed file by file, instead of rule by rule. */
  readonly fileGroup?: "values" | "ensemble";
  readonly tags?: readonly Tag[];
  readonly recovery?: readonly Recovery[];
  readonly servers?: {
    /** The servers that the finding is about. Default: `sids`. */
    readonly involved?: (finding: F) => readonly number[];
    /** Servers that are gone or unreachable. Default: none, or `sids` for an error tagged "process-down". */
    readonly absent?: (finding: F) => readonly number[];
    /** Servers that are absent or not heard. Default: the absent ones. */
    readonly cutOff?: (finding: F) => readonly number[];
    /** Servers that must serve for "serving-at-end". Default: `sids`. */
    readonly recovered?: (finding: F, facts: Facts) => readonly number[];
  };
  readonly causedBy?: readonly Cause<F>[];
  readonly explains?: readonly Consequence<F>[];

  /** Returns whether a finding from a log and one from a file describe one fault of the same server. */
  readonly isSameFault?: (logged: F, inFile: F) => boolean;
  /** Combines findings of this kind. Returns undefined for one that was merged into another. */
  readonly merge?: (finding: F, ofSameKind: readonly F[], facts: Facts) => F | undefined;
  /** Fields that may differ between configuration files with the same mistake, which is reported once. */
  readonly perFileFields?: readonly string[];
  /** Adds detail from other sources. */
  readonly enrich?: (finding: F, facts: Facts, all: readonly Finding[]) => F;
  /** Returns whether another finding must not count as a cause of this one. */
  readonly ignoresAsCause?: (finding: F, other: Finding) => boolean;
  /** Adds detail from the findings that were hidden. */
  readonly absorb?: (finding: F, explained: readonly Finding[], facts: Facts) => F;
  /** Returns whether to drop the finding, instead of making it a note, on "serving-at-end". */
  readonly isNormalOnceOver?: (finding: F, facts: Facts) => boolean;
  /** Returns whether to drop the finding after the late rules have run. */
  readonly isRedundant?: (finding: F, facts: Facts, reported: readonly Finding[]) => boolean;
}
