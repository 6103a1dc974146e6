import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

test("a permission error from a user's command is not a server fault, but one from a script is", async () => {
  const denied = "cat: /data/myid: Permission denied\n";
  const outputOf = async (text: string) => (await run(["diagnose", "a"], { files: { a: text } })).out;
  expect(await outputOf(denied)).toContain("could not write its files");
  expect(await outputOf(`[op@zk1 ~]$ cat /data/myid\n${denied}`)).not.toContain("could not write");
});
