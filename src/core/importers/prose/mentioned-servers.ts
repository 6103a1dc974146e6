/**
 * A list often leaves out the servers that have crashed. Here, the sentences add S3 and S5:
 *
 *   There are 5 servers. S3 and S5 crash.
 *   (1, 8) (2, 8) (4, 7)
 */

import type { Path } from "../../errors/field-path.ts";
import type { StepFlag } from "../../scenario/flags/parse-flags.ts";
import { flagsToArgv } from "../../scenario/flags/to-flags.ts";
import { unknownZxid } from "../../scenario/model/defaults.ts";
import { type Description, fieldsOf, serversIn } from "../../scenario/model/description.ts";
import { mergeNotices } from "../../scenario/model/import-notice.ts";
import type { Fact } from "./sentence/parser-state.ts";
import { type KnownServers, maxProseServers } from "./to-flags.ts";

export function addMentionedServers(list: Description, facts: readonly Fact[]): Description {
  const known = findKnownServers(list);
  if (known.sids.length === 0) return list;
  const counted = listCountedSids(facts, known.sids);
  const mentioned = counted ?? facts.flatMap((fact) => [...listInitialLeaders(fact), ...listCrashing(fact)]);
  const missing = [...new Set(mentioned)].filter((sid) => !known.sids.includes(sid));
  if (missing.length === 0 || missing.length > maxProseServers) return list;

  // They are down from the start, except the leader, and those that crash under a leader.
  const leaders = facts.flatMap((fact) => (fact.says === "leader" ? [fact.sid] : []));
  const hasLeader = known.leader !== undefined || leaders.length > 0;
  const runAtFirst = hasLeader ? [...leaders, ...facts.flatMap(listCrashing)] : [];
  const off = missing.filter((sid) => !runAtFirst.includes(sid));

  const added = missing.map((sid) => (off.includes(sid) ? { sid } : { sid, zxid: unknownZxid }));
  const servers = [...serversIn(list.data), ...added].sort((a, b) => Number(a.sid) - Number(b.sid));
  const sids = servers.map(({ sid }) => Number(sid));
  const down = [...new Set([...known.down, ...off])];
  const up = sids.filter((sid) => !down.includes(sid));
  let states = list.states ?? { down: [] };
  if (down.length > 0) states = hasLeader ? { down } : { down, up };

  // A note shows the same change as flags.
  const turnOff: StepFlag = hasLeader ? { flag: "fail", text: off.join(",") } : { flag: "start", text: up.join("+") };
  const flags = { servers: counted ? String(counted.length) : sids.join(","), steps: off.length > 0 ? [turnOff] : [] };
  return {
    ...list,
    data: { ...fieldsOf(list), servers },
    states,
    notices: mergeNotices(list.notices, [{ kind: "read-as", args: flagsToArgv(flags, {}) }]),
    place: (path, key) => list.place(toPathInList(path, sids, known.sids), key),
  };
}

export function findKnownServers(list: Description): KnownServers {
  const { leader } = fieldsOf(list);
  const servers = serversIn(list.data);
  // If all servers are down, the sentences tell how they start.
  const areAllDown = leader === undefined && list.states?.up?.length === 0;
  return {
    sids: servers.map(({ sid }) => Number(sid)),
    leader: typeof leader === "number" ? leader : undefined,
    down: areAllDown ? [] : (list.states?.down ?? []),
    zxids: servers.map(({ zxid }) => zxid),
    epochs: servers.map(({ epoch }) => epoch),
  };
}

/** "There are 5 servers" means the sids 1 to 5, if the list has only some of those. */
function listCountedSids(facts: readonly Fact[], listedSids: readonly number[]): number[] | undefined {
  const counts = facts.flatMap((fact) => (fact.says === "count" ? [fact.count] : []));
  const count = Math.min(Math.max(0, ...counts), maxProseServers);
  const listsSome = count > listedSids.length && listedSids.every((sid) => sid >= 1 && sid <= count);
  return listsSome ? Array.from({ length: count }, (_, index) => index + 1) : undefined;
}

export function listInitialLeaders(fact: Fact): number[] {
  return fact.says === "leader" && !fact.isOutcome ? [fact.sid] : [];
}

function listCrashing(fact: Fact): readonly number[] {
  return fact.says === "event" && fact.event === "fail" ? fact.who.sids : [];
}

/** Adding servers has changed their indexes. An error in an added server points at the whole list. */
function toPathInList(path: Path, sids: readonly number[], listedSids: readonly number[]): Path {
  const [field, index] = path;
  if (field !== "servers" || typeof index !== "number") return path;
  const indexInList = listedSids.indexOf(Number(sids[index]));
  return indexInList === -1 ? [] : path.with(1, indexInList);
}
