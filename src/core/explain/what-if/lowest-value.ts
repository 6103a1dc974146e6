/**
 * Finds the lowest value that wins, above one that loses and up to one that wins. Each question costs a simulation, and
 * the answer is usually just above the losing value, or the start of an epoch. Halving alone would ask over 30 times.
 */
import { epochOf, makeZxid } from "../../zxid.ts";

type Wins = (value: bigint) => boolean;

/** The distances from the losing value that are tried before halving. */
const firstDistances = [1n, 2n, 4n, 16n, 256n, 65_536n];

/** After the near values comes the one below `winning`. If that loses too, there is nothing left to halve. */
export function findLowestNumber(losing: bigint, winning: bigint, wins: Wins): bigint {
  let low = losing;
  let high = winning;
  const guesses = [...firstDistances.map((distance) => losing + distance), winning - 1n];
  while (high - low > 1n) {
    const guess = guesses.find((value) => value > low && value < high) ?? (low + high) / 2n;
    if (wins(guess)) high = guess;
    else low = guess;
  }
  return high;
}

/** Finds the epoch first, and then the counter. */
export function findLowestZxid(losing: bigint, winning: bigint, wins: Wins): bigint {
  const startOf = (epoch: bigint) => makeZxid(Number(epoch));
  const firstEpoch = BigInt(epochOf(losing));
  const lastEpoch = BigInt(epochOf(winning));
  const nextEpoch = findLowestNumber(firstEpoch, lastEpoch + 1n, (epoch) => wins(startOf(epoch)));
  const epoch = nextEpoch - 1n;
  const low = epoch === firstEpoch ? losing : startOf(epoch);
  const high = epoch === lastEpoch ? winning : startOf(nextEpoch);
  return findLowestNumber(low, high, wins);
}
