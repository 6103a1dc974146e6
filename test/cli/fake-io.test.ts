import { expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeIo } from "./fake-io.ts";

test("a crash of the program fails its test with the stack of the crash", async () => {
  const crash = new TypeError("planted\nin two lines");
  const write = () => {
    throw crash;
  };
  const io = fakeIo();
  const thrown = await main(["scenarios"], { ...io, stdout: { ...io.stdout, write } }).catch((error) => error);
  expect(thrown).toMatchObject({ name: "TypeError", message: crash.message, stack: `${crash.stack}\n` });
});
