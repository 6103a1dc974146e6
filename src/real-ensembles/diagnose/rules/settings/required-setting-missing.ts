import { checkEachConfig, isEnsembleConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const settingMissingRule: Rule<"setting-missing"> = {
  kind: "setting-missing",
  summary: "`initLimit` or `syncLimit` is not set.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  endsBy: ["later-status"],
  fileGroup: "ensemble",
  check: (facts) => checkEachConfig(facts, (config, sids) => findMissingLimits(config, sids, facts)),
  perFileFields: ["key", "keys"],
};

/** A member of an ensemble requires both limits (QuorumPeerConfig.checkValidity). */
function findMissingLimits(
  config: ConfigFile,
  sids: readonly number[],
  { tallies }: Facts,
): FindingOf<"setting-missing">[] {
  const { file, settings, lines, isPartial } = config;
  // A file without `dataDir` may be a zoo.cfg.dynamic, which never has the limits.
  const dataDir = settings.get("dataDir");
  if (!dataDir || isPartial || !isEnsembleConfig(config)) return [];
  // A slightly wrong key, such as `initlimit`, counts as present. The rule for misspelled keys reports it.
  const hasKey = (key: string) => lines.some((line) => line.key.toLowerCase().endsWith(key.toLowerCase()));
  // A pasted zoo.cfg may be incomplete, so only a log can confirm that a limit is missing.
  const isConfirmed = tallies.of("caused-by").some(({ args }) => /Limit is not set/.test(args["cause"] ?? ""));
  if (!isConfirmed && !hasKey("tickTime") && !/\.(?:cfg|conf|properties)$/.test(file)) return [];
  const keys = ["initLimit", "syncLimit"].filter((key) => !hasKey(key));
  const [key] = keys;
  return key === undefined
    ? []
    : [findingFromFiles("error", sids, [dataDir.evidence], { kind: "setting-missing", key, keys })];
}
