import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import type { Readable } from "node:stream";

const launcher = join(import.meta.dirname, "../../bin/zk-elect.cjs");

interface Options {
  /** The program's standard input. If absent, the input is empty. */
  input?: string | Readable;
  cwd?: string;
  /** File descriptors to use for the program's output, instead of pipes. */
  stdout?: number;
  stderr?: number;
}

interface ProcessResult {
  code: number | null;
  out: string;
  err: string;
}

/** Starts the built program with an empty environment. */
export function start(argv: readonly string[], options: Options = {}): ChildProcess {
  const { input, cwd, stdout = "pipe", stderr = "pipe" } = options;
  const stdin = input === undefined ? "ignore" : "pipe";
  const child = spawn(process.execPath, [launcher, ...argv], { cwd, env: {}, stdio: [stdin, stdout, stderr] });
  // Ignore EPIPE: the program may reject its input before it has read all of it.
  child.stdin?.on("error", () => {});
  if (child.stdin && typeof input === "object") input.pipe(child.stdin);
  else child.stdin?.end(input);
  return child;
}

/** Runs the built program, and waits until it exits. */
export async function runProgram(argv: readonly string[], options: Options = {}): Promise<ProcessResult> {
  return waitForExit(start(argv, options));
}

/** Waits until a process exits, and returns its exit code and output. */
export async function waitForExit(child: ChildProcess): Promise<ProcessResult> {
  const ended: ProcessResult = { code: null, out: "", err: "" };
  child.stdout?.setEncoding("utf8").on("data", (text: string) => {
    ended.out += text;
  });
  child.stderr?.setEncoding("utf8").on("data", (text: string) => {
    ended.err += text;
  });
  ended.code = await new Promise((resolve, reject) => child.on("close", resolve).on("error", reject));
  return ended;
}
