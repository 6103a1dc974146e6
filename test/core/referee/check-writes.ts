/** Checks the statements on writes against the raw trace events. */
import type { WriteStatement } from "../../../src/core/explain/short/statements.ts";
import { isFateProven } from "./check-lost-writes.ts";
import { type Conditions, haveSameServers } from "./conditions.ts";
import type { Numbered, RawTrace } from "./raw-trace.ts";
import { includes, wasDropped } from "./write-copies.ts";

export function checkWrite(statement: WriteStatement, raw: RawTrace): Conditions {
  const { events } = statement;
  const line = events.at(-1) ?? 1;
  const syncs = raw.on("phase", events).filter(({ sid, detail }) => sid !== detail.leader);
  switch (statement.kind) {
    case "cannot-start":
      return {
        "it exits with this zxid": raw
          .on("state", events)
          .some(
            ({ sid, reason, zxid }) => sid === statement.sid && reason === "epoch-behind" && zxid === statement.zxid,
          ),
      };
    case "assumed-past": {
      const recorded = raw.header.past?.beginnings ?? [];
      return {
        "servers synchronize": syncs.length > 0,
        "the header doubts these beginnings": statement.beginnings.every(({ epoch, after }) =>
          recorded.some((one) => one.epoch === epoch && one.after === after && one.doubt),
        ),
      };
    }
    case "snapshot-zxid": {
      const { sids, leader, zxid } = statement;
      const votes = raw.on("vote", events);
      return {
        "they got it in a snapshot":
          haveSameServers(sids, syncs) &&
          syncs.every(({ detail }) => detail.mode === "SNAP" && detail.zxid === zxid && detail.leader === leader),
        "they vote with it": haveSameServers(sids, votes) && votes.every(({ vote }) => vote.zxid === zxid),
        "it is no write": counterOf(zxid) === 0n,
      };
    }
    case "kept": {
      const serving = raw.on("phase", [line])[0];
      const proposed = raw.all("propose").flatMap(({ zxid }) => zxid);
      const writes = [...proposed, ...raw.header.cluster.servers.map(({ zxid }) => zxid)].filter(counterOf);
      return {
        "the new leader has every write that a quorum had":
          serving !== undefined &&
          writes.every((zxid) => {
            return hasWrite(serving.sid, zxid, line, raw) || !raw.isQuorum(everHad(zxid, line, raw), line);
          }),
      };
    }
    case "stays-in-tree":
    case "comes-back":
      return {
        "these servers keep them in memory":
          haveSameServers(statement.sids, syncs) &&
          syncs.every(({ detail }) => String(detail.inTree) === String(statement.ranges)),
        "they came this way": syncs.every(({ detail: { mode, leader } }) => {
          return statement.kind === "comes-back" ? mode === "SNAP" && leader === statement.leader : mode !== "SNAP";
        }),
      };
    case "caught-up":
      return {
        ...checkCatchUps(statement, syncs, raw),
        "these are the writes": syncs.every(({ detail }) => String(detail.received) === String(statement.ranges)),
        "the mode is right": syncs.every(({ detail }) => (detail.mode === "SNAP") === statement.isSnapshot),
      };
    case "all-caught-up": {
      const counts = syncs.map(({ detail: { received = [] } }) =>
        received.reduce((sum, [first, last]) => sum + Number(last - first) + 1, 0),
      );
      return { ...checkCatchUps(statement, syncs, raw), "the number is right": Math.max(...counts) === statement.most };
    }
    case "survived": {
      const { sids, leader, ranges } = statement;
      const holders = (zxid: bigint, at: number) => raw.sids.filter((sid) => hasWrite(sid, zxid, at, raw));
      const [serving] = raw.on("phase", [line]);
      return {
        "these servers had it at the election": ranges
          .flat()
          .every((zxid) => String(sids) === String(holders(zxid, events[0] ?? 1))),
        "the leader is one of them": sids.includes(leader),
        "the leader serves with it":
          serving?.sid === leader && ranges.flat().every((zxid) => holders(zxid, line).includes(leader)),
      };
    }
    case "undone": {
      const [decision] = raw.on("decide", events);
      const rivals = raw.all("vote").filter(({ by, line: at }) => by === "initial" && at < (decision?.line ?? 0));
      const isOutvoted = ({ vote }: Numbered<"vote">) =>
        decision !== undefined && vote.zxid > decision.vote.zxid && vote.peerEpoch < decision.vote.peerEpoch;
      return {
        "the run proves it": isFateProven(statement, raw),
        "the leader had a higher epoch": !statement.byEpoch || rivals.some(isOutvoted),
      };
    }
    default:
      return { "the run proves it": isFateProven(statement, raw) };
  }
}

function checkCatchUps(
  { sids, leader }: { readonly sids: readonly number[]; readonly leader: number },
  syncs: readonly Numbered<"phase">[],
  raw: RawTrace,
): Conditions {
  const isAll = (holds: (sync: Numbered<"phase">, zxid: bigint) => boolean) =>
    raw.isLog || syncs.every((sync) => (sync.detail.received ?? []).flat().every((zxid) => holds(sync, zxid)));
  return {
    "they synchronized with this leader":
      haveSameServers(sids, syncs) && syncs.every(({ detail }) => detail.leader === leader),
    "they lacked the writes": isAll(({ sid, line }, zxid) => !hasWrite(sid, zxid, line - 1, raw)),
    "they saved the writes": isAll((sync, zxid) => isSaved(sync, zxid, raw.lastLine, raw)),
  };
}

const counterOf = (zxid: bigint) => zxid & 0xffff_ffffn;

const covers = ({ zxid: last, count }: { zxid: bigint; count: number }, zxid: bigint) =>
  last - BigInt(count) < zxid && zxid <= last;

const isWiped = (sid: number, { action: { wipe } }: Numbered<"step">) => Array.isArray(wipe) && wipe.includes(sid);

/** Returns whether a write is on a server's disk. The last event that concerns the write decides. */
function hasWrite(sid: number, zxid: bigint, line: number, raw: RawTrace): boolean {
  for (const event of raw.events.toReversed()) {
    if (event.line > line) continue;
    if (event.type === "step" && isWiped(sid, event)) return false;
    if (!("sid" in event) || event.sid !== sid) continue;
    if ((event.type === "propose" || event.type === "logged") && covers(event, zxid)) return true;
    if (event.type !== "phase" || event.phase !== "synchronization" || event.detail.leader === sid) continue;
    const { leader, mode, received, discarded, inTree } = event.detail;
    if (mode === "TRUNC" && (includes(discarded, zxid) || includes(inTree, zxid))) return false;
    if (!isSaved(event, zxid, line, raw)) continue;
    if (mode === "SNAP") return hasWrite(leader, zxid, event.line, raw);
    if (includes(received, zxid)) return true;
  }
  const { zxid: last = 0n, log = [], snapshot } = raw.header.cluster.servers.find((one) => one.sid === sid) ?? {};
  if (!log.includes(zxid) && wasDropped(zxid, last, raw.header)) return false;
  if (log[0] === undefined) return zxid <= last && existedAtFirst(zxid, raw);
  return log.includes(zxid) || zxid <= (snapshot ?? log[0] - 1n);
}

/** A server with the zxid 4:3 does not have the write 2:1 if only the run makes it. */
function existedAtFirst(zxid: bigint, raw: RawTrace): boolean {
  const shown = raw.header.cluster.servers.flatMap((server) => [server.zxid, ...(server.log ?? [])]);
  return shown.some((other) => other >= zxid && other >> 32n === zxid >> 32n);
}

/** Returns whether a learner has saved this part of a synchronization. A crash event says how far it got. */
function isSaved({ sid, line: from }: Numbered<"phase">, zxid: bigint, line: number, raw: RawTrace): boolean {
  const next = raw.all("state", sid).find((one) => one.line > from && one.line <= line);
  if (next?.zxid !== undefined) return zxid <= next.zxid;
  const later = [...raw.all("epoch", sid), ...raw.all("phase", sid)];
  return later.some((one) => one.line > from && one.line <= (next?.line ?? line));
}

/** Returns the servers that had a write at any time up to a line. */
function everHad(zxid: bigint, line: number, raw: RawTrace): number[] {
  return raw.sids.filter((sid) => {
    const changes = (["propose", "logged", "epoch", "phase", "state"] as const).flatMap((type) => [
      ...raw.all(type, sid).map((event) => event.line),
    ]);
    return [1, ...changes].some((at) => at <= line && hasWrite(sid, zxid, at, raw));
  });
}
