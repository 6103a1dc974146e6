import { describe, expect, test } from "vitest";
import { run, runAndGetErrors } from "../fake-io.ts";

describe("an internal error", () => {
  const boom = () => Object.assign(new Error("boom\n\u001b[31m"), { stack: "Error: boom\n    at somewhere" });

  test("is reported in one line, with exit code 3", async () => {
    expect(await run(["scenarios"], { stdoutError: boom() })).toMatchObject({
      code: 3,
      err: "zk-elect: internal error: boom \\u001b[31m (set ZK_ELECT_DEBUG=1 to see the stack trace)\n",
    });
  });

  test("has a stack with ZK_ELECT_DEBUG=1", async () => {
    const { code, err } = await run(["scenarios"], { stdoutError: boom(), env: { ZK_ELECT_DEBUG: "1" } });
    expect(code).toBe(3);
    expect(err.split("\n").slice(1)).toEqual(["Error: boom", "    at somewhere", ""]);
  });

  test("is distinct from bad input, which never shows a stack", async () => {
    expect(await runAndGetErrors(["simulate", "nowhere.yaml"], { env: { ZK_ELECT_DEBUG: "1" } })).toEqual([
      'no scenario or file "nowhere.yaml"; zk-elect scenarios lists the built-in ones',
    ]);
  });
});
