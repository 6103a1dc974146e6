import { run } from "../../../cli/fake-io.ts";

/** Runs a command with `scenario` as my.yaml, and returns its output joined into one line. */
export async function runAndJoinLines(command: readonly string[], scenario = ""): Promise<string> {
  const { out } = await run(command, { files: { "my.yaml": scenario } });
  return out.replace(/\s+/g, " ");
}

export const full = ["explain", "my.yaml", "--full"];
