import { groupBy, sortUnique } from "../../../../core/lists.ts";
import { isKnownSid } from "../../../logs/membership/member.ts";
import { isBlockedByRefusedReconfig, mayConcern } from "../../analysis/causes.ts";
import type { EarlierFindings, Rule } from "../../engine/rule.ts";
import { workloadOf } from "../../evidence/pasted-text/container-names.ts";
import type { ListedPod } from "../../evidence/pods.ts";
import type { SystemKill } from "../../evidence/processes/system-kills.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { serversListedOnHost } from "../../facts/hosts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { Members } from "../../facts/membership.ts";
import { type FindingOf, includesAll, includesAny } from "../../model/finding.ts";
import type { Killer, PodEnsemble } from "../../model/finding-types/process.ts";
import type { QuorumState } from "../../model/quorum-state.ts";

export const killedRule: Rule<"killed"> = {
  kind: "killed",
  summary:
    "Kubernetes, Docker, systemd or the kernel killed a server, or Java crashed. This kind also covers a pod that " +
    "keeps restarting (`CrashLoopBackOff`), and a pod that never ran, for example because its image cannot be " +
    "pulled.",
  severities: ["error", "warning", "note"],
  needs: ["host output", "containers"],
  basis: "observed",
  tags: ["process-down"],
  endsBy: ({ by }) => (transientKillers.has(by) ? ["running"] : []),
  onceOver: () => "warning",
  check: findKills,
  // A process that exits by itself is reacting to some other fault.
  rank: ({ by }) => (by === "itself" ? "symptom" : "server"),
  causedBy: [
    {
      kind: "reconfig-refused",
      because: "The pod exits when its request to join is refused.",
      when: (effect, cause) => effect.by === "itself" && isBlockedByRefusedReconfig(effect.sids, cause),
    },
    {
      kind: "killed",
      because: "The input shows what ended the process that keeps restarting.",
      when: (effect, cause) => effect.by === "itself" && cause.by !== "itself" && includesAll(cause.sids, effect.sids),
    },
    {
      anyOf: ["process-down"],
      errorsOnly: true,
      because: "The server's log or its start script shows why it crashed.",
      when: (effect, cause, context) =>
        ["crashed", "uncalled", "emulated"].includes(effect.by) &&
        cause.kind !== "killed" &&
        cause.kind !== "stand-alone" &&
        mayConcern(cause, effect.sids, context),
    },
    {
      anyOf: "all",
      errorsOnly: true,
      because: "A server with another fault fails its probes or exits.",
      when: (effect, cause, context) =>
        ["probe", "itself", "stopped"].includes(effect.by) &&
        cause.kind !== "killed" &&
        !context.hasTag(cause, "symptom-only") &&
        // Pods that fail alike share a template, so the log of one of them is enough.
        mayConcern(cause, effect.sids, context),
    },
    {
      anyOf: "all",
      errorsOnly: true,
      because: "Without a quorum, a server with no fault of its own can fail its probe too.",
      when: (effect, cause, { leader, hasTag }) =>
        effect.by === "probe" && leader === null && cause.kind !== "killed" && !hasTag(cause, "symptom-only"),
    },
  ],
};

/** A restart can overcome these. */
const transientKillers: ReadonlySet<Killer> = new Set(["memory", "signal"]);

function findKills(facts: Facts, { settle }: EarlierFindings): FindingOf<"killed">[] {
  const kills = facts.kills.map((kill) => ({ ...kill, sid: findKilledSid(kill, facts) }));
  const keyOf = (kill: SystemKill) => {
    const severity = settle([toFinding([kill], facts)])[0]?.severity;
    const pod = findPod(kill, facts);
    const place = pod?.ensemble ? `${pod.namespace}/${workloadOf(pod.name)}` : "";
    return `${findKiller(kill, facts)} ${severity} ${place}`;
  };
  return groupBy(kills, keyOf).map((group) => toFinding(group, facts));
}

/** A kill message may not name the server. If its file also contains one server's log, assume that server. */
function findKilledSid(kill: SystemKill, { kills, logs }: Facts): number | undefined {
  const { file } = kill.evidence;
  const own = kill.name === undefined ? logs.filter(({ first }) => first.file === file) : [];
  const listed =
    kill.name === undefined ? kills.filter(({ by, evidence }) => by === "itself" && evidence.file === file) : [];
  const [{ sid = kill.sid } = {}, ...others] = own.length > 0 ? own : listed;
  return others.length === 0 && sid !== undefined && isKnownSid(sid) ? sid : undefined;
}

function findKiller({ by }: SystemKill, { kills }: Facts): Killer {
  if (by !== "crashed") return by;
  const isEmulated = kills.some((kill) => kill.by === "emulated" || /^qemu/.test(kill.evidence.text));
  return isEmulated ? "emulated" : by;
}

/** Some kill messages have only the pod's name. */
function findPod({ pod, name }: SystemKill, { kills }: Facts): SystemKill["pod"] {
  return pod ?? kills.find((other) => other.pod && other.pod.name === name)?.pod;
}

function toFinding(group: readonly [SystemKill, ...SystemKill[]], facts: Facts): FindingOf<"killed"> {
  const by = findKiller(group[0], facts);
  const restarts = Math.max(...group.map((kill) => kill.restarts ?? 0));
  const sids = sortUnique(group.flatMap(({ sid }) => sid ?? []));
  const hasLastMessage = by === "itself" || by === "uncalled";
  const evidence = group.flatMap((kill) => [...(hasLastMessage && kill.said ? [kill.said] : []), kill.evidence]);
  const codes = new Set(by === "itself" ? group.map((kill) => kill.code) : []);
  const [code = null] = codes.size === 1 ? codes : [];
  // An image built for another CPU usually works under emulation, just slowly.
  const isOnlySlow = by === "emulated" && !facts.kills.some((kill) => kill.by === "crashed");
  const [unit, ...others] = new Set(group.map((kill) => kill.unit));
  const pods = group.flatMap(({ sid, pod }) =>
    pod?.isInOneOfSeveralSets && sid !== undefined ? { sid, name: pod.name } : [],
  );
  return findingFromFiles(isOnlySlow ? "note" : "error", sids, evidence, {
    kind: "killed",
    by,
    restarts: restarts === 0 ? null : restarts,
    code,
    ...(unit !== undefined && others.length === 0 && { unit }),
    pod: firstPodName(group),
    ...(pods.length > 0 && { pods }),
    // The pod list may be older or newer than logs that show a working leader.
    ensemble: determineLeadership(facts).isSeen ? null : countReadyPods(findPod(group[0], facts), facts),
  });
}

function countReadyPods(pod: ListedPod | undefined, facts: Facts): PodEnsemble | null {
  if (!pod?.ensemble) return null;
  const isListed = facts.configs.some(({ servers }) => servers.size > 0);
  if (pod.isInOneOfSeveralSets && !isListed) return null;
  const of = Math.max(pod.ensemble.of, isListed ? facts.members.participants.length : 0);
  const state =
    (isListed ? assessByName(pod, pod.ensemble, facts) : undefined) ?? assessByCount(pod.ensemble.ready, of, facts);
  if (!state) return { ...pod.ensemble, of };
  return { ...pod.ensemble, of, standing: { support: state.support, mayFail: state.mayFail } };
}

/** Undefined unless the server list shows which pod is which server. */
function assessByName({ name, readyPods }: ListedPod, { of }: PodEnsemble, facts: Facts): QuorumState | undefined {
  const { members } = facts;
  const sidsByPod = readyPods.map((pod) => serversListedOnHost(pod, facts));
  // Observers often have a workload of their own, whose pods say nothing about the voters.
  const hasVoters = of >= members.sids.length || includesAny(serversListedOnHost(name, facts), members.participants);
  if (!hasVoters || sidsByPod.some((sids) => sids.length !== 1)) return undefined;
  return members.standing(members.sids.filter((sid) => !sidsByPod.flat().includes(sid)));
}

/** Undefined unless every server has one vote. */
function assessByCount(ready: number, of: number, { members }: Facts): QuorumState | undefined {
  if (members.participants.length < members.sids.length || members.isHierarchical) return undefined;
  const counted = Members.ofSize(of);
  return counted.standing(counted.sids.slice(ready));
}

function firstPodName(kills: readonly SystemKill[]): string | null {
  const pod = kills.find((kill) => kill.pod)?.pod;
  if (!pod) return null;
  return pod.namespace === undefined ? pod.name : `${pod.name} -n ${pod.namespace}`;
}
