import * as v from "valibot";
import { InputError } from "../../../errors/input-error.ts";
import type { Cluster } from "../../../scenario/model/cluster.ts";
import { maxServers } from "../../../scenario/model/limits.ts";
import type { ProtocolExtension } from "../../../scenario/model/protocol-specific-fields.ts";
import { findStepCommands, findUnknownSids } from "../../../scenario/normalize/validate-scenario-steps.ts";
import {
  expectedMessage,
  integer,
  listSchema,
  objectSchema,
  optional,
  sid,
} from "../../../scenario/schema/valibot-helpers.ts";
import { serverOnlySettings } from "../../zookeeper-clients/schemas/ignored-scenario-fields.ts";
import { type CuratorOptions, defaultSessionTimeoutMs } from "../algorithm/state-and-option-types.ts";

const recipe = v.picklist(
  ["LeaderLatch", "LeaderSelector"],
  expectedMessage(["either", "LeaderLatch", "LeaderSelector"]),
);

const shape = objectSchema(["objectSuchAs", "{ recipe: LeaderSelector }"], {
  recipe: optional(
    recipe,
    "The recipe, as in Curator 5.9. LeaderLatch (default): a server leads until it closes its latch. LeaderSelector: the servers lead in turns",
  ),
  sessionTimeout: optional(
    integer(300, 600_000, "milliseconds"),
    "Session timeout in ms; default 40000. Curator asks for 60000, and a ZooKeeper server with tickTime 2000 grants 4000 to 40000 (2 to 20 ticks)",
  ),
  turnMs: optional(
    integer(1, 600_000, "milliseconds"),
    "LeaderSelector: how long takeLeadership lasts, in ms; default 1000",
  ),
  autoRequeue: optional(
    v.boolean(expectedMessage(["either", "true", "false"])),
    "LeaderSelector: whether a server rejoins the queue after its turn; default true (Curator's own default is false)",
  ),
});

/** The options and commands that Curator adds to the scenario format. */
export const curatorExtension: ProtocolExtension<CuratorOptions> = {
  schema: shape,
  options: (data, cluster) => {
    validateCloseCommands(cluster);
    const given = data as v.InferOutput<typeof shape> | undefined;
    return {
      recipe: "LeaderLatch",
      sessionTimeout: defaultSessionTimeoutMs,
      turnMs: 1000,
      autoRequeue: true,
      ...given,
    };
  },
  commands: { close: { argument: listSchema(sid, ["sidList", "[3]"], maxServers) } },
  ignores: serverOnlySettings,
};

/**
 * Validates the `close` commands.
 *
 * @throws InputError listing each sid that is not in the cluster
 */
function validateCloseCommands({ steps, servers }: Cluster): void {
  const faults = findStepCommands(steps, "close").flatMap(({ argument, path }) =>
    findUnknownSids(path, argument as number[], servers),
  );
  if (faults.length > 0) throw new InputError(faults);
}
