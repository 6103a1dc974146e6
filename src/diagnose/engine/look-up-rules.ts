import type { Basis, Finding } from "../model/finding.ts";
import type { Kind } from "../model/read-finding-fields.ts";
import type { Rank, Recovery, Rule, Tag } from "./rule.ts";

export type AnyRule = Rule<Kind, Finding>;

export class RuleSet {
  /** In the order of `rules/index.ts`, which breaks ties in the report. */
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

  involved(finding: Finding): readonly number[] {
    return this.of(finding).servers?.involved?.(finding) ?? finding.sids;
  }

  readonly absent = (finding: Finding): readonly number[] => {
    // `server-down` is the only note that reports a server as gone.
    if (finding.severity === "note" && finding.kind !== "server-down") return [];
    // A warning can be about a server that runs again.
    if (this.hasTag(finding, "process-down")) return finding.severity === "error" ? finding.sids : [];
    return this.of(finding).servers?.absent?.(finding) ?? [];
  };

  cutOff(finding: Finding): readonly number[] {
    return this.of(finding).servers?.cutOff?.(finding) ?? this.absent(finding);
  }
}
