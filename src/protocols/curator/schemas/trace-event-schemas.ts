import * as v from "valibot";
import { count, sid, time as t } from "../../../trace/format/common-field-schemas.ts";
import { znodeSchemas } from "../../zookeeper-clients/schemas/trace-event-schemas.ts";

export const curatorSchemas = [
  ...znodeSchemas,
  v.looseObject({
    type: v.literal("queue"),
    t,
    places: v.array(v.looseObject({ sid, znode: v.string() })),
    held: count,
  }),
  v.looseObject({ type: v.literal("turn"), t, sid, change: v.picklist(["begins", "ends", "interrupted"]) }),
] as const;
