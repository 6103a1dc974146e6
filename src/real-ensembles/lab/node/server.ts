import { type ChildProcess, spawn } from "node:child_process";
import * as fs from "node:fs";
import { delimiter, join } from "node:path";
import type { Writable } from "node:stream";
import { parseLastLoggedZxid } from "../../data-directories/data-files/log-scanner.ts";
import { buildDataFiles, type Disk } from "../data-files.ts";
import { jvmOptions, loopback, type Ports } from "../server-config.ts";
import { type PeerStatus, parsePeerStatus } from "../settled.ts";
import { sendFourLetterWord } from "./client.ts";
import type { Installation } from "./installation.ts";

const mainClass = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

/**
 * Runs its arguments in place of the shell, next to a watchdog that reads a pipe from the lab. If the lab dies, even by
 * SIGKILL, the pipe closes and the watchdog kills the JVM. A line in the pipe dismisses the watchdog.
 */
const withWatchdog = '(read -r line <&3 || kill -9 $$) & exec "$@" 3<&-';

export class LabServer {
  readonly sid: number;
  readonly ports: Ports;
  readonly address: string;
  readonly folder: string;
  readonly configFile: string;
  readonly logFile: string;
  readonly dataDir: string;
  /** `exited` means that the process ended although `kill` was not called. */
  #condition: "down" | "running" | "paused" | "exited" = "down";
  #process: ChildProcess | undefined;
  #ended: Promise<unknown> = Promise.resolve();
  /** The size of `logFile` when the server was last started, in bytes. */
  #logOffset = 0;

  constructor(sid: number, labFolder: string, ports: Ports) {
    this.sid = sid;
    this.ports = ports;
    this.address = `${loopback}:${ports.client}`;
    this.folder = join(labFolder, `server-${sid}`);
    this.configFile = join(this.folder, "zoo.cfg");
    this.logFile = join(this.folder, "zookeeper.log");
    this.dataDir = join(this.folder, "data");
  }

  get condition(): "down" | "running" | "paused" | "exited" {
    return this.#condition;
  }

  writeDisk(disk: Disk): void {
    this.wipe();
    const folder = join(this.dataDir, "version-2");
    fs.mkdirSync(folder);
    for (const [name, bytes] of buildDataFiles(disk)) fs.writeFileSync(join(folder, name), bytes);
  }

  /** Removes the server's data, but not its myid. */
  wipe(): void {
    fs.rmSync(join(this.dataDir, "version-2"), { recursive: true, force: true });
  }

  /** Returns the server's whole log, or only the part since its latest start. */
  readLog(part: "all" | "latest" = "all"): string {
    if (!fs.existsSync(this.logFile)) return "";
    return fs.readFileSync(this.logFile).toString("utf8", part === "all" ? 0 : this.#logOffset);
  }

  countLogLines(): number {
    return this.readLog().split("\n").length - 1;
  }

  clearLog(): void {
    fs.rmSync(this.logFile, { force: true });
  }

  readStatus(): PeerStatus {
    return parsePeerStatus(this.sid, this.readLog("latest"));
  }

  /** Returns the last zxid in the server's transaction logs. That transaction may not be committed yet. */
  readLastLoggedZxid(): bigint {
    const folder = join(this.dataDir, "version-2");
    const logs = fs.readdirSync(folder).filter((name) => /^log\.[\da-f]+$/.test(name));
    const zxids = logs.map((name) => parseLastLoggedZxid(fs.readFileSync(join(folder, name))));
    return zxids.reduce((last, zxid) => (zxid > last ? zxid : last), 0n);
  }

  readCurrentEpoch(): number {
    return Number(fs.readFileSync(join(this.dataDir, "version-2/currentEpoch"), "utf8"));
  }

  sendCommand(word: string): Promise<string> {
    return sendFourLetterWord(this.ports.client, word);
  }

  /** Starts the process without waiting for it. `extraOptions` override the default JVM options. */
  launch({ java, classPath }: Installation, extraOptions: readonly string[]): void {
    if (this.#condition === "running" || this.#condition === "paused") throw new Error(`S${this.sid} is running`);
    const log = fs.openSync(this.logFile, "a");
    this.#logOffset = fs.fstatSync(log).size;
    const args = [java, ...jvmOptions, ...extraOptions, "-cp", classPath.join(delimiter), mainClass, "./zoo.cfg"];
    // With this locale, Java accepts any folder name and reports system errors in English.
    const env = { ...process.env, LC_ALL: "C.UTF-8" };
    const child = spawn("/bin/sh", ["-c", withWatchdog, "sh", ...args], {
      cwd: this.folder,
      env,
      stdio: ["ignore", log, log, "pipe"],
    });
    const watchdog = child.stdio[3] as Writable;
    watchdog.on("error", () => {});
    child.once("exit", () => watchdog.end("\n"));
    fs.closeSync(log);
    this.#process = child;
    this.#condition = "running";
    this.#ended = new Promise((resolve) => child.once("close", resolve).on("error", resolve)).then(() => {
      if (this.#process === child) this.#condition = "exited";
    });
  }

  /** Sends SIGKILL at once. The promise resolves when the process is gone. */
  async kill(): Promise<void> {
    this.#process?.kill("SIGKILL");
    this.#process = undefined;
    this.#condition = "down";
    await this.#ended;
  }

  pause(): void {
    if (this.#condition === "running" && this.#process?.kill("SIGSTOP")) this.#condition = "paused";
  }

  resume(): void {
    if (this.#condition === "paused" && this.#process?.kill("SIGCONT")) this.#condition = "running";
  }
}
