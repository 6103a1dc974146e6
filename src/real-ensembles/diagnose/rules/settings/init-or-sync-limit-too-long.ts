import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const longLimitRule: Rule<"long-limit"> = {
  kind: "long-limit",
  summary:
    "`initLimit` or `syncLimit` amounts to 30 minutes or more. The value was probably meant as milliseconds, but " +
    "the unit is ticks.",
  severities: ["warning"],
  needs: ["zoo.cfg"],
  basis: "observed",
  fileGroup: "values",
  check: (facts) => checkEachConfig(facts, checkLimits),
};

const maxLimitMs = 1_800_000;

const defaultTickMs = 3000;

function checkLimits({ settings, isPartial }: ConfigFile, sids: readonly number[]): FindingOf<"long-limit">[] {
  if (isPartial && !settings.has("tickTime")) return [];
  const tickMs = Number(settings.get("tickTime")?.value ?? defaultTickMs);
  const long = ["initLimit", "syncLimit"].flatMap((key) => {
    const limit = settings.get(key);
    const ms = Number(limit?.value) * tickMs;
    return limit && ms >= maxLimitMs ? [{ key, ticks: Number(limit.value), ms, evidence: limit.evidence }] : [];
  });
  const [first] = long;
  if (!first) return [];
  const { key, ticks, ms } = first;
  const lines = long.map(({ evidence }) => evidence);
  const keys = long.map((one) => one.key);
  return [findingFromFiles("warning", sids, lines, { kind: "long-limit", key, keys, ticks, ms })];
}
