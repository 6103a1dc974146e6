/** Servers that came back without the data they had. */
import { sidsOf } from "../trace/cluster/sids.ts";
import { epochOf, hexZxid } from "../zxid.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import type { DataLoss, LoggedZxid, OverwrittenData, ZxidTracker } from "./evidence/server-log/zxid-tracker.ts";
import { ensembleKeyOf } from "./facts/ensemble-groups.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import { differInEnsemble } from "./parse/ensemble-names.ts";
import { findDuplicateServerLogs } from "./starting.ts";

/** All that lost data as one finding: together they may be a quorum, which elects a leader without it. */
export function lostDataFindings(about: Facts): Finding[] {
  const { data, members } = about;
  // Of two servers with one id it is not known which of them had what.
  const twice = new Set(findDuplicateServerLogs(about.logs).map(([{ sid }]) => sid));
  // Nor is it between logs of other names or folders, which may be of another ensemble.
  const originals = new Map(about.copies.map(({ copy, of }) => [copy.first.file, of.first.file]));
  const fileOf = ({ evidence: { file } }: LoggedZxid) => originals.get(file) ?? file;
  const isOne = (sid: number, { had, now }: DataLoss) => {
    const [before, after] = [fileOf(had), fileOf(now)];
    return ensembleKeyOf(before) === ensembleKeyOf(after) && !differInEnsemble(before, after, sid);
  };
  const losses = [...data].flatMap(([sid, { loss }]) =>
    loss && isOne(sid, loss) && !twice.has(sid) ? [{ sid, ...loss }] : [],
  );
  if (losses.length === 0) return [];
  const sids = sidsOf(losses);
  const { support } = members.standing(sids);
  // Where a quorum has kept the data, whoever lost it gets it from there.
  const isLost = support.have < support.need || losses.some(({ isProven }) => isProven);
  const lost = losses.map(({ sid, had, now }) => ({ sid, had: hexZxid(had.zxid), now: hexZxid(now.zxid) }));
  const seen = losses.flatMap(({ had, now }) => [singleOccurrence(had.evidence), singleOccurrence(now.evidence)]);
  const detail = { kind: "data-lost", lost, holder: holderOf(about, sids, losses) } as const;
  return [findingFromLogs(isLost ? "error" : "warning", sids, seen, detail)];
}

/**
 * Servers whose data those of a leader have replaced that had none, as where an ensemble is grown from a stand-alone server; or
 * none of an epoch in which another had served, as where a majority was emptied, or got an older copy.
 */
export function overwrittenFindings({ data, logs }: Facts): Finding[] {
  return [...data].flatMap(([sid, { overwritten, replaced }]): Finding[] => {
    const one = overwritten ?? (replaced && beginsAgain(replaced, logs) ? replaced : undefined);
    if (!one) return [];
    const { had, leader, taken, isCut } = one;
    const detail = { had: hexZxid(had.zxid), leader, taken: hexZxid(taken.zxid), isCut };
    return [
      findingFromLogs("error", [sid], [singleOccurrence(had.evidence), singleOccurrence(taken.evidence)], {
        kind: "overwritten",
        ...detail,
      }),
    ];
  });
}

/** Whether the leader had begun the epoch once more in which the data was written: no quorum knew of it. */
function beginsAgain({ had, leader, taken }: OverwrittenData, logs: readonly ServerLog[]): boolean {
  const terms = logs.flatMap(({ sid, service }) => (sid === leader ? service.terms : []));
  const term = terms.filter(({ from }) => (from.ms ?? 0) <= (taken.evidence.ms ?? 0)).at(-1);
  return term?.epoch !== undefined && term.epoch <= epochOf(had.zxid);
}

/** Who has the newest data of those that lost none, where it is newer than what those have now. */
function holderOf(
  { data }: Facts,
  lost: readonly number[],
  losses: readonly DataLoss[],
): { readonly sid: number; readonly zxid: string } | null {
  let best: { sid: number; zxid: bigint } | undefined;
  for (const [sid, { held }] of data) {
    if (held && !lost.includes(sid) && held.zxid > (best?.zxid ?? -1n)) best = { sid, zxid: held.zxid };
  }
  if (!best || losses.some(({ now }) => now.zxid >= (best?.zxid ?? 0n))) return null;
  return { sid: best.sid, zxid: hexZxid(best.zxid) };
}

/** Whether a server has newer data than a leader that it cannot follow, by its own word and the votes for that leader. */
export function hasNewerDataThanLeader(
  sid: number,
  leader: number | null,
  data: ReadonlyMap<number, ZxidTracker>,
): boolean {
  if (leader === null) return false;
  const own = data.get(sid);
  const others = data.get(leader)?.held?.zxid ?? own?.voted.get(leader);
  return own?.held !== undefined && others !== undefined && own.held.zxid > others;
}
