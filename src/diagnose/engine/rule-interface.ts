/** The interface that every diagnosis rule implements. `pipeline.ts` shows when each property is used. */

import type { Facts } from "../ensemble-state/build-facts-about-ensemble.ts";
import type { Basis, Finding, Severity } from "../model/finding.ts";
import type { FindingOf, Kind } from "../model/read-finding-fields.ts";

/** The kinds of input that can reveal a fault. */
export type Source =
  | "server logs"
  | "client logs"
  | "zoo.cfg"
  | "myid"
  | "data files"
  | "status output"
  | "host output"
  | "containers";

/** A label for a group of rules, so that other rules and the engine can refer to the whole group. */
export type Tag =
  /** The finding shows that a server is not running, or runs with an id that its peers do not know. */
  | "process-down"
  /** The finding shows that other servers cannot connect to a server, or do not receive its votes. */
  | "link-broken"
  /** The fault prevents a leader and its followers from staying connected. */
  | "blocks-leading"
  /** The finding shows that servers are missing or have no leader, but not why. */
  | "symptom-only"
  /**
   * The finding comes from a client's log or from a command run on the host. It shows a server's state but not the
   * reason.
   */
  | "seen-from-outside"
  /** The finding is a zoo.cfg error that prevents the server from starting. */
  | "config-error"
  /**
   * The finding is about one wrong zoo.cfg line. If only one finding has this tag, the server's startup error is added
   * to its evidence.
   */
  | "config-line"
  /** The finding is the error that a server logs when it rejects its configuration at startup. */
  | "startup-complaint"
  /**
   * Logs, files and command output can all show this fault. It is reported once per server, with the evidence from all
   * of them.
   */
  | "server-trait"
  /**
   * The fault often affects all servers, because they use the same Docker image or Helm chart. It is reported only
   * once.
   */
  | "ensemble-wide"
  /**
   * The finding's heading names only the first affected server, and the other servers are listed below it. The tag
   * "ensemble-wide" does this too.
   */
  | "names-first-server";

/** A kind of evidence that a fault is over. The finding then becomes a note in the past tense. */
export type Recovery =
  /** The affected servers were restarted after the fault, and now lead or follow. */
  | "restarted"
  /** Later in the same terminal session, a status command shows that the server works. */
  | "later-status"
  /** The input ends with status output of healthy servers. */
  | "closing-status"
  /** The affected servers lead or follow when the logs end. */
  | "serving-at-end";

/**
 * A finding's position in the report, which lists causes before symptoms. Errors ranked "first" or "urgent" go to the
 * top, because the user could lose data by fixing other problems before them.
 */
export type Rank = "first" | "urgent" | "host" | "server" | "link" | "symptom";

type PerFinding<F, T> = T | ((finding: F) => T);

/** The findings that other rules have already produced. They are passed to rules that run in a later stage. */
export interface EarlierFindings {
  /** All findings so far, including those that the report omits because another finding explains them. */
  readonly all: readonly Finding[];
  /** The findings so far that the report will show. */
  readonly reported: readonly Finding[];
  /** Returns the servers that a finding says are gone or unreachable. */
  readonly absent: (finding: Finding) => readonly number[];
}

/** Extra information for the callbacks that decide whether one finding explains another. */
export interface CauseContext {
  /** All other errors and warnings, each of which may be a cause. Notes are never causes. */
  readonly others: readonly Finding[];
  /** The leader at the end of the logs. */
  readonly leader: number | null;
  /**
   * The servers that are down, are unreachable or send no votes, according to the other errors. `no-quorum` errors are
   * ignored.
   */
  readonly cutOff: ReadonlySet<number>;
  readonly hasTag: (finding: Finding, tag: Tag) => boolean;
  readonly involves: (finding: Finding, sids: readonly number[]) => boolean;
  readonly absent: (finding: Finding) => readonly number[];
  /** Returns whether the finding `other` is itself a symptom of some other finding. */
  readonly isExplained: (other: Finding) => boolean;
}

export interface CauseCondition<Effect, By> {
  /** A sentence that says how one problem leads to the other. Shown in docs/findings.md. */
  readonly because: string;
  /** If set, only an error counts as a cause. A warning does not. */
  readonly errorsOnly?: true;
  /** Returns whether `cause` explains `effect`. If omitted, every finding of the listed kinds counts as a cause. */
  readonly when?: (effect: Effect, cause: By, context: CauseContext) => boolean;
  /**
   * Returns the servers that each need a cause. Example: a finding about S1 and S2 is left out of the report only if
   * other findings explain both servers. If omitted, one cause is enough.
   */
  readonly forAll?: (effect: Effect) => readonly number[];
  /** Returns the servers whose problem `cause` explains. Used together with `forAll`. Default: `cause.sids`. */
  readonly covers?: (effect: Effect, cause: By, context: CauseContext) => readonly number[];
}

/** Says which findings can cause a rule's finding: either one `kind`, or a list of kinds and tags in `anyOf`. */
export type Cause<Effect> =
  | { [K in Kind]: { readonly kind: K } & CauseCondition<Effect, FindingOf<K>> }[Kind]
  | ({ readonly kind?: undefined; readonly anyOf: readonly (Kind | Tag)[] | "all" } & CauseCondition<Effect, Finding>);

/**
 * Lists the kinds of finding that a rule's finding can cause. This is the reverse of `causedBy`, and saves repeating
 * one cause in many rules.
 */
export interface Consequence<By> {
  readonly kinds: readonly Kind[];
  readonly because: string;
  readonly when?: (effect: Finding, cause: By, context: CauseContext) => boolean;
}

export interface Rule<K extends Kind = Kind, F = FindingOf<K>> {
  /** The name of the finding: its `kind` in JSON, its value for `--ignore`, and the name of the rule's file. */
  readonly kind: K;
  /** A description of the finding. Shown in docs/findings.md. */
  readonly summary: string;
  /** The severities that the finding can have while the fault lasts. */
  readonly severities: readonly Severity[];
  /** The kinds of input that can reveal the fault. Shown in docs/findings.md. */
  readonly needs: readonly Source[];
  /**
   * Whether the input shows the fault directly (observed) or only suggests it (inferred). The message of an inferred
   * finding must say "probably" or "check whether".
   */
  readonly basis: PerFinding<F, Basis>;
  /** Whether the rule draws conclusions from missing log lines. Its findings are dropped if a log has gaps. */
  readonly needsWholeLog?: PerFinding<F, boolean>;
  /**
   * Delays a rule that needs the findings of other rules.
   *
   * - "dependent": runs after the ordinary rules.
   * - "late": runs after symptoms have been removed from the report, so its findings cannot hide other findings.
   */
  readonly stage?: "dependent" | "late";
  readonly check: (facts: Facts, earlier: EarlierFindings) => readonly F[];

  /**
   * The position of the finding in the report, which lists underlying problems before their symptoms. Default:
   * "server".
   */
  readonly rank?: PerFinding<F, Rank>;
  /**
   * Keeps the findings about one configuration file together in the report, across all rules with the same value here.
   * Severity and the other sort criteria take precedence.
   */
  readonly fileGroup?: "values" | "ensemble";
  readonly tags?: readonly Tag[];
  readonly recovery?: readonly Recovery[];
  readonly servers?: {
    /** The servers that the finding is about. Default: `sids`. */
    readonly involved?: (finding: F) => readonly number[];
    /** Servers that are gone or unreachable. Default: none, or `sids` for an error tagged "process-down". */
    readonly absent?: (finding: F) => readonly number[];
    /**
     * Returns the servers that are down or unreachable, or whose votes do not arrive. Default: the result of `absent`.
     */
    readonly cutOff?: (finding: F) => readonly number[];
    /**
     * Returns the servers to check for recovery. The fault is over if all of them lead or follow when the logs end.
     * Default: `sids`.
     */
    readonly recovered?: (finding: F, facts: Facts) => readonly number[];
  };
  readonly causedBy?: readonly Cause<F>[];
  readonly explains?: readonly Consequence<F>[];

  /** Returns whether a finding from a log and one from a file describe one fault of the same server. */
  readonly isSameFault?: (logged: F, inFile: F) => boolean;
  /**
   * Merges `finding` with other findings of the same kind. Returns undefined to drop `finding`, because another finding
   * now includes it.
   */
  readonly merge?: (finding: F, ofSameKind: readonly F[], facts: Facts) => F | undefined;
  /**
   * The fields to ignore when findings from different files are compared. Findings that are equal in all other fields
   * are merged.
   */
  readonly perFileFields?: readonly string[];
  /**
   * Adds details to a finding, from the input or from other findings. Runs before symptoms are removed from the report.
   */
  readonly enrich?: (finding: F, facts: Facts, all: readonly Finding[]) => F;
  /** Returns true to prevent `other` from being treated as a cause of `finding`. */
  readonly ignoresAsCause?: (finding: F, other: Finding) => boolean;
  /** Adds details to a finding, using the symptoms that the report omits (`explained`). */
  readonly absorb?: (finding: F, explained: readonly Finding[], facts: Facts) => F;
  /** Returns true to drop the finding once its fault is over. By default, the finding stays in the report as a note. */
  readonly isNormalOnceOver?: (finding: F, facts: Facts) => boolean;
  /**
   * Returns true if other findings already say the same, so this finding is dropped. Called after all rules have run.
   */
  readonly isRedundant?: (finding: F, facts: Facts, reported: readonly Finding[]) => boolean;
}
