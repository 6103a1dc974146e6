/** Runs the built `zk-elect lab`, and watches its processes and files from outside, through /proc. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { onTestFinished } from "vitest";

const launcher = join(import.meta.dirname, "../../../bin/zk-elect.cjs");

/** Creates a folder that is removed when the test ends. */
export function createTestFolder(): string {
  const folder = fs.mkdtempSync(join(tmpdir(), "zk-elect-real-"));
  onTestFinished(() => fs.rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/**
 * Returns an environment whose PATH has nothing but `java`, to show that the lab needs no other program from it.
 *
 * @param filter a sed script that edits the servers' logs
 */
export function environmentWithOnlyJava(filter?: string): Record<string, string> {
  const find = (name: string) => execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).trim();
  const folder = createTestFolder();
  const redirection = filter === undefined ? "" : ` > >(${find("sed")} -uE '${filter}')`;
  fs.writeFileSync(join(folder, "java"), `#!${find("bash")}\nexec ${find("java")} "$@"${redirection}\n`, {
    mode: 0o755,
  });
  return { PATH: folder, JAVA_HOME: "" };
}

export class LabProcess {
  out = "";
  err = "";
  readonly child: ChildProcess;
  /** Resolves to the exit code, or to the signal that ended the lab. */
  readonly ended: Promise<number | NodeJS.Signals | null>;
  /** This lab's own TMPDIR. Its servers inherit the variable, which identifies them. */
  readonly #temporary = createTestFolder();

  /** @param line the arguments after `lab`, separated by spaces */
  constructor(line: string, env: Record<string, string> = {}) {
    this.child = spawn(process.execPath, [launcher, "lab", ...line.split(" "), "--lang", "en"], {
      env: { ...process.env, ...env, TMPDIR: this.#temporary, FORCE_COLOR: "0" },
      stdio: ["ignore", "pipe", "pipe"],
      // In its own process group, as in a shell, so that a test can send Ctrl-C to the group.
      detached: true,
    });
    this.child.stdout?.setEncoding("utf8").on("data", (text) => {
      this.out += text;
    });
    this.child.stderr?.setEncoding("utf8").on("data", (text) => {
      this.err += text;
    });
    this.ended = new Promise((resolve) => this.child.on("close", (code, signal) => resolve(signal ?? code)));
    onTestFinished(() => {
      for (const pid of this.processes()) process.kill(pid, "SIGKILL");
    });
  }

  /** Returns the pids of the lab, its servers and their watchdogs. */
  processes(): number[] {
    const isOurs = (pid: string) => readOrEmpty(`/proc/${pid}/environ`).includes(`TMPDIR=${this.#temporary}\0`);
    return fs.readdirSync("/proc").flatMap((name) => (/^\d+$/.test(name) && isOurs(name) ? [Number(name)] : []));
  }

  servers(): number[] {
    return this.processes().filter((pid) => readOrEmpty(`/proc/${pid}/comm`) === "java\n");
  }

  hasPausedServer(): boolean {
    return this.processes().some((pid) => /^State:\s+T/m.test(readOrEmpty(`/proc/${pid}/status`)));
  }

  /** Returns the local address of each socket on which the lab or a server listens, in the notation of /proc/net. */
  listeningAddresses(): string[] {
    const links = this.processes().flatMap((pid) =>
      fs.readdirSync(`/proc/${pid}/fd`).map((fd) => orEmpty(() => fs.readlinkSync(`/proc/${pid}/fd/${fd}`))),
    );
    const sockets = ["tcp", "tcp6"].flatMap((table) => readOrEmpty(`/proc/net/${table}`).split("\n"));
    return sockets.flatMap((row) => {
      const { 1: address = "", 3: state, 9: inode } = row.trim().split(/\s+/);
      return state === "0A" && links.includes(`socket:[${inode}]`) ? [address] : [];
    });
  }

  leftovers(): { processes: number[]; files: string[] } {
    return { processes: this.processes(), files: fs.readdirSync(this.#temporary) };
  }

  /** Waits for a condition, and fails if the lab ends first. */
  async waitFor(condition: () => boolean): Promise<void> {
    while (!condition()) {
      if (this.child.exitCode !== null) throw new Error(`the lab ended early:\n${this.err}${this.out}`);
      await sleep(20);
    }
  }
}

const readOrEmpty = (file: string) => orEmpty(() => fs.readFileSync(file, "latin1"));

/** Returns "" if reading fails, because a process or a descriptor can disappear at any time. */
function orEmpty(read: () => string): string {
  try {
    return read();
  } catch {
    return "";
  }
}
