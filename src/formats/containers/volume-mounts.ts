/** Detects volumes that affect the configuration or the id of a server. */

import { fieldsOf } from "../object-type-guards.ts";

/**
 * Returns true if one of a container's volumes may contain ZooKeeper's configuration. Any volume mounted at `/conf`
 * counts, because it may still hold the zoo.cfg from an earlier start.
 */
export function mayHoldConfig(volumes: unknown): boolean {
  return /zoo\.cfg|\/conf\b|\.properties/.test(JSON.stringify(volumes ?? ""));
}

const configFile = /\/(?:zoo\.cfg|zookeeper\.properties\.template)$/;

/**
 * Returns whether a container's mounted volumes supply zoo.cfg, as a file or in a host folder. If so, the Docker image
 * does not generate a zoo.cfg.
 */
export function suppliesConfig(volumes: unknown): boolean {
  return (Array.isArray(volumes) ? volumes : []).some((volume) => {
    const [, from = "", to = ""] = /^(.*):(\/[^:]*)(?::[\w,]+)?$/.exec(String(volume)) ?? [];
    const { source = from, target = to } = fieldsOf(volume);
    return configFile.test(String(target)) || (/\/conf\/?$/.test(String(target)) && /[./~$\\]/.test(String(source)));
  });
}
