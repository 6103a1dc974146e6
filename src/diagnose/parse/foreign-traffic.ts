/**
 * Detects programs that send another protocol, such as HTTP, to a ZooKeeper port. The server reads the first bytes of
 * such a request as a number, and logs that number in its error.
 */
import type { ForeignProtocol } from "../model/finding-types/connection-problems.ts";

const methods = /^(?:GET |POST|HEAD|PUT |OPTI|CONN|DELE|PATC|TRAC|PRI |HTTP)/;

/**
 * Detects HTTP, TLS, SSH or plain text on a ZooKeeper port. A server logs the first bytes of a bad request as a number:
 * "GET " becomes 1195725856. Returns undefined if the number matches none of these protocols.
 *
 * @param number the bytes as a signed decimal number
 */
export function detectProtocol(number: string, bytes: 4 | 8): ForeignProtocol | undefined {
  if (!/^-?\d{1,20}$/.test(number)) return undefined;
  const begin = Number(BigInt.asUintN(bytes * 8, BigInt(number)) >> BigInt((bytes - 4) * 8));
  const all = [24, 16, 8, 0].map((shift) => (begin >>> shift) & 0xff);
  // A TLS handshake starts with byte 0x16 and an alert with 0x15. The next byte is the major version, 3.
  if ((all[0] === 0x16 || all[0] === 0x15) && all[1] === 3) return "tls";
  if (!all.every((byte) => byte >= 0x20 && byte < 0x7f)) return undefined;
  const text = String.fromCharCode(...all);
  if (methods.test(text)) return "http";
  return text === "SSH-" ? "ssh" : "text";
}
