import { epochOf, pairZxid, parseZxid } from "../../zxid.ts";
import type { Report } from "../model/description.ts";
import type { ServerData } from "../schema/cluster-schema.ts";

/** 100000008 is probably hexadecimal, as in ZooKeeper's file names. In decimal, it is over 100 million writes. */
export function looksHexadecimal(zxid: unknown): boolean {
  return /^[1-9]\d?0\d{7}$/.test(String(zxid));
}

/** If all zxids lack the `0x`, both readings put them in the same order. If only some do, the reading picks the leader. */
export function checkBareHex(servers: readonly ServerData[], report: Report): void {
  const epochs = servers.map(({ zxid }) => readEpoch(zxid));
  // YAML has already turned an unquoted `0x100000009` into a number, so only its epoch shows the prefix.
  const hasOtherForm = servers.some(({ zxid }) => /^0x/i.test(String(zxid)) || readEpoch(zxid) > 0);
  for (const [index, { zxid }] of servers.entries()) {
    if (!looksHexadecimal(zxid)) continue;
    // From 2^32 on, a decimal zxid is realistic too: the AdminServer prints such numbers.
    const mayBeHex = readEpoch(zxid) === 0 ? hasOtherForm : epochs.includes(readEpoch(`0x${zxid}`));
    if (!mayBeHex) continue;
    report({ path: ["servers", index, "zxid"], fault: ["hexOrDecimal", String(zxid), pairZxid(BigInt(String(zxid)))] });
  }
}

/** 0 for a zxid that is unknown. */
function readEpoch(written: unknown): number {
  const zxid = parseZxid(written);
  return typeof zxid === "bigint" ? epochOf(zxid) : 0;
}
