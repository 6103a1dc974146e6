import { isLoopback, isWildcard } from "../../../core/formats/hosts.ts";
import type { FailureCount } from "../evidence/server-log/failure-counts.ts";
import { resolvedAddress } from "../parse/addresses.ts";
import type { Facts } from "./facts.ts";

/** The last line in which a server logs its election address. */
export function lastListenLine(sid: number, { tallies }: Pick<Facts, "tallies">): FailureCount | undefined {
  const own = tallies.of("listens").filter((one) => one.sid === sid);
  return own.sort((a, b) => (a.last.ms ?? 0) - (b.last.ms ?? 0)).at(-1);
}

/** Returns the new address of `peer` if its host name now has another IP address than the one that was tried. */
export function findChangedAddress(peer: number, triedAddress: string, facts: Pick<Facts, "tallies">): string | null {
  const latest = lastListenLine(peer, facts)?.args["address"] ?? "";
  const [, name, address = ""] = resolvedAddress.exec(latest) ?? [];
  const [, calledName, calledAddress] = resolvedAddress.exec(triedAddress) ?? [];
  const isElsewhere = name !== undefined && name === calledName && address !== calledAddress;
  return isElsewhere && !isWildcard(address) && !isLoopback(address) ? latest : null;
}
