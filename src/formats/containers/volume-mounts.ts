import { fieldsOf } from "../object-type-guards.ts";

/** Any volume at `/conf` counts, because it may still hold the zoo.cfg of an earlier start. */
export function mayHoldConfig(volumes: unknown): boolean {
  return /zoo\.cfg|\/conf\b|\.properties/.test(JSON.stringify(volumes ?? ""));
}

const configFile = /\/(?:zoo\.cfg|zookeeper\.properties\.template)$/;

/** If so, the image does not generate a zoo.cfg. */
export function suppliesConfig(volumes: unknown): boolean {
  return (Array.isArray(volumes) ? volumes : []).some((volume) => {
    const [, from = "", to = ""] = /^(.*):(\/[^:]*)(?::[\w,]+)?$/.exec(String(volume)) ?? [];
    const { source = from, target = to } = fieldsOf(volume);
    return configFile.test(String(target)) || (/\/conf\/?$/.test(String(target)) && /[./~$\\]/.test(String(source)));
  });
}
