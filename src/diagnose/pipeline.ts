/** The rules by which findings are made. */
import { groupBy } from "../trace/view/group-by.ts";
import { statusFindings } from "./answer-findings.ts";
import { observationFindings } from "./besides-findings.ts";
import { clientFindings } from "./clients.ts";
import { compareConfigs } from "./config-compare.ts";
import { configFindings } from "./config-findings.ts";
import { configValueFindings } from "./config-values.ts";
import { connectionFindings, silentPeerFindings } from "./connections.ts";
import { containerFindings } from "./containers.ts";
import { duplicateLogFindings } from "./copies.ts";
import { repeatedElectionFindings, stalledElectionFindings } from "./elections.ts";
import { processExitFindings } from "./ending.ts";
import { withFiles } from "./engine/merge.ts";
import { withAnswered, withCured, withOver, withPast } from "./engine/recovery.ts";
import { epochFindings } from "./epoch-findings.ts";
import { withEmptyLogs } from "./evidence/data-dir/ls-listing.ts";
import { separateCausesFromEffects } from "./explain.ts";
import { type Facts, graceMs } from "./facts/facts.ts";
import { determineLeadership, serversPossiblyServingElsewhere } from "./facts/leadership.ts";
import { blamesNobody } from "./follows.ts";
import { leaderFindings } from "./leaders.ts";
import { lostDataFindings, overwrittenFindings } from "./lost-data.ts";
import { machineFindings } from "./machine-findings.ts";
import { membershipFindings } from "./membership.ts";
import { withMislaid } from "./mislaid.ts";
import type { Finding } from "./model/finding.ts";
import { withUncalled } from "./moved.ts";
import { listenerAndAuthFindings } from "./places.ts";
import { podNameFindings } from "./pod-names.ts";
import { withHolders } from "./port-findings.ts";
import { withCutOff } from "./rules/clients/client-cut-off.ts";
import { scaledDownFindings } from "./rules/containers/scaled-down.ts";
import { sidecarFindings } from "./rules/containers/sidecar.ts";
import { znodeCountFindings } from "./rules/data/znodes-differ.ts";
import { recoverableErrorFindings } from "./rules/general/mishap.ts";
import { timeFindings } from "./rules/general/other-times.ts";
import { errorsWhileServing, unknownErrorFindings } from "./rules/general/unknown-error.ts";
import { swappedAddressFindings } from "./rules/identity/addresses-exchanged.ts";
import { unreadIdFindings } from "./rules/identity/id-not-read.ts";
import { movedIdFindings } from "./rules/identity/ids-moved.ts";
import { oldListFindings } from "./rules/membership/old-list.ts";
import { withOpenHosts } from "./rules/network/firewalled.ts";
import { killFindings } from "./rules/process/killed.ts";
import { serverDownFindings } from "./rules/process/server-down.ts";
import { supervisedFindings } from "./rules/process/supervised.ts";
import { lineEndFindings } from "./rules/settings/line-ends.ts";
import { standaloneFindings } from "./rules/startup/stand-alone.ts";
import { unfinishedStartFindings } from "./rules/startup/start-unfinished.ts";
import { refusedCommandFindings } from "./rules/status/command-blocked.ts";
import { probeFindings } from "./rules/status/probed.ts";
import { noDatabaseFindings } from "./rules/storage/no-database.ts";
import { standstillFindings } from "./rules/storage/standstill.ts";
import { runtimeFindings } from "./running.ts";
import { withSecondList } from "./second-list.ts";
import { startupFindings, streamsWithStartupFinding } from "./starting.ts";
import { synchronizationFindings } from "./synchronising.ts";
import { stackTraceFindings } from "./thrown-findings.ts";
import { absentServers } from "./whom.ts";

type Rule = (about: Facts) => Finding[];

/** What can keep servers from their work. A new finding that depends on no other is a line here, or below. */
const causes: readonly Rule[] = [
  lostDataFindings,
  overwrittenFindings,
  startupFindings,
  movedIdFindings,
  swappedAddressFindings,
  unreadIdFindings,
  (about) => processExitFindings(about, streamsWithStartupFinding(about)),
  killFindings,
  observationFindings,
  runtimeFindings,
  standaloneFindings,
  epochFindings,
  noDatabaseFindings,
  listenerAndAuthFindings,
  leaderFindings,
  membershipFindings,
  oldListFindings,
  recoverableErrorFindings,
  standstillFindings,
];

/** What else is worth knowing. */
const remarks: readonly Rule[] = [
  ...[
    repeatedElectionFindings,
    clientFindings,
    statusFindings,
    refusedCommandFindings,
    znodeCountFindings,
    machineFindings,
    supervisedFindings,
  ],
  // With a line that it misreads a server does not start: that goes first.
  ...[configValueFindings, configFindings, lineEndFindings, containerFindings, podNameFindings, sidecarFindings],
  ...[compareConfigs, duplicateLogFindings, timeFindings],
];

/** Kinds that are told since nothing is there that says otherwise. */
const absences: ReadonlySet<Finding["kind"]> = new Set([
  "no-quorum",
  "left-out",
  "one-way",
  "server-down",
  "partition",
]);

function restsOnAbsence(one: Finding): boolean {
  if (one.kind === "unreachable") return (one.last?.ms ?? 0) - (one.first?.ms ?? 0) < graceMs;
  // That it was synchronised before it lost its leader may be what is left out.
  if (one.kind === "cannot-follow") {
    // One exception that is not there may be of a leader that was stopped.
    const isOnce = one.reason === "" && one.count <= one.sids.length;
    return one.cause === "read-timeout" || one.cause === "closed" || isOnce;
  }
  if (one.kind === "standstill") return one.dataMs === null;
  return absences.has(one.kind);
}

/** What a server is or is not, whoever shows it: its log, its configuration, /etc/hosts, a list of ports. */
const traits: ReadonlySet<Finding["kind"]> = new Set([
  ...(["loopback", "observer-votes", "observer-untold", "no-client-port", "stand-alone"] as const),
]);

/** Each of these once for the same servers, with the lines of all that show it. */
function united(findings: readonly Finding[]): Finding[] {
  const keyOf = (one: Finding, at: number) =>
    traits.has(one.kind) && one.sids.length > 0 ? `${one.kind} ${one.severity} ${one.sids}` : String(at);
  const groups = groupBy(
    findings.map((one, at) => ({ one, key: keyOf(one, at) })),
    ({ key }) => key,
  );
  return groups.map(([{ one }, ...others]) =>
    others.length === 0
      ? one
      : { ...one, evidence: [...one.evidence, ...others.flatMap(({ one: other }) => other.evidence)].slice(0, 4) },
  );
}

/** All findings, in no order that matters; what only follows from another one is `explained`. */
export function runRules(about: Facts): ReturnType<typeof separateCausesFromEffects> {
  const end = stalledElectionFindings(about);
  const missing = new Set(end.flatMap((one) => (one.kind === "no-quorum" ? one.missing.map(({ sid }) => sid) : [])));
  const silent = silentPeerFindings(about);
  const found = [
    ...withPast(
      causes.flatMap((rule) => rule(about)),
      about,
    ),
    ...connectionFindings(about, missing),
    ...silent,
    ...synchronizationFindings(about, silent),
  ];
  found.push(...scaledDownFindings(about, found));
  const away = new Set([...missing, ...found.flatMap(absentServers)]);
  const every = [
    ...found,
    ...end,
    ...unfinishedStartFindings(about, away),
    ...serverDownFindings(about, away),
    ...remarks.flatMap((rule) => rule(about)),
  ];
  // A log says more of the same.
  const isUntold = every.every(
    ({ kind, severity }) => severity === "note" || kind === "killed" || blamesNobody.has(kind),
  );
  const once = united([
    ...withFiles(every),
    ...(isUntold && !determineLeadership(about).isSeen ? stackTraceFindings(about) : []),
  ]);
  const sure = about.isExcerpt ? once.filter((one) => !restsOnAbsence(one)) : once;
  const data = withEmptyLogs(sure, about);
  const all = withCured(withUncalled(withHolders(withOpenHosts(data, about), about)), about);
  const { causes: left, explained } = separateCausesFromEffects(all, determineLeadership(about).leader);
  const own = withSecondList(withMislaid(left, explained, about), explained, about);
  const isWell = all.every(({ severity }) => severity === "note");
  const isCalm = !about.isExcerpt && isWell && !determineLeadership(about).isSeen;
  // Beside a fault they would only distract.
  const probes = own.every(({ severity }) => severity === "note") ? probeFindings(about) : [];
  return {
    causes: [
      ...withCutOff(withAnswered(withOver(standing(own, about), about), about), about),
      ...(isCalm ? unknownErrorFindings(about) : []),
      ...(isWell ? errorsWhileServing(about) : []),
      ...probes,
    ],
    explained,
  };
}

/** What is left of the ensemble is the same in every finding: all that are away count, whoever tells of them. */
function standing(findings: readonly Finding[], about: Facts): Finding[] {
  const { leader, isSeen, following } = determineLeadership(about);
  const serves = (sid: number) => isSeen && (sid === leader || following.includes(sid));
  const stateWithout = (without: readonly number[]) => {
    const others = serversPossiblyServingElsewhere(without, about);
    const led = isSeen && leader !== null && others.includes(leader) ? leader : null;
    return { ...about.members.standing(without), elsewhere: others, leader: led };
  };
  const away = new Set(findings.flatMap(absentServers));
  const without = about.members.participants.filter((sid) => away.has(sid));
  const all = stateWithout(without);
  // Who cannot be reached for elections may follow all the same.
  const gone = stateWithout(without.filter((sid) => !serves(sid)));
  const left = stateWithout(about.members.participants.filter((sid) => !serves(sid)));
  // Where those that it reaches are no quorum, that is told.
  const isFew = all.elsewhere.length > 0 && all.support.have < all.support.need;
  const isOut = (one: Finding) =>
    !isFew && one.kind === "unreachable" && one.peers.every(serves) && one.sids.every((sid) => !serves(sid));
  return findings.map((one) => {
    if (one.kind === "cannot-bind" && one.port === "client" && one.inUse && one.sids.some(serves))
      return { ...one, severity: "warning", serves: true };
    if (one.kind === "database" && isSeen && leader !== null && !one.sids.some(serves)) return { ...one, leader };
    // Who has no pod has no leader either.
    if (one.kind === "scaled-down") return { ...one, standing: { ...all, elsewhere: [] } };
    return "standing" in one && one.standing.without.length > 0
      ? // Who cannot reach those that serve is the one that is missing.
        { ...one, standing: isOut(one) ? left : one.sids.every(serves) ? gone : all }
      : one;
  });
}
