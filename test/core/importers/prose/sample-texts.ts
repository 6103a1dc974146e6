/** Lists and sentences that several tests begin with, and what they mean. */
import { run } from "../../../cli/fake-io.ts";

export const list = "S1 (1, 8), S2 (2, 9), S3 (3, 9)";
export const plainScenario = "servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 9 }, { sid: 3, zxid: 9 }]\n";
export const scenarioWithLeader = `${plainScenario}leader: 3\n`;
export const scenarioWithCrash = `${scenarioWithLeader}steps: [{ fail: [3] }]\n`;

export const table = "| sid | zxid |\n|--|--|\n| 1 | 8 |\n| 2 | 9 |\n| 3 | 9 |\n";

export async function leaderOf(stdin: string): Promise<number | null | undefined> {
  const { code, out } = await run(["simulate", "-", "--json"], { stdin });
  return code === 2 ? undefined : JSON.parse(out.trim().split("\n").at(-1) ?? "").leader;
}
