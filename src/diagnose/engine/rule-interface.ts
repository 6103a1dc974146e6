/** The interface that every diagnosis rule implements. `pipeline.ts` shows when each property is used. */

import type { Facts } from "../ensemble-state/build-facts-about-ensemble.ts";
import type { Basis, Finding, Severity } from "../model/finding.ts";
import type { FindingOf, Kind } from "../model/read-finding-fields.ts";

/** The kinds of input in which `diagnose` can detect a fault. */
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
  /** Tags a finding which shows that a server is not running, or runs with an id that its peers do not know. */
  | "process-down"
  /** Tags a finding which shows that peers cannot connect to a server, or do not receive its votes. */
  | "link-broken"
  /** Tags a finding about a fault that prevents a leader and its followers from staying connected. */
  | "blocks-leading"
  /** Tags a finding that reports missing servers or a missing leader, without giving the cause. */
  | "symptom-only"
  /**
   * Tags a finding that comes from a client's log or a shell command, and so shows a server's state but not its cause.
   */
  | "seen-from-outside"
  /** Tags a finding about a zoo.cfg error that prevents the server from starting. */
  | "config-error"
  /** Tags a `diagnose` finding about one wrong line in zoo.cfg. */
  | "config-line"
  /** Tags a finding about the error that a server logs when it rejects its configuration at startup. */
  | "startup-complaint"
  /**
   * Tags a finding that logs, files and command output can each produce. Such findings are merged into one per server.
   */
  | "server-trait"
  /**
   * Tags a finding that is reported once for all servers. Such a fault often comes from a shared Docker image or Helm
   * chart.
   */
  | "ensemble-wide"
  /** Tags a finding whose heading names only the first affected server. The others are listed below it. */
  | "names-first-server";

/** The kinds of evidence that show `diagnose` that a fault has been resolved. */
export type Recovery =
  /** The fault counts as resolved if the affected servers were restarted afterwards, and now lead or follow. */
  | "restarted"
  /**
   * The fault counts as resolved if a later status command in the same terminal session shows that the server works.
   */
  | "later-status"
  /** The fault counts as resolved if the input ends with status output that shows healthy servers. */
  | "closing-status"
  /** The fault counts as resolved if the affected servers lead or follow at the end of the logs. */
  | "serving-at-end";

/**
 * A finding's position in the `diagnose` report. "first" and "urgent" errors come first, because fixing others before
 * them could lose data.
 */
export type Rank = "first" | "urgent" | "host" | "server" | "link" | "symptom";

type PerFinding<F, T> = T | ((finding: F) => T);

/** The findings that other rules have already produced. They are passed to rules that run in a later stage. */
export interface EarlierFindings {
  /** All findings so far, including those that the report omits because another finding explains them. */
  readonly all: readonly Finding[];
  /** The findings of earlier rules that will appear in the `diagnose` report. */
  readonly reported: readonly Finding[];
  /** Returns the servers that a finding says are gone or unreachable. */
  readonly absent: (finding: Finding) => readonly number[];
}

/** Extra information for the callbacks that decide whether one finding explains another. */
export interface CauseContext {
  /** The findings that may have caused the one being checked: all other errors and warnings, but no notes. */
  readonly others: readonly Finding[];
  /** The leader at the end of the logs. */
  readonly leader: number | null;
  /**
   * The servers that other error findings report as down, unreachable or sending no votes. `no-quorum` findings do not
   * count.
   */
  readonly cutOff: ReadonlySet<number>;
  readonly hasTag: (finding: Finding, tag: Tag) => boolean;
  readonly involves: (finding: Finding, sids: readonly number[]) => boolean;
  readonly absent: (finding: Finding) => readonly number[];
  /** Returns whether the finding `other` is itself a symptom of some other finding. */
  readonly isExplained: (other: Finding) => boolean;
}

export interface CauseCondition<Effect, By> {
  /** A sentence for docs/findings.md that says why one finding causes the other. */
  readonly because: string;
  /** If set, a finding counts as the cause of another only if its severity is "error". */
  readonly errorsOnly?: true;
  /**
   * Returns whether the finding `effect` is a symptom of the finding `cause`. If omitted, no extra condition applies.
   */
  readonly when?: (effect: Effect, cause: By, context: CauseContext) => boolean;
  /**
   * Returns the servers whose problems must all have a known cause before the finding `effect` is hidden as a symptom.
   */
  readonly forAll?: (effect: Effect) => readonly number[];
  /** Returns the servers whose problem is explained by the finding `cause`. Default: `cause.sids`. */
  readonly covers?: (effect: Effect, cause: By, context: CauseContext) => readonly number[];
}

/** Declares which other `diagnose` findings can be the cause of a rule's finding. */
export type Cause<Effect> =
  | { [K in Kind]: { readonly kind: K } & CauseCondition<Effect, FindingOf<K>> }[Kind]
  | ({ readonly kind?: undefined; readonly anyOf: readonly (Kind | Tag)[] | "all" } & CauseCondition<Effect, Finding>);

/** Declares which kinds of `diagnose` finding are symptoms of a rule's finding. */
export interface Consequence<By> {
  readonly kinds: readonly Kind[];
  readonly because: string;
  readonly when?: (effect: Finding, cause: By, context: CauseContext) => boolean;
}

export interface Rule<K extends Kind = Kind, F = FindingOf<K>> {
  /** The name of the `diagnose` finding, as used in JSON, in `--ignore` and for the rule's file. */
  readonly kind: K;
  /** A description of what this `diagnose` rule detects, for docs/findings.md. */
  readonly summary: string;
  /** The severities (error, warning or note) with which this rule can report an unresolved fault. */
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
  /** A sort group in the `diagnose` report, within which findings are ordered by configuration file. */
  readonly fileGroup?: "values" | "ensemble";
  readonly tags?: readonly Tag[];
  readonly recovery?: readonly Recovery[];
  readonly servers?: {
    /** The servers that the finding is about. Default: `sids`. */
    readonly involved?: (finding: F) => readonly number[];
    /** Returns the servers that a `diagnose` finding reports as down or unreachable. */
    readonly absent?: (finding: F) => readonly number[];
    /**
     * Returns the servers that the finding reports as cut off: down, unreachable, or with votes that do not arrive.
     * Defaults to the `absent` servers.
     */
    readonly cutOff?: (finding: F) => readonly number[];
    /**
     * Returns the servers that must all lead or follow at the end of the logs for the fault to count as resolved.
     * Defaults to the finding's `sids`.
     */
    readonly recovered?: (finding: F, facts: Facts) => readonly number[];
  };
  readonly causedBy?: readonly Cause<F>[];
  readonly explains?: readonly Consequence<F>[];

  /**
   * Returns whether two findings describe the same fault of one server. `logged` was found in a log, and `inFile` in
   * another file.
   */
  readonly isSameFault?: (logged: F, inFile: F) => boolean;
  /**
   * Merges `finding` with other findings of the same kind. Returns undefined to drop `finding`, because another finding
   * now includes it.
   */
  readonly merge?: (finding: F, ofSameKind: readonly F[], facts: Facts) => F | undefined;
  /**
   * The fields of a finding that may differ from file to file. Findings that differ only in these fields are merged.
   */
  readonly perFileFields?: readonly string[];
  /**
   * Adds details to a finding, from the input or from other findings. Runs before symptoms are removed from the report.
   */
  readonly enrich?: (finding: F, facts: Facts, all: readonly Finding[]) => F;
  /** Returns true if `finding` must never be treated as a symptom of the finding `other`. */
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
