/** The servers of one rehearsal, with the operations that an operator has on their processes, files and data. */
import * as fs from "node:fs";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { Ensemble } from "../../../../src/real-ensembles/lab/node/ensemble.ts";
import type { Member } from "../../../../src/real-ensembles/lab/server-config.ts";
import { Client, type Tree } from "../zookeeper-client.ts";

/** Long timeouts, so that a busy machine causes no election. Servers notice a crash by its closed connections. */
const ticks = { tickTime: 1000, initLimit: 30, syncLimit: 20 };

/** The id of a spare server that is not a member. A rehearsal uses it to run a second process on a member's host. */
export const spare = 99;

export class Deployment {
  readonly ensemble: Ensemble;
  readonly sids: readonly number[];
  /** A backup from before the fault, as copies of the version-2 folders. */
  backup: readonly string[] | undefined;
  /** The latest copies that a step has made of each server's version-2 folders. */
  readonly safeCopies = new Map<number, readonly string[]>();
  /** The version-2 folders that a server had before a step gave it new ones. */
  readonly oldFolders = new Map<number, readonly string[]>();

  /** The source that the operator chooses. S1 loses every tie in an election. */
  chosen: number | "backup" = 1;
  /** The folder that a rebuild gives to every server. */
  prepared = "";

  /** The servers that still run with the lines that a step has replaced. */
  outdated: readonly number[] = [];
  /** The servers that have stayed LOOKING in a rolling restart. */
  readonly stalled: number[] = [];
  /** The servers that a step has asked, if their answers rule out a split. */
  unsplit: readonly number[] | undefined;

  /** What the operator does when the start order asks for the repairs in the fixes. */
  makeRepairs = () => {};

  /** What `diagnose` has printed for the copies that a step gave it. */
  reportOnCopies = "";
  /** What zkTxnLogToolkit.sh has printed for each file. */
  readonly printedLogs: string[] = [];
  /** The repair of a log, unless the operator has given it up. `output` is what the tool has printed. */
  repair:
    | { readonly sid: number; readonly folders: string[]; readonly log: string; readonly output: string }
    | undefined;

  /**
   * Creates the given servers, or that many voters, without starting them. A single server is standalone. Servers with
   * an odd id have a separate dataLogDir.
   */
  static async create(
    servers: number | readonly Member[],
    { proxied = false, jvmOptions = [] as readonly string[] } = {},
  ): Promise<Deployment> {
    const voter = (sid: number): Member => ({ sid, role: "participant" });
    const given = typeof servers === "number" ? Array.from({ length: servers }, (_, at) => voter(at + 1)) : servers;
    const sids = given.map(({ sid }) => sid);
    const members = [...given, voter(spare)];
    const ensemble = await Ensemble.create({
      members,
      ticks,
      proxied,
      jvmOptions: ["-Duser.timezone=UTC", ...jvmOptions],
    });
    onTestFinished(() => ensemble.dispose());
    const deployment = new Deployment(ensemble, sids);
    for (const { sid, dataDir, folder } of ensemble.servers) {
      deployment.setServerLines(sid, sids.length > 1 && sid !== spare ? deployment.serverLines(sid) : []);
      deployment.set(sid, "standaloneEnabled", undefined);
      deployment.set(sid, "dataDir", dataDir);
      if (sid % 2 === 1) deployment.set(sid, "dataLogDir", join(folder, "txlog"));
    }
    return deployment;
  }

  private constructor(ensemble: Ensemble, sids: readonly number[]) {
    this.ensemble = ensemble;
    this.sids = sids;
  }

  except(...sids: readonly number[]): number[] {
    return this.sids.filter((sid) => !sids.includes(sid));
  }

  /** Returns the correct `server.N` lines for a server's zoo.cfg. */
  serverLines(sid: number): string[] {
    return this.ensemble.memberLines(sid).filter((line) => this.sids.some((id) => line.startsWith(`server.${id}=`)));
  }

  setServerLines(sid: number, lines: readonly string[]): void {
    this.#replaceLines(sid, "server.", lines);
  }

  /** Returns a setting from a server's zoo.cfg. */
  get(sid: number, key: string): string | undefined {
    const line = this.#readLines(sid).find((each) => each.startsWith(`${key}=`));
    return line?.slice(key.length + 1);
  }

  /** Changes a setting in a server's zoo.cfg. `undefined` removes the setting. */
  set(sid: number, key: string, value: string | undefined): void {
    this.#replaceLines(sid, `${key}=`, value === undefined ? [] : [`${key}=${value}`]);
  }

  dataDir(sid: number): string {
    return this.get(sid, "dataDir") ?? "";
  }

  /** Returns the folder for the transaction logs, which is dataDir unless dataLogDir is set. */
  logDir(sid: number): string {
    return this.get(sid, "dataLogDir") ?? this.dataDir(sid);
  }

  /** Returns the paths of a server's one or two version-2 folders, first the one in dataDir. */
  dataFolders(sid: number): string[] {
    return [...new Set([this.dataDir(sid), this.logDir(sid)])].map((folder) => join(folder, "version-2"));
  }

  /** Returns the paths of a server's snapshots and transaction logs, or of one kind, in the order of their zxids. */
  dataFiles(sid: number, kind: "snapshot" | "log" | "snapshot|log" = "snapshot|log"): string[] {
    const pattern = new RegExp(`^(?:${kind})\\.`);
    const paths = this.dataFolders(sid).flatMap((folder) =>
      (fs.existsSync(folder) ? fs.readdirSync(folder) : []).flatMap((name) =>
        pattern.test(name) ? join(folder, name) : [],
      ),
    );
    return paths.sort((a, b) => Number(zxidOfFile(a) - zxidOfFile(b)));
  }

  createFolder(): string {
    return fs.mkdtempSync(join(this.ensemble.folder, "folder-"));
  }

  /** Copies a server's version-2 folders, and returns the paths of the copies. */
  copyData(sid: number): string[] {
    return this.dataFolders(sid).map((folder) => {
      const copy = this.createFolder();
      if (fs.existsSync(folder)) fs.cpSync(folder, copy, { recursive: true });
      return copy;
    });
  }

  /** Moves a server's version-2 folders away, and returns their new paths. The files keep their times. */
  moveData(sid: number): string[] {
    return this.dataFolders(sid).map((folder) => {
      const saved = this.createFolder();
      if (fs.existsSync(folder)) fs.renameSync(folder, saved);
      return saved;
    });
  }

  /** Replaces a server's version-2 folders with the folders of a server that has the same layout. */
  replaceData(sid: number, sources: readonly string[] | undefined): void {
    const folders = this.dataFolders(sid);
    if (sources?.length !== folders.length) throw new Error(`there is no matching copy for the folders of S${sid}`);
    this.removeData([sid]);
    for (const [index, source] of sources.entries()) fs.cpSync(source, folders[index] ?? "", { recursive: true });
  }

  removeData(sids: readonly number[]): void {
    for (const folder of sids.flatMap((sid) => this.dataFolders(sid))) {
      fs.rmSync(folder, { recursive: true, force: true });
    }
  }

  isRunning(sid: number): boolean {
    return this.ensemble.server(sid).condition === "running";
  }

  /** Starts those of the servers that are not running, without waiting for them. */
  start(sids: readonly number[]): Promise<void> {
    return this.ensemble.launch(sids.filter((sid) => !this.isRunning(sid)));
  }

  stop(sids: readonly number[] = this.sids): Promise<void> {
    return this.ensemble.kill(sids);
  }

  /** Starts those of the servers that are not running, and waits until all of them serve clients. */
  async serve(sids: readonly number[] = this.sids): Promise<void> {
    await this.start(sids);
    for (const sid of sids) await this.waitForMode(sid);
  }

  /** Starts servers that cannot run, and waits until they have exited. */
  async startAndFail(sids: readonly number[]): Promise<void> {
    await this.start(sids);
    await this.ensemble.waitFor(`${sids} to exit`, async () => {
      for (const sid of sids) if (sid !== spare && (await this.askMode(sid))) throw new Error(`S${sid} has started`);
      return !sids.some((sid) => this.isRunning(sid));
    });
  }

  /** Returns the Mode line's value in the answer to `srvr`, or undefined if the server does not serve. */
  async askMode(sid: number): Promise<string | undefined> {
    return /^Mode: (.+)$/m.exec(await this.ensemble.server(sid).sendCommand("srvr"))?.[1];
  }

  /** Waits until a server serves clients, and returns its mode. */
  waitForMode(sid: number): Promise<string> {
    return this.ensemble.waitFor(`S${sid} to serve`, async () => {
      const log = () => this.ensemble.server(sid).readLog("latest").slice(-1500);
      if (!this.isRunning(sid)) throw new Error(`S${sid} is not running:\n${log()}`);
      // Each answer adds a line to the server's log, so do not ask at the lab's usual rate.
      await this.ensemble.sleep(50);
      return this.askMode(sid);
    });
  }

  /** Waits until the log of a server's latest process matches a pattern. */
  async waitForLog(sid: number, pattern: RegExp): Promise<void> {
    await this.ensemble.waitFor(`S${sid} to log ${pattern}`, () =>
      pattern.test(this.ensemble.server(sid).readLog("latest")),
    );
  }

  /** Creates the node `/name` with `count` children through one server, and returns the new nodes. */
  async write(sid: number, name: string, count = 2): Promise<Tree> {
    const paths = [`/${name}`, ...Array.from({ length: count }, (_, index) => `/${name}/${index + 1}`)];
    const nodes = paths.map((path) => [path, `${path} from S${sid}`] as const);
    const client = await Client.open(this.ensemble.server(sid).ports.client);
    for (const [path, value] of nodes) await client.create(path, value);
    await client.close();
    return Object.fromEntries(nodes);
  }

  async readTree(sid: number): Promise<Tree> {
    const client = await Client.open(this.ensemble.server(sid).ports.client);
    const tree = await client.readTree();
    await client.close();
    return tree;
  }

  #readLines(sid: number): string[] {
    return fs.readFileSync(this.ensemble.server(sid).configFile, "utf8").trimEnd().split("\n");
  }

  #replaceLines(sid: number, prefix: string, lines: readonly string[]): void {
    const kept = this.#readLines(sid).filter((line) => !line.startsWith(prefix));
    fs.writeFileSync(this.ensemble.server(sid).configFile, `${[...kept, ...lines].join("\n")}\n`);
  }
}

/** Returns the zxid in the name of a snapshot or a transaction log. */
export function zxidOfFile(path: string): bigint {
  return BigInt(`0x${path.split(".").at(-1)}`);
}
