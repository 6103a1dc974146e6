import * as v from "valibot";
import { count, sid, time as t } from "../../../trace/format/common-field-schemas.ts";
import { znodeSchemas } from "../../zookeeper-clients/schemas/trace-event-schemas.ts";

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
