import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const shortTicksRule: Rule<"short-ticks"> = {
  kind: "short-ticks",
  summary:
    "`tickTime` is so short that a leader and its followers wait less than half a second for each other. The value " +
    "was probably meant as seconds, but the unit is milliseconds.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  fileGroup: "values",
  check: (facts) => checkEachConfig(facts, checkTickTime),
  explains: [
    {
      kinds: ["leader-silent", "follower-silent", "quorum-lost", "never-synchronised", "repeated-elections"],
      because: "The leader and its followers disconnect after a very short silence.",
    },
  ],
};

const minSyncMs = 500;

function checkTickTime({ settings, servers }: ConfigFile, sids: readonly number[]): FindingOf<"short-ticks">[] {
  const tick = settings.get("tickTime");
  const tickMs = Number(tick?.value);
  const ticks = Number(settings.get("syncLimit")?.value);
  // This is how long a leader and a follower wait for each other. 0 is left to the `refused-setting` rule.
  if (!tick || servers.size < 2 || !(tickMs * ticks > 0 && tickMs * ticks < minSyncMs)) return [];
  return [findingFromFiles("error", sids, [tick.evidence], { kind: "short-ticks", tickMs, ms: tickMs * ticks })];
}
