import type { ForeignProtocol } from "../model/finding-types/handshake.ts";

const methods = /^(?:GET |POST|HEAD|PUT |OPTI|CONN|DELE|PATC|TRAC|PRI |HTTP)/;

/** A server logs the first bytes of a bad request as a signed decimal number: "GET " becomes 1195725856. */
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
