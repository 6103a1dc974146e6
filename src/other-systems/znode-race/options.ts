import type * as v from "valibot";
import type { ProtocolExtension } from "../../core/scenario/model/protocol-specific-fields.ts";
import { integer, objectSchema, optional } from "../../core/scenario/schema/valibot-helpers.ts";
import { serverOnlySettings } from "../zookeeper-clients/options.ts";
import type { RaceOptions } from "./model.ts";

const partitions = integer(1, 10_000);
const sessionTimeout = integer(300, 600_000, "milliseconds");

const shape = objectSchema(["objectSuchAs", "{ partitions: 1000 }"], {
  partitions: optional(
    partitions,
    "Number of partitions, each with its own leader and a replica on every server; default 1",
  ),
  sessionTimeout: optional(sessionTimeout, "Session timeout in ms; default 6000"),
});

export const znodeRaceExtension: ProtocolExtension<RaceOptions> = {
  schema: shape,
  options: (data) => ({ partitions: 1, sessionTimeout: 6000, ...(data as v.InferOutput<typeof shape> | undefined) }),
  ignores: serverOnlySettings,
};
