import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

describe("formats of rules", () => {
  test.each([
    [[], "text"],
    [["-f", "markdown", "--json"], "json"],
    [["--json", "-f", "markdown"], "markdown"],
  ])("with the options %s, the last format wins, and the default is text", async (options, format) => {
    expect(await run(["rules", ...options])).toEqual(await run(["rules", "--format", format]));
  });

  test.each(["text", "markdown", "json"])("%s is the same in a file as on standard output", async (format) => {
    const argv = ["rules", "-f", format];
    const { out } = await run(argv);
    expect(await run([...argv, "-o", "file"])).toEqual({ code: 0, out: "", err: "", files: { file: out } });
  });

  test("the environment sets the language, and --lang overrides it", async () => {
    const env = { LANG: "zh_TW.UTF-8" };
    expect(await run(["rules", "--json"], { env })).toEqual(await run(["rules", "--json", "--lang", "zh-TW"]));
    expect(await run(["rules", "--lang", "en"], { env })).toEqual(await run(["rules", "--lang", "en"]));
  });

  test("text is plain ASCII", async () => {
    // biome-ignore lint/suspicious/noControlCharactersInRegex: ASCII is these
    const ascii = /^[\x00-\x7f]*$/;
    const { out } = await run(["rules", "--ascii"]);
    expect(out).toMatch(ascii);
    expect(await run(["rules", "--no-color"], { columns: 80, env: { LANG: "C" } })).toMatchObject({ out });
  });

  test("colour is used only on a terminal, and only if enabled", async () => {
    const terminal = { columns: 80, env: { LANG: "C.UTF-8" } };
    const plain = await run(["rules"]);
    expect((await run(["rules"], terminal)).out).toContain("\u001b[1m");
    expect(await run(["rules", "--no-color"], terminal)).toEqual(plain);
    expect(await run(["rules"], { ...terminal, env: { ...terminal.env, NO_COLOR: "1" } })).toEqual(plain);
  });

  test("a narrow terminal wraps lines with a hanging indent", async () => {
    const { out } = await run(["rules", "--no-color"], { columns: 50, env: { LANG: "C.UTF-8" } });
    const said = out.split("\n").filter((line) => !line.startsWith('"'));
    for (const line of said) expect(line.length, line).toBeLessThanOrEqual(50);
    expect(out).toMatch(/^ {2}peerEpoch {6}the currentEpoch of the server\n {17}that a vote proposes as leader/m);
  });
});
