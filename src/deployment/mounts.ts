/** Detects volumes that affect the configuration or the id of a server. */

import { fieldsOf } from "../parsers/plain-data.ts";

/** Returns whether any volume may hold configuration, even one that the image fills at its first start. */
export function mayHoldConfig(volumes: unknown): boolean {
  return /zoo\.cfg|\/conf\b|\.properties/.test(JSON.stringify(volumes ?? ""));
}

const configFile = /\/(?:zoo\.cfg|zookeeper\.properties\.template)$/;

/**
 * Returns whether a volume supplies zoo.cfg: as a file, or in a folder of the host. The image then does not write it.
 */
export function suppliesConfig(volumes: unknown): boolean {
  return (Array.isArray(volumes) ? volumes : []).some((volume) => {
    const [, from = "", to = ""] = /^(.*):(\/[^:]*)(?::[\w,]+)?$/.exec(String(volume)) ?? [];
    const { source = from, target = to } = fieldsOf(volume);
    return configFile.test(String(target)) || (/\/conf\/?$/.test(String(target)) && /[./~$\\]/.test(String(source)));
  });
}
