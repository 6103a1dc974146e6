/** What somebody speaks who does not speak ZooKeeper: the server takes the first bytes for a number, and logs that. */
import type { ForeignProtocol } from "../model/findings/connections.ts";

const methods = /^(?:GET |POST|HEAD|PUT |OPTI|CONN|DELE|PATC|TRAC|PRI |HTTP)/;

/**
 * @param number of 4 or 8 bytes, as a server logs it: signed, in decimal digits
 * @returns undefined where it may be a number after all
 */
export function detectProtocol(number: string, bytes: 4 | 8): ForeignProtocol | undefined {
  if (!/^-?\d{1,20}$/.test(number)) return undefined;
  const begin = Number(BigInt.asUintN(bytes * 8, BigInt(number)) >> BigInt((bytes - 4) * 8));
  const all = [24, 16, 8, 0].map((shift) => (begin >>> shift) & 0xff);
  // The header of a record that begins a handshake, or turns one away, and the major version of SSL 3 and all of TLS.
  if ((all[0] === 0x16 || all[0] === 0x15) && all[1] === 3) return "tls";
  if (!all.every((byte) => byte >= 0x20 && byte < 0x7f)) return undefined;
  const text = String.fromCharCode(...all);
  if (methods.test(text)) return "http";
  return text === "SSH-" ? "ssh" : "text";
}
