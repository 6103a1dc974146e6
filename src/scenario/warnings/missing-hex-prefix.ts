import { isMapping } from "../../formats/object-type-guards.ts";

/** 100000008 is probably hexadecimal, as in ZooKeeper's file names. In decimal, it is over 100 million writes. */
const looksHexadecimal = /^[1-9]\d?0\d{7}$/;

export function findMissingHexPrefix(data: unknown): string | undefined {
  const servers = isMapping(data) && Array.isArray(data["servers"]) ? data["servers"] : [];
  const zxids = servers.map((server: unknown) => (isMapping(server) ? server["zxid"] : undefined));
  return zxids
    .filter((zxid) => typeof zxid === "number" || typeof zxid === "bigint")
    .map(String)
    .find((zxid) => looksHexadecimal.test(zxid));
}
