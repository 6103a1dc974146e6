import { sortUnique } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { workloadOf } from "../../evidence/document/workload-names.ts";
import type { SystemKill } from "../../evidence/processes/system-kills.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Finding } from "../../model/finding.ts";
import type { Killer, PodEnsemble } from "../../model/findings/processes.ts";
import { isKnownSid } from "../../model/server-id.ts";

/** From these a server comes back by itself. */
const passing: ReadonlySet<Killer> = new Set(["memory", "signal"]);

/** Processes that were ended from outside, of each killer one finding. */
export function killFindings(about: Facts): Finding[] {
  const { kills, logs, answers } = about;
  const { isSeen } = determineLeadership(about);
  const isBack = ({ by, name }: SystemKill) =>
    passing.has(by) && name !== "" && answers.some(({ host, mode }) => host === name && mode === "running");
  const told = kills.map((kill) => {
    // What names nobody is of the one whose log stands beside it.
    const { file } = kill.evidence;
    const own = kill.name === "" ? logs.filter(({ first }) => first.file === file) : [];
    const listed =
      kill.name === "" ? kills.filter(({ by, evidence }) => by === "itself" && evidence.file === file) : [];
    const [{ sid = kill.sid } = {}, ...others] = own.length > 0 ? own : listed;
    return { ...kill, sid: others.length === 0 && sid !== undefined && isKnownSid(sid) ? sid : undefined };
  });
  const isCrashed = told.some(({ by }) => by === "crashed");
  const isEmulated = told.some(({ by, evidence }) => by === "emulated" || /^qemu/.test(evidence.text));
  const causeOf = ({ by }: SystemKill) => (by === "crashed" && isEmulated ? "emulated" : by);
  // What describes a pod does not tell of the others; a list of them does.
  const podOf = ({ pod, name }: SystemKill) => pod ?? told.find((other) => other.pod?.name === name)?.pod;
  const placeOf = (kill: SystemKill) => {
    const pod = podOf(kill);
    return pod?.ensemble ? `${pod.namespace}/${workloadOf(pod.name)}` : "";
  };
  return groupBy(told, (kill) => `${causeOf(kill)} ${isBack(kill)} ${placeOf(kill)}`).map((group) => {
    const by = causeOf(group[0]);
    const restarts = Math.max(...group.map((kill) => kill.restarts ?? 0));
    const sids = sortUnique(new Set(group.flatMap(({ sid }) => sid ?? [])));
    const isSaid = by === "itself" || by === "uncalled";
    const evidence = group.flatMap((kill) => [...(isSaid && kill.said ? [kill.said] : []), kill.evidence]);
    const codes = new Set(by === "itself" ? group.map((kill) => kill.code) : []);
    const [code = null] = codes.size === 1 ? codes : [];
    // Most programs run so, if slowly.
    const severity = by === "emulated" && !isCrashed ? "note" : isBack(group[0]) ? "warning" : "error";
    const [unit, ...others] = new Set(group.map((kill) => kill.unit));
    return findingFromFiles(severity, sids, evidence, {
      kind: "killed",
      by,
      restarts: restarts === 0 ? null : restarts,
      code,
      ...(unit !== undefined && others.length === 0 && { unit }),
      pod: podIn(group),
      // Whoever is shown to serve says more than a list of some other moment.
      ensemble: isSeen ? null : ensembleOf(podOf(group[0]), about),
    });
  });
}

/** By the list of pods; where configurations name more that vote, they count too. */
function ensembleOf(pod: SystemKill["pod"], { configs, members }: Facts): PodEnsemble | null {
  const ensemble = pod?.ensemble;
  const voters = configs.some(({ servers }) => servers.size > 0) ? members.participants.length : 0;
  return ensemble ? { ...ensemble, of: Math.max(ensemble.of, voters) } : null;
}

/** The first that is a pod, as kubectl wants it. */
function podIn(kills: readonly SystemKill[]): string | null {
  const pod = kills.find((kill) => kill.pod)?.pod;
  return pod ? `${pod.name}${pod.namespace === "" ? "" : ` -n ${pod.namespace}`}` : null;
}
