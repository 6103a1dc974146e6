/** Detects hexadecimal zxids without the `0x` prefix, as they appear in ZooKeeper's file names. */
import { isMapping } from "../../formats/object-type-guards.ts";

/**
 * Matches a zxid such as 100000008, which is probably hexadecimal without its `0x` (epoch 1, counter 8). Read as a
 * decimal number, it would mean over 100 million writes.
 */
const looksHexadecimal = /^[1-9]\d?0\d{7}$/;

/** Returns the first numeric zxid in a scenario that was probably meant as hexadecimal. */
export function findMissingHexPrefix(data: unknown): string | undefined {
  const servers = isMapping(data) && Array.isArray(data["servers"]) ? data["servers"] : [];
  const zxids = servers.map((server: unknown) => (isMapping(server) ? server["zxid"] : undefined));
  return zxids
    .filter((zxid) => typeof zxid === "number" || typeof zxid === "bigint")
    .map(String)
    .find((zxid) => looksHexadecimal.test(zxid));
}
