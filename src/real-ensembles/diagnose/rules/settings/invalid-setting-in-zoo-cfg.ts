import { isWildcard } from "../../../../core/formats/hosts.ts";
import { checkEachConfig, isEnsembleConfig, isReleaseBefore } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { type ConfigFile, isDynamic } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";
import type { RefusedProblem } from "../../model/finding-types/settings.ts";

export const refusedSettingRule: Rule<"refused-setting"> = {
  kind: "refused-setting",
  summary: "ZooKeeper rejects a value or a combination of settings in zoo.cfg.",
  severities: ["error", "warning"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  endsBy: ["later-status"],
  fileGroup: "values",
  check: (facts) => checkEachConfig(facts, (config, sids) => findRefusedSettings(config, sids, facts)),
  causedBy: [
    {
      anyOf: ["misread-key", "bad-server-line", "id-twice"],
      because: "A server is not counted because its line is wrong.",
      when: (effect) => ["one-voter", "no-voter", "group-member"].includes(effect.problem),
    },
    {
      kind: "misread-key",
      because: "The key that seems to be missing is misspelled.",
      when: (effect, cause) => cause.keys.includes(effect.problem === "needs" ? effect.other : effect.key),
    },
  ],
  explains: [
    {
      kinds: ["tiny-ensemble", "no-client-port", "observer-untold"],
      because: "The server does not start at all.",
      when: (_effect, cause) => cause.severity === "error",
    },
  ],
};

/** The file may be valid despite these, for example with another ZooKeeper version. */
const uncertainProblems: readonly RefusedProblem[] = ["election-algorithm", "several-addresses", "no-data-dir"];

/** Older ZooKeeper versions may accept these. */
const rejectedSince: Partial<Record<RefusedProblem, string>> = {
  "election-algorithm": "3.6",
  "session-timeouts": "3.5",
  "no-voter": "3.5",
  "group-member": "3.5",
};

interface Refusal {
  readonly problem: RefusedProblem;
  readonly key: string;
  readonly value?: string;
  readonly other?: string;
  readonly evidence: readonly (Evidence | undefined)[];
}

/** Follows QuorumPeerConfig.parse of ZooKeeper 3.8. Syntax errors have their own rules. */
function findRefusedSettings(
  config: ConfigFile,
  sids: readonly number[],
  facts: Facts,
): FindingOf<"refused-setting">[] {
  const refusals = [
    ...checkValues(config),
    ...checkPrerequisites(config),
    ...checkSessionTimeouts(config),
    ...checkClientAddress(config, sids[0]),
    ...checkMembers(config),
    ...checkGroups(config),
    ...checkDataDir(config),
  ];
  return refusals.flatMap(({ problem, key, value = "", other = "", evidence }) => {
    const since = rejectedSince[problem];
    if (since && isReleaseBefore(since, config, facts)) return [];
    const isUncertain = uncertainProblems.includes(problem);
    if (isUncertain && (facts.logs.length > 0 || determineLeadership(facts).isSeen)) return [];
    const lines = evidence.flatMap((line) => line ?? []);
    const detail = { kind: "refused-setting", problem, key, value, other } as const;
    return [findingFromFiles(isUncertain ? "warning" : "error", sids, lines, detail)];
  });
}

function numberOf({ settings }: ConfigFile, key: string): number {
  const value = settings.get(key)?.value ?? "";
  return /^[+-]?\d+$/.test(value) ? Number(value) : Number.NaN;
}

function checkValues(config: ConfigFile): Refusal[] {
  const refuse = (problem: RefusedProblem, keys: readonly string[], isWrong: (key: string, value: string) => boolean) =>
    keys.flatMap((key) => {
      const setting = config.settings.get(key);
      return setting && isWrong(key, setting.value)
        ? [{ problem, key, value: setting.value, evidence: [setting.evidence] }]
        : [];
    });
  const limits = isEnsembleConfig(config) ? ["initLimit", "syncLimit"] : [];
  return [
    ...refuse("zero", ["tickTime", ...limits], (key) => numberOf(config, key) === 0),
    ...refuse(
      "port-range",
      ["clientPort", "secureClientPort"],
      (key) => numberOf(config, key) < 0 || numberOf(config, key) > 65535,
    ),
    ...refuse("peer-type", ["peerType"], (_, value) => !/^(?:observer|participant)$/i.test(value)),
    ...refuse("election-algorithm", ["electionAlg"], (key) => Math.abs(numberOf(config, key) - 3) > 0),
  ];
}

function checkPrerequisites(config: ConfigFile): Refusal[] {
  const { settings, isPartial, shown } = config;
  // Undefined if zoo.cfg has the setting. False if the file may be only an excerpt.
  const lacks = (key: string) => (settings.has(key) ? undefined : !isPartial && !shown);
  const needs = (key: string, other: string): Refusal[] => [
    { problem: "needs", key, other, evidence: [settings.get(key)?.evidence, settings.get(other)?.evidence] },
  ];
  const lowerCased = (key: string) => settings.get(key)?.value.toLowerCase();
  const sasl = ["quorum.auth.serverRequireSasl", "quorum.auth.learnerRequireSasl", "quorum.auth.enableSasl"];
  return [
    ...sasl.slice(1).flatMap((other, index) => {
      const key = sasl[index] ?? "";
      return lowerCased(key) === "true" && (lacks(other) ?? lowerCased(other) === "false") ? needs(key, other) : [];
    }),
    ...["clientPort", "secureClientPort"].flatMap((port) =>
      settings.has(`${port}Address`) && (lacks(port) ?? numberOf(config, port) === 0)
        ? needs(`${port}Address`, port)
        : [],
    ),
  ];
}

const defaultTickMs = 3000;

function checkSessionTimeouts(config: ConfigFile): Refusal[] {
  const { settings, isPartial, shown } = config;
  const tickMs = settings.has("tickTime") || isPartial || shown ? numberOf(config, "tickTime") : defaultTickMs;
  const timeoutOf = (key: string, ticks: number) =>
    settings.has(key) && numberOf(config, key) !== -1 ? numberOf(config, key) : ticks * tickMs;
  const min = timeoutOf("minSessionTimeout", 2);
  const max = timeoutOf("maxSessionTimeout", 20);
  if (!(min > max) || tickMs === 0) return [];
  const evidence = ["minSessionTimeout", "maxSessionTimeout", "tickTime"].map((key) => settings.get(key)?.evidence);
  return [{ problem: "session-timeouts", key: "minSessionTimeout", value: String(min), other: String(max), evidence }];
}

/** `clientPort` and `clientPortAddress` must agree with the end of the server's own line (`;2181`). */
function checkClientAddress(config: ConfigFile, owner: number | undefined): Refusal[] {
  const { settings, servers } = config;
  const port = numberOf(config, "clientPort");
  const host = settings.get("clientPortAddress")?.value ?? "0.0.0.0";
  const isIpv4 = (name: string) => /^[\d.]+$/.test(name);
  // Host names are not compared, because two names can mean the same machine.
  const isOtherHost = (other = "0.0.0.0") =>
    !isWildcard(host) &&
    !host.includes(":") &&
    (other === "0.0.0.0" || (isIpv4(host) && isIpv4(other) && other !== host));
  const lines = [...servers.values()].filter(({ id }) => owner === undefined || id === owner);
  const [line] = lines;
  const disagree = lines.every(
    ({ clientPort, clientHost }) => clientPort !== null && (clientPort !== port || isOtherHost(clientHost)),
  );
  if (!line || !(port > 0) || !disagree) return [];
  const key = line.clientPort === port ? "clientPortAddress" : "clientPort";
  const { value, evidence } = settings.get(key) ?? {};
  const other = key === "clientPort" ? String(line.clientPort) : (line.clientHost ?? "0.0.0.0");
  return [{ problem: "client-address", key, value: value ?? "", other, evidence: [evidence, line.evidence] }];
}

function checkMembers(config: ConfigFile): Refusal[] {
  const { settings, servers, isPartial, shown, container } = config;
  const all = [...servers.values()];
  const several = all.find(({ endpoints }) => endpoints.length > 1);
  // Several addresses need the system property zookeeper.multiAddress.enabled, which zoo.cfg cannot set.
  const refusals: Refusal[] =
    several && settings.has("dataDir") && !container
      ? [{ problem: "several-addresses", key: `server.${several.id}`, evidence: [several.evidence] }]
      : [];
  // Counting voters needs a complete zoo.cfg whose server list is not in a dynamic file.
  if (!settings.has("dataDir") || settings.has("dynamicConfigFile") || isPartial) return refusals;
  const voters = all.filter(({ role }) => role === "participant").length;
  const standalone = settings.get("standaloneEnabled");
  const mustJoin = standalone?.value.toLowerCase() === "false";
  const evidence = all.map((server) => server.evidence);
  if (voters === 0 && (all.length > 0 || (mustJoin && !shown && !container)))
    refusals.push({
      problem: "no-voter",
      key: "server.N",
      evidence: all.length > 0 ? evidence : [standalone?.evidence],
    });
  if (voters === 1 && all.length > 1 && !mustJoin) refusals.push({ problem: "one-voter", key: "server.N", evidence });
  return refusals;
}

/** Follows QuorumHierarchical.parse and computeGroupWeight. ZooKeeper ignores groups if `oraclePath` is set. */
function checkGroups({ groups, servers, weights, settings, isPartial, shown }: ConfigFile): Refusal[] {
  const mayLackServers = servers.size === 0 && (shown !== undefined || !settings.has("dataDir"));
  if (settings.has("oraclePath") || isPartial || mayLackServers) return [];
  const members = groups.flatMap((group) => group.ids.map((id) => ({ id, ...group })));
  const repeated = members.find(({ id }, index) => members.findIndex((one) => one.id === id) < index);
  const nonVoter = members.find(({ id }) => servers.get(id)?.role !== "participant" && !weights.has(id));
  const refuse = (problem: RefusedProblem, member: typeof repeated): Refusal[] => {
    const evidence = members.filter(({ id }) => id === member?.id).map((one) => one.evidence);
    return member ? [{ problem, key: `group.${member.group}`, value: String(member.id), evidence }] : [];
  };
  return [...refuse("group-twice", repeated), ...refuse("group-member", nonVoter)];
}

function checkDataDir(config: ConfigFile): Refusal[] {
  const { settings, file, firstSetting, isPartial } = config;
  const usualKeys = ["tickTime", "initLimit", "syncLimit", "clientPort"].filter((key) => settings.has(key));
  const looksComplete = file.endsWith(".cfg") && usualKeys.length >= 3 && !isPartial;
  const isEmpty = config.lines.length === 0 && /(?:^|[/\\])(?:zoo|zk)[^/\\]*\.(?:cfg|conf)$/.test(file);
  return (looksComplete || isEmpty) && !settings.has("dataDir") && !isDynamic(config)
    ? [{ problem: "no-data-dir", key: "dataDir", evidence: [firstSetting] }]
    : [];
}
