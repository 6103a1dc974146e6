import { afterAll, expect, test } from "vitest";
import { InputError, setErrorFormatter, TraceError } from "../../../src/core/errors/input-error.ts";
import { formatErrorCode } from "../../../src/core/messages/format-error.ts";

afterAll(() => setErrorFormatter(formatErrorCode));

test("an error has its location and uses the installed formatter", () => {
  setErrorFormatter(([kind, ...data]) => `${kind}! ${data.join()}`);
  const error = new InputError([
    { file: "a.yaml", line: 2, column: 9, path: "leader", fault: ["leaderDown", 3] },
    { fault: ["noServers"] },
  ]);
  expect(error.message).toBe("a.yaml:2:9: leader: leaderDown! 3\nnoServers! ");
  expect(error.problems[1]).toEqual({ message: "noServers! " });
  expect(error.faults[0]).toMatchObject({ line: 2, fault: ["leaderDown", 3] });
  expect(new TraceError(4, "sid", ["missing"])).toMatchObject({
    message: "missing! ",
    line: 4,
    path: "sid",
    cut: false,
  });
});

test("control characters in the user's input are escaped", () => {
  expect(new InputError([{ file: "a\u001b[2J\n.yaml", fault: ["empty"] }]).message).toMatch(
    /^a\\u001b\[2J\\u000a\.yaml: /,
  );
});
