import { ownersOf } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const tlsDiffersRule: Rule<"tls-differs"> = {
  kind: "tls-differs",
  summary:
    "Some servers use TLS between servers (`sslQuorum=true`), and others do not. Such a mix works only if every " +
    "server has `portUnification=true`. If they all have that setting, there is no finding.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["link-broken", "difference"],
  check(facts) {
    const completeConfigs = facts.configs.filter(({ settings }) => settings.has("dataDir"));
    const isOn = ({ settings }: ConfigFile, key: string) => settings.get(key)?.value.toLowerCase() === "true";
    const secure = completeConfigs.filter((config) => isOn(config, "sslQuorum"));
    const plain = completeConfigs.filter((config) => !isOn(config, "sslQuorum"));
    // `sslQuorum` alone decides how a server connects, so both sides must accept the other's kind of connection.
    const acceptBoth = completeConfigs.every((config) => isOn(config, "portUnification"));
    if (secure.length === 0 || plain.length === 0 || acceptBoth) return [];
    const filesOf = (configs: readonly ConfigFile[]) => configs.map(({ file }) => file);
    const sids = ownersOf(filesOf(secure), facts);
    const without = ownersOf(filesOf(plain), facts);
    const evidence = secure.flatMap(({ settings }) => settings.get("sslQuorum")?.evidence ?? []);
    return [findingFromFiles("error", sids, evidence, { kind: "tls-differs", with: sids, without })];
  },
};
