/** Reads a zoo.cfg for `status`. It is a separate module, so that a connect string does not load the importers. */
import type { Membership } from "../../live/membership.ts";
import type { Target } from "../../live/targets.ts";
import { hasTiming, readZooCfgTargets } from "../../live/zoo-cfg-targets.ts";
import { readZooCfg } from "../../scenario/importers/config/zoo-cfg.ts";
import type { Io } from "../files/io.ts";
import { readInputText } from "../input/load-scenario.ts";
import { normalize } from "../protocols/scenarios.ts";

export async function readStatusConfig(
  file: string,
  tls: boolean,
  io: Io,
): Promise<{ readonly targets: readonly Target[]; readonly membership: Membership }> {
  const text = await readInputText(file, io);
  const { servers, timing } = normalize(readZooCfg(text, file));
  const { tickTime, initLimit, syncLimit } = timing;
  return {
    targets: readZooCfgTargets(text, file, tls),
    membership: {
      members: servers,
      votersOnly: false,
      // The default timing of a scenario must not be reported as the servers' timing.
      ...(hasTiming(text) && { timing: { tickTime, initLimit, syncLimit } }),
    },
  };
}
