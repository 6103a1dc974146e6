/** Servers that are gone when the logs end, though the others go on without them. */
import { type Facts, findingFromLogs, graceMs } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { findServerAbsence, type ServerAbsence } from "../../facts/liveness.ts";
import type { Finding } from "../../model/finding.ts";

/** For how long it must be gone, in ms. */
const lastingMs = 60_000;

/** @param told servers of which something else says that they are away */
export function serverDownFindings(about: Facts, told: ReadonlySet<number>): Finding[] {
  const gone = about.members.participants.flatMap((sid) => {
    const found = told.has(sid) ? undefined : findServerAbsence(sid, about);
    return found ? [{ sid, ...found }] : [];
  });
  const unsure = gone.flatMap(({ sid, since, until, seen }): Finding[] => {
    if (!until) return [];
    const standing = about.members.standing([]);
    return [
      findingFromLogs("note", [sid], seen, {
        kind: "server-down",
        since: since?.at ?? null,
        until: until.at,
        standing,
      }),
    ];
  });
  return [
    ...unsure,
    ...goneFindings(
      gone.filter(({ until }) => !until),
      about,
      told,
    ),
  ];
}

function goneFindings(
  gone: readonly (ServerAbsence & { readonly sid: number })[],
  about: Facts,
  told: ReadonlySet<number>,
): Finding[] {
  if (gone.length === 0) return [];
  const standing = about.members.standing([...new Set([...gone.map(({ sid }) => sid), ...told])]);
  const { have, need } = standing.support;
  const { leader } = determineLeadership(about);
  // Without a quorum that is told, and more is not known.
  if (have < need) return [];
  const never = gone.filter(({ since }) => !since);
  const each = together(gone.filter(({ since }) => since));
  // Those that were never there are told as one.
  const others = { sids: never.map(({ sid }) => sid), since: undefined, seen: never.flatMap(({ seen }) => seen) };
  return [...each, ...(never.length > 0 ? [others] : [])].flatMap(({ sids, since, seen }): Finding[] => {
    const lastedMs = about.endMs - (since?.ms ?? seen[0]?.first.ms ?? about.endMs);
    // One that has only just gone may be on its way back: that matters where nobody leads since, which warnings alone do not tell.
    const isServed = leader !== null || !about.logs.some(({ isFull }) => isFull);
    const isNew = lastedMs < (isServed || about.logs.every((log) => !sids.includes(log.sid)) ? lastingMs : graceMs);
    // Without a leader since then, whoever reads the logs asks for the one that went.
    if (isNew && (isServed || since === undefined)) return [];
    const severity = have === need && !isNew ? "warning" : "note";
    return [
      findingFromLogs(severity, sids, seen, { kind: "server-down", since: since?.at ?? null, until: null, standing }),
    ];
  });
}

/** Those that went at the same time, as one. */
function together(
  gone: readonly (ServerAbsence & { readonly sid: number })[],
): (ServerAbsence & { readonly sids: readonly number[] })[] {
  const inOrder = gone.toSorted((a, b) => (a.since?.ms ?? 0) - (b.since?.ms ?? 0));
  const groups: (ServerAbsence & { sids: number[] })[] = [];
  for (const { sid, ...one } of inOrder) {
    const last = groups.at(-1);
    if (!last || (one.since?.ms ?? 0) - (last.since?.ms ?? 0) >= graceMs) groups.push({ sids: [sid], ...one });
    else groups[groups.length - 1] = { ...last, sids: [...last.sids, sid], seen: [...last.seen, ...one.seen] };
  }
  return groups;
}
