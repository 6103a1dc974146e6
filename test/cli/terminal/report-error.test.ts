import { expect, test } from "vitest";
import { run } from "../fake-io.ts";

// These errors are recognised by their English text, which a new release of commander may change.
test.each(["simulate --jsno", "simulat", "simulate --servers", "scenarios one two"])(
  "the error of commander for `%s` is translated",
  async (line) => {
    const { code, err } = await run(["--lang", "zh-CN", ...line.split(" ")]);
    expect(code).toBe(2);
    expect(err).toMatch(/\p{Script=Han}/u);
    expect(err).not.toMatch(/unknown|argument/);
  },
);
