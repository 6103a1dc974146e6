import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { run, runAndGetErrors, systemError } from "../fake-io.ts";

const escapeSequence = "\u001b[";
const restart = ["simulate", "five-server-restart"];
const utf8 = { LANG: "en_US.UTF-8" };

describe("colour", () => {
  const onTerminal = async (options: string[], env: Record<string, string> = {}) =>
    (await run([...restart, ...options], { columns: 80, env })).out.includes(escapeSequence);
  const inPipe = async (options: string[], env: Record<string, string> = {}) =>
    (await run([...restart, ...options], { env })).out.includes(escapeSequence);

  test("is used only on a terminal", async () => {
    expect(await onTerminal([])).toBe(true);
    expect(await inPipe([])).toBe(false);
  });

  slowTest("does not change the text", async () => {
    const { out } = await run(restart, { columns: 80, env: utf8 });
    expect(stripVTControlCharacters(out)).toBe((await run(restart)).out);
  });

  sampleEach<[Record<string, string>, boolean]>([
    [{ NO_COLOR: "1" }, false],
    [{ NO_COLOR: "" }, true],
    [{ TERM: "dumb" }, false],
    [{ FORCE_COLOR: "0" }, false],
    [{ FORCE_COLOR: "1", NO_COLOR: "1" }, true],
  ])("on a terminal with %o is used: %s", async (env, colored) => {
    expect(await onTerminal([], env)).toBe(colored);
    expect(await onTerminal(["--no-color"], env)).toBe(false);
  });

  test("can be forced in a pipe, but --no-color wins", async () => {
    expect(await inPipe([], { FORCE_COLOR: "1" })).toBe(true);
    expect(await inPipe(["-o", "-"], { FORCE_COLOR: "1" })).toBe(true);
    expect(await inPipe(["--no-color"], { FORCE_COLOR: "1" })).toBe(false);
  });

  sampleEach(["markdown", "csv", "ndjson", "json"])("is never used in %s", async (format) => {
    expect(await onTerminal(["-f", format], { FORCE_COLOR: "1" })).toBe(false);
  });

  test("is never used in a file", async () => {
    const { files } = await run([...restart, "-o", "file"], { columns: 140, env: { ...utf8, FORCE_COLOR: "1" } });
    expect(files["file"]).toBe((await run(restart)).out);
  });
});

describe("the output width", () => {
  const widest = (out: string) => {
    const lines = stripVTControlCharacters(out).split("\n");
    return Math.max(...lines.map((line) => [...line].length));
  };
  const groups = ["simulate", "hierarchical-groups"];

  slowTest("follows the terminal, and is 80 in a pipe", async () => {
    expect(widest((await run(groups, { columns: 80 })).out)).toBeLessThanOrEqual(80);
    expect(widest((await run(groups)).out)).toBeLessThanOrEqual(80);
    const wide = widest((await run(groups, { columns: 140 })).out);
    expect(wide).toBeLessThanOrEqual(140);
    expect(wide).toBeGreaterThan(80);
  });

  slowTest("is that of a pipe in a file, even if the terminal is narrow and lacks Unicode", async () => {
    const { files } = await run([...groups, "-o", "file"], { columns: 45, env: { LANG: "C" } });
    expect(files["file"]).toBe((await run(groups)).out);
  });
});

describe("output characters", () => {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences are ASCII too
  const ascii = /^[\x00-\x7f]*$/;

  test("are ASCII with --ascii", async () => {
    expect((await run([...restart, "--ascii"])).out).toMatch(ascii);
  });

  slowTest("are ASCII on a terminal without Unicode", async () => {
    expect((await run(restart, { columns: 80, env: { LANG: "C" } })).out).toMatch(ascii);
    expect((await run(restart, { columns: 80, env: { ...utf8, LC_ALL: "POSIX" } })).out).toMatch(ascii);
    expect((await run(restart, { columns: 80, env: utf8 })).out).not.toMatch(ascii);
  });
});

sampleEach([
  { COLUMNS: "40", LINES: "10" },
  { LANG: "xx_XX.ISO-8859-1" },
  { LC_ALL: "C" },
  { TERM: "dumb" },
  { TZ: "Asia/Tokyo" },
  { NO_COLOR: "1" },
])("in a pipe, %o changes nothing", async (env) => {
  for (const argv of [restart, ["--help"], ["scenarios"], ["schema", "trace"]]) {
    expect(await run(argv, { env })).toEqual(await run(argv));
  }
});

slowTest("the environment sets the language, --lang overrides it, and data is not translated", async () => {
  const env = { LANG: "de_DE.UTF-8", LC_MESSAGES: "zh_TW.UTF-8" };
  expect((await run(["simulate", "no-quorum"], { env })).out).toContain("沒有 Leader");
  expect((await run(["simulate", "no-quorum"], { env: { ...env, LC_ALL: "zh_CN.UTF-8" } })).out).toContain(
    "没有 Leader",
  );
  expect((await run(["simulate", "no-quorum", "--lang", "en"], { env })).out).toContain("there is no leader");
  expect((await run(["scenarios", "--lang", "zh-CN"])).out).toContain("五台服务器只启动了两台");
  for (const format of ["ndjson", "json", "csv"]) {
    const argv = ["simulate", "no-quorum", "-f", format];
    expect(await run(argv, { env })).toEqual(await run(argv));
  }
  const { code, err } = await run(["simulate", "--lang", "zh-cm"]);
  expect([code, err]).toEqual([2, 'zk-elect: --lang: unknown language "zh-cm"; did you mean zh-CN?\n']);
});

describe("formats", () => {
  sampleEach([
    [["-f", "csv", "--json"], "ndjson"],
    [["--json", "-f", "csv"], "csv"],
    [["-f", "json", "-f", "markdown"], "markdown"],
  ])("the last format in %s wins", async (options, format) => {
    expect(await run([...restart, ...options])).toEqual(await run([...restart, "--format", format]));
  });

  test("table --json prints one JSON document", async () => {
    const { out: stdin } = await run([...restart, "--json"]);
    const { out } = await run(["table", "--json"], { stdin });
    expect(JSON.parse(out)).toEqual(
      stdin
        .trimEnd()
        .split("\n")
        .map((line): unknown => JSON.parse(line)),
    );
  });
});

describe("--rounds and --server", () => {
  test("show only the selected rounds and servers", async () => {
    const { out } = await run([...restart, "--rounds", "2", "--server", "4,1"]);
    expect(out).toContain("Round 2");
    expect(out).not.toContain("Round 1");
    expect([...out.matchAll(/^│ S(\d)/gm)].map(([, sid]) => sid)).toEqual(["1", "4"]);
  });

  test("accept the largest possible sid", async () => {
    const sid = String(Number.MAX_SAFE_INTEGER);
    const { code, out } = await run(["simulate", "--servers", `1,2,${sid}`, "--server", sid]);
    expect(code).toBe(0);
    expect(out).toContain(`│ S${sid} `);
  });
});

describe("-o", () => {
  sampleEach([["simulate", "observer"], ["simulate", "observer", "--json"], ["scenarios"], ["schema", "cluster"]])(
    "%s %s writes the same text to a file as to standard output",
    async (...argv) => {
      const { out } = await run(argv);
      expect(await run([...argv, "-o", "file"])).toEqual({ code: 0, out: "", err: "", files: { file: out } });
      expect(await run([...argv, "--output", "-"])).toEqual({ code: 0, out, err: "", files: {} });
    },
  );

  test("reports a file that cannot be created or written", async () => {
    const createError = systemError("EACCES", "open");
    expect(await runAndGetErrors([...restart, "-o", "file"], { createError })).toEqual(["file: permission denied"]);
    const writeError = systemError("ENOSPC", "write");
    expect(await runAndGetErrors([...restart, "-o", "file"], { writeError })).toEqual([
      "file: no space left on device",
    ]);
  });

  test("still writes the file if an expectation fails", async () => {
    const ran = await run(["simulate", "-", "-o", "file"], { stdin: "servers: 3\nexpect: { leader: 1 }\n" });
    expect(ran).toMatchObject({ code: 1, files: { file: expect.stringContaining("S3 becomes the leader") } });
  });
});

test.each([[["--help"]], [["--version"]]])("%s reports a full disk", async (argv) => {
  const stdoutError = systemError("ENOSPC", "write");
  expect(await runAndGetErrors(argv, { stdoutError })).toEqual(["cannot write: no space left on device"]);
});
