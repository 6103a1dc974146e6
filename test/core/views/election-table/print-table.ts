/** Runs `simulate`, and returns the table that it prints. */
import { expect } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { randomPlainScenario } from "../../referee/scenarios.ts";

export async function print(flags: string, stdin = ""): Promise<string> {
  const { code, out, err } = await run(["simulate", ...flags.split(" "), "--no-color"], { stdin, columns: 80 });
  expect(code, err).toBe(0);
  return out;
}

export const printRandom = (seed: number, flags: string) =>
  print(`- ${flags}`, JSON.stringify(randomPlainScenario(seed)));
