import { isBareIpv6 } from "../../../../core/formats/containers/server-line.ts";
import { groupBy } from "../../../../core/lists.ts";
import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { findConfigReleases } from "../../facts/config-releases.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";
import { isFixedInAny } from "../../model/releases.ts";
import { decodeAsLatin1, invisibleCharacters } from "../../parse/java-properties-quirks.ts";

export const badServerLineRule: Rule<"bad-server-line"> = {
  kind: "bad-server-line",
  summary:
    "A server line cannot be parsed. A line that ends with a secure client port needs ZooKeeper 3.10, and is " +
    "reported unless the input shows that release.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  endsBy: ["later-status"],
  fileGroup: "ensemble",
  check: (facts) =>
    checkEachConfig(facts, (config, sids) => [...findBadLines(config, sids), ...findSecurePorts(config, sids, facts)]),
  perFileFields: ["key", "keys", "value"],
};

function findBadLines({ badLines }: ConfigFile, sids: readonly number[]): FindingOf<"bad-server-line">[] {
  return groupBy(badLines, ({ value }) => String(isBareIpv6(value))).map((group) => {
    const [{ key, value: written }] = group;
    const value = invisibleCharacters.test(written) ? decodeAsLatin1(written) : written;
    const lines = group.map(({ evidence }) => evidence);
    const keys = group.map((line) => line.key);
    return findingFromFiles("error", sids, lines, {
      kind: "bad-server-line",
      key,
      value,
      keys,
      bare: isBareIpv6(value),
    });
  });
}

function findSecurePorts(config: ConfigFile, sids: readonly number[], facts: Facts): FindingOf<"bad-server-line">[] {
  const secureServers = [...config.servers.values()].filter(({ secure }) => secure);
  const lines = config.lines.filter((line) => secureServers.some(({ evidence }) => evidence === line.evidence));
  const [first] = lines;
  if (!first || isFixedInAny(findConfigReleases(config, facts), "refuses-secure-port-in-line")) return [];
  const { key, value } = first;
  const keys = lines.map((line) => line.key);
  const evidence = lines.map((line) => line.evidence);
  const detail = { kind: "bad-server-line", key, value, keys, bare: false, needsRelease: "3.10" } as const;
  return [findingFromFiles("error", sids, evidence, detail)];
}
