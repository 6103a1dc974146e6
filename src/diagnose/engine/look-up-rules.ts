/** Looks up the rule that produced a finding, and reads the rule's properties with defaults applied. */

import type { Basis, Finding } from "../model/finding.ts";
import type { Kind } from "../model/read-finding-fields.ts";
import type { Rank, Recovery, Rule, Tag } from "./rule.ts";

/** A `diagnose` rule whose type accepts any kind of finding. */
export type AnyRule = Rule<Kind, Finding>;

export class RuleSet {
  /** All rules, in the order of `rules/index.ts`. Findings that otherwise sort equally are reported in this order. */
  readonly all: readonly AnyRule[];
  readonly #byKind: Readonly<Record<Kind, AnyRule>>;

  constructor(rules: { readonly [K in Kind]: Rule<K> }) {
    this.#byKind = rules as unknown as Record<Kind, AnyRule>;
    this.all = Object.values(this.#byKind);
  }

  of({ kind }: Pick<Finding, "kind">): AnyRule {
    return this.#byKind[kind];
  }

  readonly hasTag = (finding: Pick<Finding, "kind">, tag: Tag): boolean =>
    this.of(finding).tags?.includes(tag) ?? false;

  recoversBy(finding: Finding, recovery: Recovery): boolean {
    return this.of(finding).recovery?.includes(recovery) ?? false;
  }

  basis(finding: Finding): Basis {
    const { basis } = this.of(finding);
    return typeof basis === "function" ? basis(finding) : basis;
  }

  needsWholeLog(finding: Finding): boolean {
    const { needsWholeLog = false } = this.of(finding);
    return typeof needsWholeLog === "function" ? needsWholeLog(finding) : needsWholeLog;
  }

  rank(finding: Finding): Rank {
    const { rank = "server" } = this.of(finding);
    return typeof rank === "function" ? rank(finding) : rank;
  }

  /** Returns the servers that a finding is about, including the peers that it names. */
  involved(finding: Finding): readonly number[] {
    return this.of(finding).servers?.involved?.(finding) ?? finding.sids;
  }

  /** Returns the servers that a finding says are gone or unreachable. */
  readonly absent = (finding: Finding): readonly number[] => {
    // The only note that reports a server as gone is `server-down`. Ignore all other notes.
    if (finding.severity === "note" && finding.kind !== "server-down") return [];
    // A finding about a stopped process can be downgraded to a warning, for example when the server runs again. So
    // treat the server as down only if the finding is an error.
    if (this.hasTag(finding, "process-down")) return finding.severity === "error" ? finding.sids : [];
    return this.of(finding).servers?.absent?.(finding) ?? [];
  };

  /**
   * Returns the servers that a finding reports as cut off: they are down, they are unreachable, or their votes do not
   * arrive.
   */
  cutOff(finding: Finding): readonly number[] {
    return this.of(finding).servers?.cutOff?.(finding) ?? this.absent(finding);
  }
}
