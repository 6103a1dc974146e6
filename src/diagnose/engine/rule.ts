/** The interface that every diagnosis rule implements. `pipeline.ts` shows when each property is used. */

import type { Facts } from "../facts/facts.ts";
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

/**
 * A category of `diagnose` findings, such as all those about an error in zoo.cfg. Code can check for the tag instead of
 * listing every kind of finding in the category.
 */
export type Tag =
  /** The finding says that a server is not running, or runs outside its ensemble: standalone or with a wrong id. */
  | "process-down"
  /** The finding says that a server's peers cannot connect to it, or do not receive its votes. */
  | "link-broken"
  /** Tags a finding about a fault that prevents a leader and its followers from staying connected. */
  | "blocks-leading"
  /** Tags a finding that reports a symptom but not its cause, such as a missing server or repeated elections. */
  | "symptom-only"
  /**
   * The finding describes how a server looks from outside, such as a missing process, a closed port or a rejected
   * client.
   */
  | "seen-from-outside"
  /** Tags a finding about a configuration error that can prevent the server from starting. */
  | "config-error"
  /** Tags a finding about wrong or missing lines in a server's configuration. */
  | "config-line"
  /**
   * The finding can quote an error that a server logs at startup, such as an invalid zoo.cfg or a missing myid file.
   */
  | "startup-complaint"
  /**
   * The same fact about a server can be detected in several inputs, such as its log and its zoo.cfg. The duplicate
   * findings are merged into one.
   */
  | "server-trait"
  /**
   * If several servers have this same problem, the report shows one finding for all of them. They often share the
   * cause, such as a Docker image or a Helm chart.
   */
  | "ensemble-wide"
  /**
   * The finding's heading in the report names only one server. Any other affected servers are listed under the heading.
   */
  | "names-first-server";

/** The kinds of evidence that show `diagnose` that a fault has been resolved. */
export type Recovery =
  /** A problem is over if the affected servers were restarted after it, and are now leader or follower. */
  | "restarted"
  /**
   * The fault counts as resolved if a later status command in the same terminal session shows that the server works.
   */
  | "later-status"
  /**
   * A problem in the logs is over if the user pasted status output below the logs, and that output shows healthy
   * servers.
   */
  | "closing-status"
  /** The fault counts as resolved if the affected servers lead or follow at the end of the logs. */
  | "serving-at-end";

/**
 * Decides where a finding appears in the `diagnose` report.
 *
 * "first" and "urgent" put an error at the top. They are for problems such as two leaders or lost data, where working
 * on something else first could destroy more data.
 */
export type Rank = "first" | "urgent" | "host" | "server" | "link" | "symptom";

type PerFinding<F, T> = T | ((finding: F) => T);

/** The findings that other rules have already produced. They are passed to rules that run in a later stage. */
export interface EarlierFindings {
  /** The findings from earlier stages, including those that the report omits because another finding explains them. */
  readonly all: readonly Finding[];
  /**
   * For a rule with `stage: "late"`, the findings chosen for the report so far. For other rules, the same list as
   * `all`.
   */
  readonly reported: readonly Finding[];
  /** Returns the servers that a finding says are gone or unreachable. */
  readonly absent: (finding: Finding) => readonly number[];
}

/**
 * One problem can be a mere symptom of another, and is then left out of the `diagnose` report. The functions that
 * decide this (`when` and `covers` in a rule) receive this context.
 */
export interface CauseContext {
  /** The other findings that may have caused the one being checked. They are errors and warnings, never notes. */
  readonly others: readonly Finding[];
  /** The leader at the end of the logs. */
  readonly leader: number | null;
  /**
   * The servers that other findings report as down, unreachable or sending no votes. Only findings with the severity
   * "error" count, and `no-quorum` findings are ignored.
   */
  readonly cutOff: ReadonlySet<number>;
  readonly hasTag: (finding: Finding, tag: Tag) => boolean;
  readonly involves: (finding: Finding, sids: readonly number[]) => boolean;
  readonly absent: (finding: Finding) => readonly number[];
  /** Returns true if the given finding is not a root cause, because another finding explains it. */
  readonly isExplained: (other: Finding) => boolean;
}

export interface CauseCondition<Effect, By> {
  /** A sentence for docs/findings.md that says why one finding causes the other. */
  readonly because: string;
  /** If set, a finding counts as the cause of another only if its severity is "error". */
  readonly errorsOnly?: true;
  /**
   * Decides whether `cause` really explains `effect`, for example by checking that both are about the same server. If
   * omitted, every finding of the declared kind counts as a cause.
   */
  readonly when?: (effect: Effect, cause: By, context: CauseContext) => boolean;
  /**
   * Returns the servers that each need an explanation before the report can hide `effect` as a mere symptom.
   *
   * For example, `effect` says that servers 2 and 3 are unreachable. If other findings explain only server 2, `effect`
   * stays in the report.
   */
  readonly forAll?: (effect: Effect) => readonly number[];
  /**
   * Returns the servers for which `cause` explains the symptom `effect`. Default: `cause.sids`.
   *
   * For example, `effect` says that servers 2 and 3 are unreachable. If `cause` explains this only for server 2, the
   * result is [2]. Ignored unless the `forAll` callback is also set.
   */
  readonly covers?: (effect: Effect, cause: By, context: CauseContext) => readonly number[];
}

/** Declares which other `diagnose` findings can be the cause of a rule's finding. */
export type Cause<Effect> =
  | { [K in Kind]: { readonly kind: K } & CauseCondition<Effect, FindingOf<K>> }[Kind]
  | ({ readonly kind?: undefined; readonly anyOf: readonly (Kind | Tag)[] | "all" } & CauseCondition<Effect, Finding>);

/**
 * Lets a `diagnose` rule declare the symptoms that its problem causes. Findings of these `kinds` are then left out of
 * the report.
 */
export interface Consequence<By> {
  readonly kinds: readonly Kind[];
  readonly because: string;
  readonly when?: (effect: Finding, cause: By, context: CauseContext) => boolean;
}

export interface Rule<K extends Kind = Kind, F = FindingOf<K>> {
  /** The name of the rule's findings, as used in the JSON output and in `--ignore`. */
  readonly kind: K;
  /** A description of what this `diagnose` rule detects, for docs/findings.md. */
  readonly summary: string;
  /** The severities (error, warning or note) with which this rule can report an unresolved fault. */
  readonly severities: readonly Severity[];
  /** The kinds of input that can reveal the fault. Shown in docs/findings.md. */
  readonly needs: readonly Source[];
  /**
   * Whether the input shows the fault directly (observed) or only suggests it (inferred). If a message states a guess,
   * it should use a word such as "probably".
   */
  readonly basis: PerFinding<F, Basis>;
  /** Whether the rule draws conclusions from missing log lines. Its findings are dropped if a log has gaps. */
  readonly needsWholeLog?: PerFinding<F, boolean>;
  /**
   * Makes this rule run later, because it needs the findings of other rules.
   *
   * - "dependent": runs right after the ordinary rules.
   * - "late": runs after the engine has chosen which findings to report as root causes. The rule's findings do not
   *   affect that choice.
   */
  readonly stage?: "dependent" | "late";
  readonly check: (facts: Facts, earlier: EarlierFindings) => readonly F[];

  /**
   * The category that decides where the finding appears in the report, such as "host", "server" or "symptom".
   * Underlying problems are listed before their symptoms. Default: "server".
   */
  readonly rank?: PerFinding<F, Rank>;
  /**
   * Keeps findings about the same configuration file together in the diagnose report. Rules with the same value here
   * have their findings sorted by file, then by rule. This order only breaks ties, after criteria such as severity and
   * time.
   */
  readonly fileGroup?: "values" | "ensemble";
  readonly tags?: readonly Tag[];
  readonly recovery?: readonly Recovery[];
  readonly servers?: {
    /** The servers that the finding is about. Default: `sids`. */
    readonly involved?: (finding: F) => readonly number[];
    /** Returns the servers that a `diagnose` finding reports as down or unreachable. */
    readonly absent?: (finding: F) => readonly number[];
    /**
     * Returns the servers that a finding reports as unable to take part in an election. Define this function if the
     * rule detects running servers whose votes do not arrive. By default, only down or unreachable servers count.
     */
    readonly cutOff?: (finding: F) => readonly number[];
    /**
     * Returns the servers to check when deciding whether the problem is over. Each of them must be a leader or a
     * follower when the logs end. Default: `finding.sids`.
     *
     * Used only by rules that set `recovery: ["serving-at-end"]`.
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
   * Adds details to a finding, from the input or from other findings. `all` still includes the findings that will later
   * be hidden because another finding explains them.
   */
  readonly enrich?: (finding: F, facts: Facts, all: readonly Finding[]) => F;
  /** Returns true if `finding` must never be treated as a symptom of the finding `other`. */
  readonly ignoresAsCause?: (finding: F, other: Finding) => boolean;
  /**
   * Returns `finding` with extra details taken from its symptoms.
   *
   * @param explained all findings that the diagnose report hides because another finding is their cause
   */
  readonly absorb?: (finding: F, explained: readonly Finding[], facts: Facts) => F;
  /**
   * Returns true to remove a resolved problem from the report, instead of keeping it as a note. Used only if the rule's
   * `recovery` list has "serving-at-end".
   */
  readonly isNormalOnceOver?: (finding: F, facts: Facts) => boolean;
  /**
   * Returns true if other findings already say the same, so this finding is dropped. Called after all rules have run.
   */
  readonly isRedundant?: (finding: F, facts: Facts, reported: readonly Finding[]) => boolean;
}
