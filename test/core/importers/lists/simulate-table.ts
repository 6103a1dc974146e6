import { run } from "../../../cli/fake-io.ts";

export async function simulate(stdin: string, ...flags: string[]) {
  const { code, out, err } = await run(["simulate", "-", "--json", ...flags], { stdin });
  const note = err.replace(/.*by default, the servers start together.*\n/, "");
  return { leader: code === 0 ? JSON.parse(out.trim().split("\n").at(-1) ?? "").leader : "refused", note };
}

/** S3 wins if it runs, and otherwise S1. */
export function withColumn(heading: string, others: string, third: string): string {
  return `sid,zxid,${heading}\n1,8,${others}\n2,7,${others}\n3,9,${third}\n`;
}
