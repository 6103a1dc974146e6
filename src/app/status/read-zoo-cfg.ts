/** Loaded on demand, so that the zoo.cfg parser is loaded only if the user passes a file. */

import { readZooCfg } from "../../scenario/importers/config/zoo-cfg.ts";
import type { Target } from "../../status/parse-addresses.ts";
import type { Membership } from "../../status/parse-ensemble-members.ts";
import { hasTiming, readZooCfgTargets } from "../../status/zoo-cfg.ts";
import type { Io } from "../files/io.ts";
import { readInputText } from "../input/load-scenario.ts";
import { normalize } from "../protocols/parse-scenario.ts";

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
      // Without timing settings, as in zoo.cfg.dynamic, the parser's defaults may not be what the servers use.
      ...(hasTiming(text) && { timing: { tickTime, initLimit, syncLimit } }),
    },
  };
}
