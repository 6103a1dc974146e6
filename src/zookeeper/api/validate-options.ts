import { InputError } from "../../errors/input-error.ts";
import { summarizeSids } from "../../errors/quote-value.ts";
import { maxOf } from "../../trace/cluster/min-max.ts";

/**
 * Checks the servers given with `--server`.
 *
 * @throws InputError if one of them is not configured
 */
export function checkServers(asked: readonly number[], servers: readonly { readonly sid: number }[]): void {
  const known = servers.map(({ sid }) => sid);
  const unknown = asked.filter((sid) => !known.includes(sid));
  if (unknown.length === 0) return;
  throw new InputError(unknown.map((sid) => ({ path: "--server", fault: ["noServer", sid, summarizeSids(known)] })));
}

/**
 * Checks that at least one round in the requested range exists.
 *
 * @param rounds the existing rounds, in any order
 * @throws InputError if none of the requested rounds exists
 */
export function checkRounds(
  asked: { readonly from: number; readonly to: number } | undefined,
  rounds: readonly number[],
  path: "--round" | "--rounds",
): void {
  if (!asked || rounds.some((round) => round >= asked.from && round <= asked.to)) return;
  throw new InputError([{ path, fault: ["noRound", asked.from, Math.max(0, maxOf(rounds))] }]);
}
