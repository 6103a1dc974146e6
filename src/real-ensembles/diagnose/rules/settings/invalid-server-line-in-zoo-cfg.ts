import { isBareIpv6 } from "../../../../core/formats/containers/server-line.ts";
import { groupBy } from "../../../../core/trace/lists.ts";
import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";
import { decodeAsLatin1, invisibleCharacters } from "../../parse/java-properties-quirks.ts";

export const badServerLineRule: Rule<"bad-server-line"> = {
  kind: "bad-server-line",
  summary: "A server line cannot be parsed.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  endsBy: ["later-status"],
  fileGroup: "ensemble",
  check: (facts) => checkEachConfig(facts, findBadLines),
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
