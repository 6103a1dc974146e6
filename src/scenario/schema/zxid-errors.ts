import type { ErrorCode } from "../../errors/error-codes.ts";
import { describeValue, formatScalar } from "../../errors/quote.ts";
import { hexZxid, maxEpoch, maxZxid, parseZxid } from "../../zxid.ts";

/** What is wrong with a value of a description that is no zxid. */
export function invalidZxidErrorCode(value: unknown): ErrorCode {
  switch (parseZxid(value)) {
    case "tooLarge":
      // Of a large number all digits, not 1e+30.
      return ["largeZxid", formatScalar(typeof value === "number" ? BigInt(value) : value), hexZxid(maxZxid)];
    case "largeHalf":
      return ["largeHalf", formatScalar(value), maxEpoch];
    case "inexact":
      return inexactZxidErrorCode(BigInt(value as number));
    default:
      return ["expected", ["zxid"], describeValue(value)];
  }
}

/** The advice for an integer that a JSON number does not hold exactly. */
export function inexactZxidErrorCode(value: bigint): ErrorCode {
  return ["inexactZxid", String(value), hexZxid(value)];
}
