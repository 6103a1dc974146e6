import { run } from "../../cli/fake-io.ts";

export async function explain(scenario: object, ...options: string[]): Promise<string> {
  const { out } = await run(["explain", "run.json", ...options], { files: { "run.json": JSON.stringify(scenario) } });
  return out.replace(/\s+/g, " ");
}

export const underS1 = (...steps: object[]) => ({ servers: 5, leader: 1, steps });
export const via = (sid: number, n = 1) => ({ write: { n, via: sid } });
export const split = {
  partition: [
    [1, 2],
    [3, 4, 5],
  ],
};
