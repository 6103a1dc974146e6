import * as v from "valibot";
import { count, sid, time as t } from "../../core/trace/format/common-field-schemas.ts";

export const znodeSchemas = [
  v.looseObject({
    type: v.literal("session"),
    t,
    sid,
    session: count,
    change: v.picklist(["opened", "disconnected", "expired", "closed"]),
    dropped: count,
    held: count,
  }),
  v.looseObject({
    type: v.literal("znode"),
    t,
    path: v.string(),
    change: v.picklist(["created", "deleted", "changed"]),
    owner: v.nullable(sid),
    session: v.nullable(count),
    data: v.string(),
    version: count,
    why: v.picklist(["request", "session-expired", "session-closed"]),
    by: v.nullable(sid),
  }),
  v.looseObject({
    type: v.literal("watch"),
    t,
    sid,
    session: count,
    path: v.string(),
    on: v.picklist(["data", "children"]),
    change: v.picklist(["set", "fired", "removed"]),
    event: v.optional(v.picklist(["created", "deleted", "changed", "children"])),
    held: count,
  }),
  v.looseObject({
    type: v.literal("refused"),
    t,
    sid,
    request: v.picklist(["create", "set", "delete", "get", "children"]),
    path: v.string(),
    reason: v.picklist(["exists", "none", "version", "children"]),
    owner: v.nullable(sid),
  }),
] as const;

/** The CSV columns for the ZooKeeper service's events and messages, as input for `buildCsvColumns`. */
export const znodeColumns = `sid from to reason session change dropped held path owner data version why by on event request kind
  content.timeoutMs content.session content.path content.data content.ephemeral content.sequential content.version content.watch
  content.asked content.znode.path content.znode.owner content.znode.session content.znode.data content.znode.version
  content.znode.czxid content.request content.reason content.names content.change`;
