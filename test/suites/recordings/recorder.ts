/** Runs a recipe on the lab's ensemble, and saves the servers' logs, configurations and `srvr` answers. */
import * as fs from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { Ensemble } from "../../../src/real-ensembles/lab/node/ensemble.ts";
import { loopback } from "../../../src/real-ensembles/lab/server-config.ts";
import { Client } from "../real/zookeeper-client.ts";

export const layouts = {
  apache: "%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n",
  confluent: "[%d] %p %m (%c)%n",
  strimzi: "%d{ISO8601} %p %m (%c) [%t]%n",
};

export interface Recipe {
  /** The members. The default is S1 to S3. */
  readonly members?: readonly number[];
  /** Further servers, which the default zoo.cfg does not list. */
  readonly extras?: readonly number[];
  /** Whether the servers reach each other through the lab's proxies, which can partition them or hold back traffic. */
  readonly proxied?: boolean;
  /** The initLimit setting, in ticks of 500 ms. The default is 10. */
  readonly initLimit?: number;
  readonly layout?: string;
  /** The size at which a log rolls over. */
  readonly maxLogSize?: string;
  /** Whether FastLeaderElection logs at DEBUG. */
  readonly debug?: boolean;
  /** Whether to hide INFO lines that are not about the quorum: the banner, the environment and snapshots. */
  readonly quiet?: boolean;
  /** The time zone of each server that does not log in UTC, by sid. */
  readonly zones?: Readonly<Record<number, string>>;
  /** Something that the recipe needs and the lab lacks. Such a recipe only documents its committed recording. */
  readonly needs?: string;
  readonly run: (recorder: Recorder) => Promise<unknown>;
}

export class Recorder {
  readonly ensemble: Ensemble;
  readonly members: readonly number[];
  readonly #recipe: Recipe;
  readonly #notes: string[] = [];
  /** The length of each server's log at the last call of `mark`. */
  #marks = new Map<number, number>();

  /** Runs a recipe, and replaces the folder `target` with the recording. A failed run leaves the folder as it is. */
  static async record(recipe: Recipe, target: string): Promise<void> {
    const { members = [1, 2, 3], extras = [], proxied = false, needs } = recipe;
    if (needs) throw new Error(`the lab cannot run this recipe, which needs ${needs}`);
    const ensemble = await Ensemble.create({
      members: [...members, ...extras].map((sid) => ({ sid, role: "participant" })),
      proxied,
      // Each JVM reads this file in its own folder.
      jvmOptions: ["@jvm.options"],
    });
    try {
      const recorder = new Recorder(ensemble, members, recipe);
      await recipe.run(recorder);
      recorder.#save(target);
    } finally {
      await ensemble.dispose();
    }
  }

  private constructor(ensemble: Ensemble, members: readonly number[], recipe: Recipe) {
    this.ensemble = ensemble;
    this.members = members;
    this.#recipe = recipe;
    // With a hosts file, the JVM sends no DNS queries, and logs "localhost" as the name of this machine.
    fs.writeFileSync(join(ensemble.folder, "hosts"), `${loopback} localhost ${hostname()}\n`);
    fs.writeFileSync(join(ensemble.folder, "log4j.properties"), buildLog4jProperties(recipe));
    for (const { sid, folder } of ensemble.servers) {
      const identity = "-Duser.name=zookeeper -Duser.home=/home/zookeeper -Dos.version=6.1.0";
      const zone = `-Duser.timezone=${recipe.zones?.[sid] ?? "UTC"}`;
      fs.writeFileSync(join(folder, "jvm.options"), `-Xmx128m -Djdk.net.hosts.file=../hosts ${identity} ${zone}\n`);
      fs.mkdirSync(join(folder, "logs"));
      this.configure(sid, members);
    }
  }

  /** Returns the `server.N` line for the member `sid` in the zoo.cfg of the server `reader`. */
  memberLine(sid: number, reader = sid): string {
    const { ports } = this.ensemble.server(sid);
    const { quorum, election } = this.#recipe.proxied && sid !== reader ? ports.proxy : ports;
    return `server.${sid}=${loopback}:${quorum}:${election}`;
  }

  /** Writes a server's zoo.cfg. It does not use the lab's settings, which change how sessions take zxids. */
  configure(sid: number, members: readonly number[], extraLines: readonly string[] = []): void {
    const { configFile, dataDir, ports } = this.ensemble.server(sid);
    const lines = [
      "tickTime=500",
      `initLimit=${this.#recipe.initLimit ?? 10}`,
      "syncLimit=4",
      `dataDir=${dataDir}`,
      `clientPort=${ports.client}`,
      `clientPortAddress=${loopback}`,
      "admin.enableServer=false",
      "4lw.commands.whitelist=*",
      "standaloneEnabled=false",
      ...members.map((member) => this.memberLine(member, sid)),
      ...extraLines,
    ];
    fs.writeFileSync(configFile, `${lines.join("\n")}\n`);
  }

  /** Returns the path of a file or folder in a server's dataDir. */
  dataPath(sid: number, name = ""): string {
    return join(this.ensemble.server(sid).dataDir, name);
  }

  /** Returns the members other than the given ones. */
  others(...sids: readonly number[]): number[] {
    return this.members.filter((sid) => !sids.includes(sid));
  }

  /** Starts servers at once, without waiting for them. */
  start(...sids: readonly number[]): Promise<void> {
    return this.ensemble.launch(sids);
  }

  crash(...sids: readonly number[]): Promise<void> {
    return this.ensemble.kill(sids);
  }

  /** Starts servers at once, and waits until each of them leads or follows. */
  async serve(...sids: readonly number[]): Promise<void> {
    this.mark();
    await this.start(...sids);
    await this.waitUntilSettled(...sids);
  }

  /** Makes `readNewLines` and the waits skip everything that the servers have logged so far. */
  mark(): void {
    this.#marks = new Map(this.ensemble.servers.map(({ sid }) => [sid, this.#readLog(sid).length]));
  }

  readNewLines(sid: number): string {
    return this.#readLog(sid).slice(this.#marks.get(sid) ?? 0);
  }

  /** Waits until a server has logged a regular expression `count` times since the mark. */
  async waitForLog(sid: number, pattern: string, count = 1): Promise<void> {
    const isLogged = () => (this.readNewLines(sid).match(new RegExp(pattern, "g"))?.length ?? 0) >= count;
    await this.ensemble.waitFor(`S${sid} to log "${pattern}"`, isLogged);
  }

  /** Waits until each server has begun to lead or follow since the mark. */
  async waitUntilSettled(...sids: readonly number[]): Promise<void> {
    for (const sid of sids) await this.waitForLog(sid, "Peer state changed: (leading|following) - broadcast");
  }

  sleep(ms: number): Promise<void> {
    return this.ensemble.sleep(ms);
  }

  /** Adds a line to .observed.txt. */
  note(text: string): void {
    this.#notes.push(text);
  }

  /** Adds the zxid and the mode of servers to .observed.txt, by default of all members. */
  async observe(...sids: readonly number[]): Promise<void> {
    for (const sid of sids.length > 0 ? sids : this.members) {
      const lines = (await this.ensemble.server(sid).sendCommand("srvr")).match(/^(?:Zxid|Mode).*\n/gm) ?? [];
      this.note(`server ${sid}: ${lines.join("").replaceAll("\n", " ")}`);
    }
  }

  async findLeader(): Promise<number> {
    for (const sid of this.members)
      if ((await this.ensemble.server(sid).sendCommand("srvr")).includes("leader")) return sid;
    throw new Error("there is no leader");
  }

  openClient(sid: number): Promise<Client> {
    return Client.open(this.ensemble.server(sid).ports.client);
  }

  /** Creates `count` nodes. The session takes one more zxid, and another one when it expires after 10 s. */
  async write(sid: number, count: number, value = ""): Promise<void> {
    (await this.#createNodes(sid, count, value)).disconnect();
  }

  /** Uses up exactly `zxids` zxids by creating nodes. The count includes opening and closing the session. */
  async transact(sid: number, zxids: number): Promise<void> {
    await (await this.#createNodes(sid, zxids - 2, "")).close();
  }

  /** Asks a server for `count` sessions, which makes one proposal each, and does not wait for the answers. */
  async propose(sid: number, count: number): Promise<void> {
    const clients = Array.from({ length: count }, () => new Client(this.ensemble.server(sid).ports.client));
    await this.sleep(1000);
    for (const client of clients) client.disconnect();
  }

  async #createNodes(sid: number, count: number, value: string): Promise<Client> {
    const client = await this.openClient(sid);
    for (let index = 0; index < count; index++) await client.create("/record-", value, { isSequential: true });
    return client;
  }

  /** Returns the name and the text of a server's log files, the oldest rolled file first. */
  #readLogFiles(sid: number): (readonly [string, string])[] {
    const folder = join(this.ensemble.server(sid).folder, "logs");
    const names = fs.readdirSync(folder).sort((a, b) => b.localeCompare(a, "en", { numeric: true }));
    try {
      return names.map((name) => [name, fs.readFileSync(join(folder, name), "utf8")]);
    } catch {
      // The log has rolled over in the meantime.
      return this.#readLogFiles(sid);
    }
  }

  #readLog(sid: number): string {
    return this.#readLogFiles(sid)
      .map(([, text]) => text)
      .join("");
  }

  #save(target: string): void {
    // The file is hidden, so that `diagnose` prints no note about skipping it.
    const files = new Map([[".observed.txt", `${this.#notes.join("\n")}\n`]]);
    for (const { sid, configFile } of this.ensemble.servers) {
      const logs = this.#readLogFiles(sid);
      if (logs.length > 0) files.set(`zoo-${sid}.cfg`, fs.readFileSync(configFile, "utf8"));
      for (const [name, text] of logs) files.set(name.replace("zookeeper", `zookeeper-${sid}`), text);
    }
    fs.rmSync(target, { recursive: true, force: true });
    fs.mkdirSync(target, { recursive: true });
    for (const [name, text] of files) fs.writeFileSync(join(target, name), this.#useFixedNames(text));
  }

  /** Replaces the lab's random folder and ports with fixed ones. A proxy's port becomes the port of its server. */
  #useFixedNames(text: string): string {
    const fixedPorts = new Map<number, number>();
    for (const { sid, ports } of this.ensemble.servers) {
      fixedPorts.set(ports.client, 21800 + sid);
      for (const { quorum, election } of [ports, ports.proxy])
        fixedPorts.set(quorum, 22800 + sid).set(election, 23800 + sid);
    }
    return text
      .replaceAll(`${this.ensemble.folder}/server-`, "/var/lib/zookeeper/")
      .replace(/(?<=[:;]|[Pp]ort[= ])\d{5}\b/g, (port) => String(fixedPorts.get(Number(port)) ?? port));
  }
}

function buildLog4jProperties({ layout = layouts.apache, maxLogSize = "100MB", debug, quiet }: Recipe): string {
  return `log4j.rootLogger=${quiet ? "WARN" : "INFO"}, file
log4j.logger.org.apache.zookeeper.server.quorum=INFO
log4j.logger.org.apache.zookeeper.server.quorum.FastLeaderElection=${debug ? "DEBUG" : "INFO"}
log4j.appender.file=org.apache.log4j.RollingFileAppender
log4j.appender.file.File=logs/zookeeper.log
log4j.appender.file.MaxFileSize=${maxLogSize}
log4j.appender.file.MaxBackupIndex=20
log4j.appender.file.layout=org.apache.log4j.PatternLayout
log4j.appender.file.layout.ConversionPattern=${layout}
`;
}
