/** Runs a command line of table.txt in this process, with fake files, servers, terminal and clock. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { main } from "../../../../src/cli/main.ts";
import type { ClientOptions, Network, Request } from "../../../../src/real-ensembles/status/network.ts";
import { ClosedPipeError } from "../../../../src/wiring/io.ts";
import { follows, looks, starts } from "../../../real-ensembles/diagnose/support/ensemble-logs.ts";
import {
  cfg,
  type LogEntry,
  logOf,
  notificationEntry,
  refusedEntry,
} from "../../../real-ensembles/diagnose/support/log-builder.ts";
import { logsFolder } from "../../../real-ensembles/logs/support/recordings.ts";
import {
  asSid,
  createRecordedServer,
  fakeNetwork,
  healthy,
  srvrOnly,
  stopped,
} from "../../../real-ensembles/status/recorded-servers.ts";
import { argumentsOf, fakeIo, run } from "../../fake-io.ts";

const recordings = ["article-8-8-8-7-7", "ensemble-restarts", "follower-restarts"];

function readRecording(name: string): [string, string][] {
  const folder = join(logsFolder, name);
  return readdirSync(folder).map((file) => [`logs/${name}/${file}`, readFileSync(join(folder, file), "utf8")]);
}

const traceOf = async (scenario: string) => (await run(["simulate", ...scenario.split(" "), "--json"])).out;
const minutes = (count: number) => count * 60;

/** S1 hears all three servers vote for `leader`, which has the newest data. */
function elect(seconds: number, round: number, leader: number): LogEntry[] {
  const vote = (from: number, candidate: number): LogEntry => {
    const [, text] = notificationEntry(seconds, from, "LOOKING", candidate);
    const zxid = candidate === leader ? 1 : 0;
    return [seconds, text.replace("round:0x1", `round:0x${round}`).replace("zxid:0x0", `zxid:0x${zxid}`)];
  };
  return [
    ...looks(seconds, 1, leader === 1 ? "0x1" : "0x0"),
    ...[...new Set([1, leader, 2, 3])].map((from) => vote(from, from)),
    ...[1, 2, 3].filter((from) => from !== leader).map((from) => vote(from, leader)),
    [seconds + 0.2, leader === 1 ? "LEADING" : "FOLLOWING"],
  ];
}

const inputs: Readonly<Record<string, string>> = {
  ...Object.fromEntries(recordings.flatMap(readRecording)),
  "restart.ndjson": await traceOf("five-server-restart"),
  "cold-start.ndjson": await traceOf("five-server-cold-start"),
  "no-quorum.ndjson": await traceOf("--servers 3 --leader 3 --fail 1,2 --restart 1"),
  "notes.csv": "sid,zxid,notes,power\n1,9,old machine,on\n2,8,,on\n3,8,,off\n",
  "wrong-expect.yaml": "{ servers: 3, expect: { leader: 1 } }",
  "network.yaml": "{ servers: 3, network: { latency: 5, loss: 0.5, seed: 9 }, timing: { tickTime: 100 } }",
  "sound-link.yaml": "{ servers: 3, network: { loss: 1, slow: [{ between: [1, 2], loss: 0 }] } }",
  "history.yaml": `
    servers: [{ sid: 1, zxid: "1:8", snapshot: "1:6" }, { sid: 2, zxid: "1:8", acceptedEpoch: 2 }, { sid: 3, log: ["1:8", "1:9"] }]
    committed: "1:8"`,
  "weights.yaml":
    "servers: [{ sid: 1, group: 1, weight: 1 }, { sid: 2, group: 1, weight: 1 }, { sid: 3, group: 1, weight: 5 }]",
  "three.cfg": cfg([1, 2, 3]),
  "four.cfg": cfg([1, 2, 3, 4]),
  "seven.cfg": cfg([1, 2, 3, 4, 5, 6, 7]),
  "six.cfg": cfg([1, 2, 3, 4, 5, 6], "group.1=1:2:3:4:5:6", "weight.2=3"),
  "elections.log": logOf(1, starts(0, 1), ...elect(0, 1, 3), ...elect(minutes(10), 2, 2), ...elect(minutes(20), 3, 1)),
  "warnings.log": logOf(
    1,
    starts(0, 1),
    ...follows(0, 1, 3),
    [
      minutes(10),
      "fsync-ing the write ahead log in SyncThread:1 took 6000ms which will adversely effect operation latency.",
    ],
    [
      minutes(20),
      "Detected pause in JVM or host machine (eg GC): pause of approximately 6000ms, total pause: info level: 1",
    ],
    [minutes(30), "Too many connections from /10.9.0.7 - max is 60"],
  ),
  "alone-for-90-minutes.log": logOf(1, starts(0, 1), ...looks(0, 1), refusedEntry(0, 2), refusedEntry(0, 3), [
    minutes(90),
    "Notification time out: 60000",
  ]),
  "ca.pem": "ca CERTIFICATE-----",
  "cert.pem": "cert CERTIFICATE-----",
  "key.pem": "key PRIVATE KEY-----",
  "both.pem": "both CERTIFICATE----- PRIVATE KEY-----",
  "enter.txt": "\n",
  "row-4.txt": "4\n",
};

export interface Run {
  readonly code: number;
  readonly out: string;
  readonly err: string;
  /** The names of the files that the command wrote. */
  readonly written: readonly string[];
  /** The text that the command wrote to standard output, to the pager or to a file. */
  readonly text: string;
  readonly isPaged: boolean;
  readonly connections: Connections;
}

interface Connections {
  client?: ClientOptions;
  requests: readonly Request[];
  readonly sleepsMs: number[];
}

export async function runLine(line: string): Promise<Run> {
  const [, settings = "", tty, command = "", stdin] = /^((?:[A-Z_]+=\S* )*)(tty )?(.*?)(?: < (\S+))?$/.exec(line) ?? [];
  const connections: Connections = { requests: [], sleepsMs: [] };
  const elapsedMs = () => connections.sleepsMs.reduce((sum, ms) => sum + ms, 0);
  const ran = { code: -1, out: "", err: "", files: { ...inputs } };
  const io = fakeIo(
    {
      env: Object.fromEntries(Array.from(settings.matchAll(/(\w+)=(\S*)/g), ([, name, value]) => [name, value])),
      directories: recordings.map((name) => `logs/${name}`),
      network: createNetwork(connections, elapsedMs),
      ...(stdin && { stdin: inputs[stdin] }),
      ...(tty && { columns: 80, rows: 24, isTyped: true }),
    },
    ran,
  );
  let paged = "";
  const page = async (text: string) => {
    paged += text;
    return true;
  };
  const code = await main(argumentsOf(`zk-elect ${command}`), { ...io, elapsedMs, stdout: { ...io.stdout, page } });
  const written = Object.keys(ran.files).filter((file) => ran.files[file] !== inputs[file]);
  const text = ran.files[written[0] ?? ""] ?? ran.out + paged;
  return { code, out: ran.out, err: ran.err, written, text, isPaged: paged !== "", connections };
}

const diverged = createRecordedServer("follower", asSid(1), [/(?<=Node count: )\d+/, "99"]);
const lateStartMs = 1500;
const maxSleeps = 3;

/** The clock runs only while the program sleeps. `--watch` ends as if its reader had left. */
function createNetwork(connections: Connections, elapsedMs: () => number): Network {
  const late = (request: Request) => (elapsedMs() < lateStartMs ? stopped(request) : healthy.zk1(request));
  const network = fakeNetwork({ ...healthy, late, dead: stopped, terse: srvrOnly(healthy.zk1), diverged });
  connections.requests = network.requests;
  return {
    ...network,
    createClient: (options) => {
      connections.client = options;
      return network.createClient(options);
    },
    sleep: async (ms) => {
      if (connections.sleepsMs.length === maxSleeps) throw new ClosedPipeError();
      connections.sleepsMs.push(ms);
    },
  };
}
