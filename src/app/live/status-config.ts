/** Reads a zoo.cfg for `status`. It is a separate module, so that a connect string does not load the importers. */
import type { Membership } from "../../live/membership.ts";
import type { Target } from "../../live/targets.ts";
import { readZooCfgTargets } from "../../live/zoo-cfg-targets.ts";
import { readProperties } from "../../parsers/properties.ts";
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
  // A dynamic configuration file has no timing, and the defaults of a scenario are not the servers' values.
  const hasTiming = readProperties(text).some(({ key }) => key === "syncLimit");
  return {
    targets: readZooCfgTargets(text, file, tls),
    membership: {
      members: servers,
      votersOnly: false,
      ...(hasTiming && { timing: { tickTime, initLimit, syncLimit } }),
    },
  };
}
