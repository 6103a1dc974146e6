import type { Path } from "../../errors/field-path.ts";
import { InputError, type InputLocation, type LocatedError } from "../../errors/input-error.ts";
import { summarizeSids } from "../../errors/quote-value.ts";
import type { Cluster, Server } from "../model/cluster.ts";
import type { ProtocolExtensions } from "../model/protocol-specific-fields.ts";
import { type Change, formatChange } from "../model/what-if-change.ts";
import { normalize } from "../normalize/normalize.ts";
import { serializeCluster } from "../normalize/to-json.ts";
import { applyChangesToSteps } from "./change-steps.ts";
import { whatIfFlag } from "./parse-changes.ts";

/** Drops `expect`, `title` and `source`, which describe the original. Throws an InputError if the result is invalid. */
export function applyChanges(cluster: Cluster, changes: readonly Change[], extensions: ProtocolExtensions): Cluster {
  const { title, source, expect, ...rest } = cluster;
  checkServers(cluster, changes);
  const servers = cluster.servers.map((server) => changeServer(server, changes));
  const steps = applyChangesToSteps(cluster, changes);
  const place = (path: Path): InputLocation => ({ path: describeChangeAt(path, servers, changes) ?? whatIfFlag });
  return normalize({ data: serializeCluster({ ...rest, servers, steps }), faults: [], place }, extensions);
}

function checkServers({ servers }: Cluster, changes: readonly Change[]): void {
  const known = servers.map(({ sid }) => sid);
  const faults: LocatedError[] = [];
  for (const change of changes) {
    const named = change.field === "start" ? change.order.flat() : [change.sid];
    for (const sid of named) {
      if (known.includes(sid)) continue;
      faults.push({ path: `${whatIfFlag}: ${formatChange(change)}`, fault: ["noServer", sid, summarizeSids(known)] });
    }
  }
  if (faults.length > 0) throw new InputError(faults);
}

function changeServer(server: Server, changes: readonly Change[]): Server {
  const own = changes.filter((change) => change.field !== "start" && change.sid === server.sid);
  const becomesObserver = own.some((change) => change.field === "role" && change.value === "observer");
  const { weight, group, ...withoutWeightAndGroup } = server;
  const values = own.flatMap((change) => ("value" in change ? [[change.field, change.value] as const] : []));
  return updateDependentFields(
    { ...(becomesObserver ? withoutWeightAndGroup : server), ...Object.fromEntries(values) },
    server,
  );
}

function updateDependentFields(changed: Server, before: Server): Server {
  const { log, snapshot, ...others } = changed;
  const acceptedEpoch =
    before.acceptedEpoch === before.epoch ? changed.epoch : Math.max(before.acceptedEpoch, changed.epoch);
  return { ...(changed.zxid === before.zxid ? changed : others), acceptedEpoch };
}

/** Returns a label such as "--what-if: 4.zxid=9" if a change set the field. */
function describeChangeAt(
  [list, index, field]: Path,
  servers: readonly Server[],
  changes: readonly Change[],
): string | undefined {
  if (list !== "servers" || typeof index !== "number") return undefined;
  const sid = servers[index]?.sid;
  const change = changes.find((one) => one.field === field && "sid" in one && one.sid === sid);
  return change && `${whatIfFlag}: ${formatChange(change)}`;
}
