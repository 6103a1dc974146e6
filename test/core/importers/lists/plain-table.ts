/** The same three servers in several layouts, for tests that change one thing. */
import { expect } from "vitest";
import { run } from "../../../cli/fake-io.ts";

export const csv = "sid,zxid\n1,8\n2,9\n3,7\n";
export const yaml = "zxids: [8, 9, 7]";

export async function notesOf(stdin: string): Promise<string> {
  const { code, err } = await run(["simulate", "-"], { stdin });
  expect(code, err).toBe(0);
  return err;
}
