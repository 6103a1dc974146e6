import type { Fault } from "../../errors/error-codes.ts";
import { show, showScalar } from "../../errors/quote.ts";
import { hexZxid, maxEpoch, maxZxid, parseZxid } from "../../zxid.ts";

/** What is wrong with a value of a description that is no zxid. */
export function zxidFault(value: unknown): Fault {
  switch (parseZxid(value)) {
    case "tooLarge":
      // Of a large number all digits, not 1e+30.
      return ["largeZxid", showScalar(typeof value === "number" ? BigInt(value) : value), hexZxid(maxZxid)];
    case "largeHalf":
      return ["largeHalf", showScalar(value), maxEpoch];
    case "inexact":
      return inexactZxid(BigInt(value as number));
    default:
      return ["expected", ["zxid"], show(value)];
  }
}

/** The advice for an integer that a JSON number does not hold exactly. */
export function inexactZxid(value: bigint): Fault {
  return ["inexactZxid", String(value), hexZxid(value)];
}
