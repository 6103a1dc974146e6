import type { Rule } from "../../engine/rule.ts";
import { findConfigOwner, isDynamic } from "../../evidence/zoo-cfg.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";

export const emptyDynamicRule: Rule<"empty-dynamic"> = {
  kind: "empty-dynamic",
  summary: "The dynamic configuration file has no server lines.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  endsBy: ["service"],
  check({ configs, myids, lives }) {
    const empty = configs.filter((config) => isDynamic(config) && config.servers.size === 0);
    const ends = lives.flatMap((one) => [...one.ends.values()]);
    const refused = ends.filter(({ reason }) => /number of participants|w\/o participants/.test(reason ?? ""));
    return empty.map((config) => {
      const owner = findConfigOwner(config, myids, configs);
      const seen = [singleOccurrence(config.firstSetting), ...refused.map((end) => end.seen)];
      return findingFromLogs("error", owner === undefined ? [] : [owner], seen, {
        kind: "empty-dynamic",
        file: config.file,
      });
    });
  },
};
