// Uses all of the library with its types. test/suites/package/check.mjs compiles it as a stranger's project would, and runs it.
import type * as Types from "zk-elect";
import {
  builtin,
  builtinScenarios,
  Explainer,
  encodeLine,
  encodeProtocolLine,
  InputError,
  readScenario,
  readTrace,
  run,
  simulate,
  simulateProtocol,
  TraceError,
  traceHeader,
} from "zk-elect";

const servers = "servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 9 }, { sid: 3, zxid: 7 }]";
const description = `${servers}\nleader: 3\nsteps: [{ fail: [3] }]`;
const cluster: Types.Cluster = await readScenario(description, "three.yaml");

const events: Types.TraceEvent[] = [];
const result: Types.ResultEvent = simulate(cluster, (event) => events.push(event));
const trace = [traceHeader(cluster), ...events, result].map((line) => encodeLine(line));
const zxids: bigint[] = [];
for await (const line of readTrace(trace)) if (line.type === "decide") zxids.push(line.vote.zxid);

// Events of any protocol are told apart by their type.
const leaders = new Set<number | null>();
for (const event of (await run({ servers: [1, 2, 4] })).events) {
  if (event.type === "vote") leaders.add(event.vote.leader);
  else if (event.type === "candidate") leaders.add(event.lastLogIndex);
}

// The types accept the fields that the manual documents.
simulate({ servers: [{ sid: 1, name: "red", host: "zk1.example.com" }], release: "3.9.4" });
simulate({ servers: 3, release: "3.10" });

const explainer = new Explainer(traceHeader(cluster), { condenses: false });
for (const [index, event] of events.entries()) explainer.add(event, index + 2);
const explanation: Types.Explanation = explainer.finish(result, trace.length);
const losses: readonly Types.Loss[] = explanation.others;

const raft: Types.ProtocolEvent[] = [];
const elected: Types.ProtocolResult = await simulateProtocol("raft", cluster, (event) => raft.push(event));
const lastLine = encodeProtocolLine(elected);

async function problemsOf(text: string): Promise<readonly Types.Problem[]> {
  try {
    await readScenario(text, "wrong.yaml");
    return [];
  } catch (error) {
    if (error instanceof InputError) return error.problems;
    throw error;
  }
}

async function wrongLine(text: string): Promise<number | undefined> {
  try {
    for await (const _ of readTrace([text]));
    return undefined;
  } catch (error) {
    if (error instanceof TraceError) return error.line;
    throw error;
  }
}

export const found = {
  leader: result.leader,
  zxids: zxids.map(String),
  leaders: [...leaders],
  losers: losses.map(({ sid }) => sid),
  raft: lastLine.startsWith('{"type":"result"') && raft.length > 0,
  hasScenarios: builtinScenarios().every(({ name }) => builtin(name) !== undefined),
  problem: (await problemsOf("servers: 3\nleader: 9"))[0]?.path,
  line: await wrongLine("{}"),
};
