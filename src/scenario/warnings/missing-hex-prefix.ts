/** Zxids in hexadecimal, as ZooKeeper names its files with them, that lack the prefix by which they would be read so. */
import { isMapping } from "../../parsers/plain-data.ts";

/** An epoch, and a counter of eight digits that begins with 0: as a decimal number that is a hundred million writes. */
const looksHexadecimal = /^[1-9]\d?0\d{7}$/;

/** The first number among the zxids of a description that looks so. */
export function findMissingHexPrefix(data: unknown): string | undefined {
  const servers = isMapping(data) && Array.isArray(data["servers"]) ? data["servers"] : [];
  const zxids = servers.map((server: unknown) => (isMapping(server) ? server["zxid"] : undefined));
  return zxids
    .filter((zxid) => typeof zxid === "number" || typeof zxid === "bigint")
    .map(String)
    .find((zxid) => looksHexadecimal.test(zxid));
}
