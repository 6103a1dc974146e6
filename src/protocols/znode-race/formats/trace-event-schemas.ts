import * as v from "valibot";
import { count, sid, time as t } from "../../../trace/format/schema-fields.ts";
import { znodeSchemas } from "../../zookeeper-based/formats/trace-event-schemas.ts";

export const raceSchemas = [
  ...znodeSchemas,
  v.looseObject({
    type: v.literal("view"),
    t,
    sid,
    partition: count,
    leader: v.nullable(sid),
    why: v.picklist(["created", "read", "watch", "session-expired"]),
  }),
  v.looseObject({ type: v.literal("holds"), t, watches: count }),
] as const;
