import { sortUnique } from "../../../../core/lists.ts";
import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { includesAll } from "../../model/finding.ts";

export const ticksDifferRule: Rule<"ticks-differ"> = {
  kind: "ticks-differ",
  summary: "The servers have different values of `tickTime`.",
  severities: ["error", "note"],
  tags: ["difference"],
  needs: ["zoo.cfg"],
  basis: "observed",
  // A follower waits syncLimit × tickTime for a ping, and a leader pings twice per tick (Leader.lead).
  check(facts) {
    const all = checkEachConfig(facts, ({ settings, servers }, sids) => {
      const tick = settings.get("tickTime");
      const tickMs = Number(tick?.value);
      const timeoutMs = tickMs * Number(settings.get("syncLimit")?.value);
      const isMember = servers.size > 1 || settings.has("dynamicConfigFile");
      return tick && isMember && timeoutMs > 0 ? [{ sids, tickMs, timeoutMs, evidence: tick.evidence }] : [];
    }).sort((a, b) => a.tickMs - b.tickMs);
    const shortest = all[0];
    const longest = all.at(-1);
    if (!shortest || !longest || shortest.tickMs === longest.tickMs) return [];
    const { tickMs, timeoutMs } = shortest;
    const sids = sortUnique(all.flatMap((one) => (one.tickMs === tickMs ? one.sids : [])));
    const severity = timeoutMs <= longest.tickMs / 2 ? "error" : "note";
    const detail = { kind: "ticks-differ", tickMs, otherTickMs: longest.tickMs, timeoutMs } as const;
    return [findingFromFiles(severity, sids, [shortest.evidence, longest.evidence], detail)];
  },
  causedBy: [{ kind: "short-ticks", because: "The shorter tick is wrong in itself." }],
  explains: [
    {
      kinds: ["leader-silent", "follower-returns", "cannot-follow", "repeated-elections"],
      because: "The follower times out before the leader's next ping.",
      when: (effect, cause) => cause.sids.length === 0 || includesAll(cause.sids, effect.sids),
    },
  ],
};
