import type { ErrorCode } from "../../errors/error-codes.ts";
import { describeValue, formatScalar } from "../../errors/quote-value.ts";
import { hexZxid, maxEpoch, maxZxid, parseZxid } from "../../zxid.ts";

export function invalidZxidErrorCode(value: unknown): ErrorCode {
  switch (parseZxid(value)) {
    case "tooLarge":
      // A bigint shows all its digits, and not "1e+30".
      return ["largeZxid", formatScalar(typeof value === "number" ? BigInt(value) : value), hexZxid(maxZxid)];
    case "largeHalf":
      return ["largeHalf", formatScalar(value), maxEpoch];
    case "inexact":
      return inexactZxidErrorCode(BigInt(value as number));
    default:
      return ["expected", ["zxid"], describeValue(value)];
  }
}

export function inexactZxidErrorCode(value: bigint): ErrorCode {
  return ["inexactZxid", String(value), hexZxid(value)];
}
