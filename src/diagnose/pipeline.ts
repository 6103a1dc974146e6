/** The rules by which findings are made. */
import { groupBy } from "../trace/view/group-by.ts";
import { answerFindings } from "./answer-findings.ts";
import { besidesFindings } from "./besides-findings.ts";
import { clientFindings } from "./clients.ts";
import { compareConfigs } from "./config-compare.ts";
import { configFindings } from "./config-findings.ts";
import { valueFindings } from "./config-values.ts";
import { connectionFindings, silenceFindings } from "./connections.ts";
import { containerFindings } from "./containers.ts";
import { copyFindings } from "./copies.ts";
import { endFindings, repeatedElections } from "./elections.ts";
import { processFindings } from "./ending.ts";
import { withFiles } from "./engine/merge.ts";
import { withAnswered, withCured, withOver, withPast } from "./engine/recovery.ts";
import { epochFindings } from "./epoch-findings.ts";
import { withEmptyLogs } from "./evidence/data-dir/ls-listing.ts";
import { causesAmong } from "./explain.ts";
import { type Case, graceMs } from "./facts/facts.ts";
import { elsewhere, leadershipOf } from "./facts/leadership.ts";
import { blamesNobody } from "./follows.ts";
import { leaderFindings } from "./leaders.ts";
import { lostDataFindings, overwrittenFindings } from "./lost-data.ts";
import { machineFindings } from "./machine-findings.ts";
import { membershipFindings } from "./membership.ts";
import { withMislaid } from "./mislaid.ts";
import type { Finding } from "./model/finding.ts";
import { withUncalled } from "./moved.ts";
import { placeFindings } from "./places.ts";
import { podNameFindings } from "./pod-names.ts";
import { withHolders } from "./port-findings.ts";
import { withCutOff } from "./rules/clients/client-cut-off.ts";
import { scaledFindings } from "./rules/containers/scaled-down.ts";
import { sidecarFindings } from "./rules/containers/sidecar.ts";
import { nodeCountFindings } from "./rules/data/znodes-differ.ts";
import { mishapFindings } from "./rules/general/mishap.ts";
import { timeFindings } from "./rules/general/other-times.ts";
import { errorsWhileServing, unknownErrors } from "./rules/general/unknown-error.ts";
import { exchangedFindings } from "./rules/identity/addresses-exchanged.ts";
import { unreadIdFindings } from "./rules/identity/id-not-read.ts";
import { movedIdFindings } from "./rules/identity/ids-moved.ts";
import { oldListFindings } from "./rules/membership/old-list.ts";
import { withOpenHosts } from "./rules/network/firewalled.ts";
import { killFindings } from "./rules/process/killed.ts";
import { downFindings } from "./rules/process/server-down.ts";
import { supervisedFindings } from "./rules/process/supervised.ts";
import { lineEndFindings } from "./rules/settings/line-ends.ts";
import { aloneFindings } from "./rules/startup/stand-alone.ts";
import { unfinishedFindings } from "./rules/startup/start-unfinished.ts";
import { refusedCommandFindings } from "./rules/status/command-blocked.ts";
import { probeFindings } from "./rules/status/probed.ts";
import { noDatabaseFindings } from "./rules/storage/no-database.ts";
import { standstillFindings } from "./rules/storage/standstill.ts";
import { runningFindings } from "./running.ts";
import { withSecondList } from "./second-list.ts";
import { startFindings, toldOfStart } from "./starting.ts";
import { serviceFindings } from "./synchronising.ts";
import { thrownFindings } from "./thrown-findings.ts";
import { awayIn } from "./whom.ts";

type Rule = (about: Case) => Finding[];

/** What can keep servers from their work. A new finding that depends on no other is a line here, or below. */
const causes: readonly Rule[] = [
  lostDataFindings,
  overwrittenFindings,
  startFindings,
  movedIdFindings,
  exchangedFindings,
  unreadIdFindings,
  (about) => processFindings(about, toldOfStart(about)),
  killFindings,
  besidesFindings,
  runningFindings,
  aloneFindings,
  epochFindings,
  noDatabaseFindings,
  placeFindings,
  leaderFindings,
  membershipFindings,
  oldListFindings,
  mishapFindings,
  standstillFindings,
];

/** What else is worth knowing. */
const remarks: readonly Rule[] = [
  ...[
    repeatedElections,
    clientFindings,
    answerFindings,
    refusedCommandFindings,
    nodeCountFindings,
    machineFindings,
    supervisedFindings,
  ],
  // With a line that it misreads a server does not start: that goes first.
  ...[valueFindings, configFindings, lineEndFindings, containerFindings, podNameFindings, sidecarFindings],
  ...[compareConfigs, copyFindings, timeFindings],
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
export function findingsOf(about: Case): ReturnType<typeof causesAmong> {
  const end = endFindings(about);
  const missing = new Set(end.flatMap((one) => (one.kind === "no-quorum" ? one.missing.map(({ sid }) => sid) : [])));
  const silent = silenceFindings(about);
  const found = [
    ...withPast(
      causes.flatMap((rule) => rule(about)),
      about,
    ),
    ...connectionFindings(about, missing),
    ...silent,
    ...serviceFindings(about, silent),
  ];
  found.push(...scaledFindings(about, found));
  const away = new Set([...missing, ...found.flatMap(awayIn)]);
  const every = [
    ...found,
    ...end,
    ...unfinishedFindings(about, away),
    ...downFindings(about, away),
    ...remarks.flatMap((rule) => rule(about)),
  ];
  // A log says more of the same.
  const isUntold = every.every(
    ({ kind, severity }) => severity === "note" || kind === "killed" || blamesNobody.has(kind),
  );
  const once = united([...withFiles(every), ...(isUntold && !leadershipOf(about).isSeen ? thrownFindings(about) : [])]);
  const sure = about.isExcerpt ? once.filter((one) => !restsOnAbsence(one)) : once;
  const data = withEmptyLogs(sure, about);
  const all = withCured(withUncalled(withHolders(withOpenHosts(data, about), about)), about);
  const { causes: left, explained } = causesAmong(all, leadershipOf(about).leader);
  const own = withSecondList(withMislaid(left, explained, about), explained, about);
  const isWell = all.every(({ severity }) => severity === "note");
  const isCalm = !about.isExcerpt && isWell && !leadershipOf(about).isSeen;
  // Beside a fault they would only distract.
  const probes = own.every(({ severity }) => severity === "note") ? probeFindings(about) : [];
  return {
    causes: [
      ...withCutOff(withAnswered(withOver(standing(own, about), about), about), about),
      ...(isCalm ? unknownErrors(about) : []),
      ...(isWell ? errorsWhileServing(about) : []),
      ...probes,
    ],
    explained,
  };
}

/** What is left of the ensemble is the same in every finding: all that are away count, whoever tells of them. */
function standing(findings: readonly Finding[], about: Case): Finding[] {
  const { leader, isSeen, following } = leadershipOf(about);
  const serves = (sid: number) => isSeen && (sid === leader || following.includes(sid));
  const stateWithout = (without: readonly number[]) => {
    const others = elsewhere(without, about);
    const led = isSeen && leader !== null && others.includes(leader) ? leader : null;
    return { ...about.members.standing(without), elsewhere: others, leader: led };
  };
  const away = new Set(findings.flatMap(awayIn));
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
