import { run } from "../../cli/fake-io.ts";

export async function simulate(stdin: string, ...flags: string[]) {
  const { code, out, err } = await run(["simulate", "-", "--json", ...flags], { stdin });
  return { leader: code === 0 ? JSON.parse(out.trim().split("\n").at(-1) ?? "").leader : undefined, err };
}
