import { sidsOf, sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import type { StatusMode, StatusResponse } from "./evidence/status/status-response.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import { currentResponses, determineLeadership, responsesOfServingPeers } from "./facts/leadership.ts";
import { isRunningOnHost } from "./machine-findings.ts";
import type { Members } from "./members.ts";
import type { Finding } from "./model/finding.ts";

/** zkServer.sh says the same of a server that does not run, and of one that has no leader. */
function isUp({ evidence, host }: StatusResponse, about: Facts): boolean {
  return !evidence.text.startsWith("Error contacting service") || (host !== "" && isRunningOnHost(host, about));
}

/** Of those whose id is not known. */
function hostsOf(answers: readonly StatusResponse[]): string[] {
  return [...new Set(answers.flatMap(({ sid, host }) => (sid === undefined ? [host] : [])))];
}

/** A leader that counts fewer followers than there are others that vote. */
function missingFollowers({ sid, host, synced, voters, evidence }: StatusResponse, members: Members): Finding[] {
  const all = voters ?? members.participants.length;
  if (synced === null || synced >= all - 1) return [];
  const sids = sid === undefined ? [] : [sid];
  return [
    findingFromFiles("warning", sids, [evidence], { kind: "followers-missing", host, synced, voters: all } as const),
  ];
}

/** Whether they are what shows who leads; where logs do, these say more. */
function isNews(about: Facts): boolean {
  if (about.logs.length === 0) return true;
  // What they show of who is left out is told with that.
  return (
    currentResponses(about).length > responsesOfServingPeers(about).length &&
    !determineLeadership({ ...about, answers: [] }).isSeen
  );
}

/** Who is left of the members without those that do not answer, where that is no quorum. */
function leftBy(
  away: readonly StatusResponse[],
  { members, configs }: Facts,
): { sids: number[]; need: number; of: number } | undefined {
  const isKnown = configs.some(({ servers }) => servers.size > 0) && away.every(({ sid }) => sid !== undefined);
  const { left, support } = members.standing(away.flatMap(({ sid }) => sid ?? []));
  if (!isKnown || support.have >= support.need || support.unit !== "votes") return undefined;
  return { sids: [...left], need: support.need, of: support.of };
}

/** Whether it is the only one that was asked, and answers so, too, where it leads (leaderServes=no). */
function mayLead(silent: readonly StatusResponse[], { answers, configs }: Facts): boolean {
  const isMute = configs.some(({ settings }) => settings.get("leaderServes")?.value === "no");
  const isOne = new Set(answers.map(({ host, sid }) => sid ?? host)).size === 1;
  return isMute && isOne && silent.every(({ evidence: { text } }) => /not currently serving/.test(text));
}

/** What saved answers show. */
export function statusFindings(about: Facts): Finding[] {
  const { answers, members } = about;
  const by = (mode: StatusMode) => answers.filter((answer) => answer.mode === mode);
  const [leading, silent, alone] = [by("leader"), by("not-serving"), by("standalone")];
  const evidence = (all: readonly StatusResponse[]) => all.map((answer) => answer.evidence);
  const of = (all: readonly StatusResponse[]) => sidsOf(all.flatMap(({ sid }) => (sid === undefined ? [] : [{ sid }])));
  // Beside others that were asked, too, it is meant to be one of them.
  const isMeant =
    alone.length > 1 ||
    answers.some(({ mode }) => mode === "leader" || mode === "follower") ||
    new Set(answers.map(({ host, sid }) => sid ?? host)).size > 1;
  const hosts = new Set(leading.map(({ host, sid }) => sid ?? host));
  const [refused, away] = [by("refused"), by("unreachable")];
  const others: ReadonlySet<StatusMode> = new Set<StatusMode>([
    "not-serving",
    "refused",
    "unreachable",
    "running",
    "unready",
  ]);
  const unready = by("unready");
  const left = silent.length > 0 ? leftBy(away, about) : undefined;
  const isBlocked = away.length > 0 && away.every((one) => /No route to host|timed out/i.test(one.evidence.text));
  const telling = answers.filter(({ mode }) => !others.has(mode));
  // That it runs is no news of a server that says more.
  const plain = telling.filter(
    ({ mode, host }) =>
      mode !== "standalone" &&
      (mode !== "alive" || !answers.some((other) => other.mode !== "alive" && other.host === host)),
  );
  return [
    ...(hosts.size > 1
      ? [
          findingFromFiles("error", of(leading), evidence(leading), {
            kind: "two-leaders",
            leaders: of(leading),
            hosts: hostsOf(leading),
            both: [],
          } as const),
        ]
      : []),
    ...groupBy(silent, (answer) => String(isUp(answer, about))).map((group) =>
      findingFromFiles(mayLead(group, about) ? "note" : "error", of(group), evidence(group), {
        kind: "not-serving",
        isUp: isUp(group[0], about),
        hosts: hostsOf(group.filter(({ host }) => host !== "")),
      } as const),
    ),
    ...(unready.length > 0
      ? [
          findingFromFiles("error", of(unready), evidence(unready), {
            kind: "not-ready",
            hosts: hostsOf(unready),
          } as const),
        ]
      : []),
    ...leading.flatMap((answer) => missingFollowers(answer, members)),
    ...(away.length > 0
      ? [
          findingFromFiles(
            isBlocked || left ? "error" : "warning",
            of(away),
            evidence([...away, ...(left ? silent : [])]),
            {
              kind: "no-answer",
              blocked: isBlocked,
              hosts: [...new Set(away.flatMap(({ host }) => (host === "" ? [] : [host])))],
              ports: sortUnique(new Set(away.flatMap(({ port }) => port ?? []))),
              ...(left && { left }),
            } as const,
          ),
        ]
      : []),
    ...(refused.length > 0
      ? [
          findingFromFiles("note", of(refused), evidence(refused), {
            kind: "command-blocked",
            probed: false,
            commands: [...new Set(refused.flatMap(({ command }) => command ?? []))],
          } as const),
        ]
      : []),
    ...(alone.length > 0
      ? [
          findingFromFiles(isMeant ? "error" : "note", of(alone), evidence(alone), {
            kind: "stand-alone",
            meant: isMeant,
            hosts: hostsOf(alone.filter(({ host }) => host !== "")),
          } as const),
        ]
      : []),
    ...(!isNews(about) || plain.length === 0
      ? []
      : [
          findingFromFiles("note", of(plain), evidence(plain), {
            kind: "answer",
            answers: plain.map(({ sid = null, host, mode, zxid, leader, isMute }) => ({
              ...{ sid, host, mode, zxid, leader },
              ...(isMute && { mute: true }),
            })),
          } as const),
        ]),
  ];
}
