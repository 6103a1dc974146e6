/** Keeps from unpacking without end what was made to fill memories and disks. */
import type { Fault } from "../problems/fault.ts";
import { InputError } from "../problems/input-error.ts";
import { isTooMuch } from "./unpack-limit.ts";
import { unpacked } from "./unpacked.ts";

/**
 * The bytes, unpacked.
 *
 * @param fault of what unpacks to more than logs do, of a file of that name
 * @throws {InputError} as soon as it does
 */
export async function* bounded(
  packed: AsyncIterable<Uint8Array>,
  file: string,
  fault: Fault,
  unpack: typeof unpacked = unpacked,
): AsyncGenerator<Uint8Array> {
  let [taken, made] = [0, 0];
  const counted = async function* () {
    for await (const piece of packed) {
      taken += piece.length;
      yield piece;
    }
  };
  for await (const piece of unpack(counted())) {
    made += piece.length;
    if (isTooMuch(made, taken)) throw new InputError([{ file, fault }]);
    yield piece;
  }
}
