// Runs the built `status` against one real ensemble: the voters S1 to S5, and the observer S6, which also has a TLS port
// and an AdminServer. The tests run in order, and the last one takes the quorum away.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Ensemble } from "../../../src/real-ensembles/lab/node/ensemble.ts";
import type { StatusDocument } from "../../../src/real-ensembles/status/json-types.ts";
import { runProgram } from "../../cli/run-program.ts";

const voters = [1, 2, 3, 4, 5];
const observer = 6;
const members = [
  ...voters.map((sid) => ({ sid, role: "participant" as const })),
  { sid: observer, role: "observer" as const },
];
let ensemble: Ensemble;

beforeAll(async () => {
  ensemble = await Ensemble.create({
    members,
    // A long syncLimit keeps a busy machine from starting elections of its own.
    ticks: { tickTime: 500, initLimit: 40, syncLimit: 40 },
    extraJars: ["servlet-api", "netty-codec", "netty-resolver", "netty-transport-native-unix-common"].map(
      (name) => `/usr/share/java/${name}.jar`,
    ),
    settings: ({ sid, ports }) =>
      sid === observer
        ? [
            // A local session takes no zxid, so the tests would not notice if status opened one.
            "localSessionsEnabled=false",
            "admin.enableServer=true",
            "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
            `secureClientPort=${ports.secure}`,
            "secureClientPortAddress=127.0.0.1",
            "ssl.keyStore.location=../server.pem",
            "ssl.trustStore.location=../client.pem",
          ]
        : [],
  });
  createCertificate("server");
  createCertificate("client");
  await ensemble.start([...voters, observer]);
  await ensemble.settle();
  await ensemble.write(3);
});

afterAll(() => ensemble?.dispose());

/** Writes a self-signed certificate for 127.0.0.1 to NAME.crt, its key to NAME.key, and both to NAME.pem. */
function createCertificate(name: string): void {
  const file = (extension: string) => join(ensemble.folder, `${name}.${extension}`);
  const request = `req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=${name} -addext subjectAltName=IP:127.0.0.1`;
  execFileSync("openssl", [...request.split(" "), "-keyout", file("key"), "-out", file("crt")], { stdio: "pipe" });
  writeFileSync(file("pem"), readFileSync(file("key"), "utf8") + readFileSync(file("crt"), "utf8"));
}

/**
 * Runs `status --json`. The timeout is long unless `flags` shorten it, so that a busy machine cannot cause a timeout.
 */
async function status(servers = ensemble.connectString, ...flags: string[]) {
  const { code, out, err } = await runProgram(["status", servers, "--json", "--timeout", "60000", ...flags], {
    cwd: ensemble.folder,
  });
  expect(err).toBe("");
  return { ...(JSON.parse(out) as StatusDocument), code };
}

const findLeader = async () => (await ensemble.settle()) ?? Number.NaN;
const readZxids = () =>
  Promise.all(ensemble.servers.map(async (server) => /^Zxid: (\w+)/m.exec(await server.sendCommand("srvr"))?.[1]));

test("status reports a healthy ensemble with an observer correctly, and changes no zxid", async () => {
  const leader = await findLeader();
  const zxids = await ensemble.waitFor("all servers to apply the writes", async () => {
    const all = await readZxids();
    return new Set(all).size === 1 && all;
  });
  const stateOf = (sid: number) => (sid === leader ? "LEADING" : sid === observer ? "OBSERVING" : "FOLLOWING");
  expect(await status()).toMatchObject({
    code: 0,
    leader: ensemble.server(leader).address,
    servers: ensemble.servers.map(({ sid, address }) => ({ sid, address, state: stateOf(sid), zxid: zxids[0] })),
    quorum: { voters: 5, serving: 5, mayFail: 2, assumes: null },
    next: { outcome: "elected", sid: leader === 5 ? 4 : 5 },
  });
  expect(await readZxids()).toEqual(zxids);
});

test("status finds all servers from one server's zoo.cfg", async () => {
  const { servers, code } = await status(ensemble.server(1).configFile);
  expect({ code, addresses: servers.map(({ address }) => address).join() }).toEqual({
    code: 0,
    addresses: ensemble.connectString,
  });
});

test("an AdminServer reports its state, its sid and its leader", async () => {
  const result = await status(`http://127.0.0.1:${ensemble.server(observer).ports.admin}`);
  expect(result).toMatchObject({ code: 4, servers: [{ sid: observer, state: "OBSERVING" }] });
  expect(result.notes).toContainEqual({ kind: "leader-not-seen", sid: await findLeader() });
});

test("a TLS port answers only if both sides trust each other", async () => {
  const address = `127.0.0.1:${ensemble.server(observer).ports.secure}`;
  const ask = async (flags: string) => (await status(address, ...flags.split(" "))).servers[0];
  expect(await ask("--ca server.crt --cert client.crt --key client.key")).toMatchObject({
    sid: observer,
    state: "OBSERVING",
  });
  expect(await ask("--tls --cert client.pem")).toMatchObject({
    error: { kind: "tls", detail: "DEPTH_ZERO_SELF_SIGNED_CERT" },
  });
  expect(await ask("--ca server.crt")).toMatchObject({ state: null, error: { kind: "tls" } });
  const explain = async (flags: string) =>
    (
      await runProgram(["status", address, "--timeout", "60000", ...flags.split(" ")], { cwd: ensemble.folder })
    ).out.replace(/\s+/g, " ");
  expect(await explain("--tls --cert client.pem")).toContain("the CA of the server's certificate is unknown");
  expect(await explain("--ca server.crt")).toContain("the server wants a client certificate");
  expect((await status(address, "--timeout", "1000")).notes).toEqual([{ kind: "maybe-tls" }]);
});

test("a paused leader is reported as NO_ANSWER, and no other server is reported as the leader", async () => {
  const leader = await findLeader();
  ensemble.pause([leader]);
  const result = await status(ensemble.connectString, "--timeout", "1000").finally(() => ensemble.resume([leader]));
  expect(result).toMatchObject({ code: 1, leader: null, next: null });
  expect(result.servers[leader - 1]).toMatchObject({ state: "NO_ANSWER" });
});

test("the next leader is predicted before each of ten kills of an idle leader", async () => {
  const results: string[] = [];
  let timelyVotes = 0;
  for (let kill = 0; kill < 10; kill++) {
    const leader = await findLeader();
    // Without a write, the followers keep the zxids of different epochs.
    if (kill % 4 === 3) await ensemble.write(1);
    const before = await ensemble.waitFor("an idle ensemble", async () => {
      const result = await status();
      return result.next?.doubts.length === 0 && result;
    });
    const predicted = before.next?.sid ?? Number.NaN;
    const survivors = voters.filter((sid) => sid !== leader);
    const offsets = ensemble.servers.map((server) => server.readLog().length);
    await ensemble.kill([leader]);
    const winner = await findLeader();
    const logOf = (sid: number) =>
      ensemble
        .server(sid)
        .readLog()
        .slice(offsets[sid - 1]);

    // The servers' real first votes must be the reported zxids, and the best of them must be the prediction.
    const votes = survivors.map((sid) => ({
      sid,
      zxid: /New election.*proposed zxid=(\w+)/.exec(logOf(sid))?.[1] ?? "",
    }));
    expect(votes).toEqual(survivors.map((sid) => ({ sid, zxid: before.servers[sid - 1]?.zxid })));
    expect(votes.findLast(({ zxid }) => votes.every((other) => BigInt(other.zxid) <= BigInt(zxid)))?.sid).toBe(
      predicted,
    );
    const isInTime = receivedVoteInTime(logOf(winner), predicted);
    if (isInTime) timelyVotes++;
    if (winner !== predicted) expect(isInTime, logOf(winner)).toBe(false);
    results.push(`S${predicted} (${before.next?.decidedBy}) ${winner === predicted ? "won" : `lost to S${winner}`}`);
    await ensemble.start([leader]);
  }
  // A winner logs its own vote too, so this shows that `receivedVoteInTime` recognizes the log lines.
  expect(timelyVotes).toBeGreaterThan(0);
  process.stdout.write(`Predicted leaders: ${results.join(", ")}\n`);
});

/**
 * Returns whether a server logged a vote for `candidate` at the start of its election, while it cannot have
 * decided yet. The best vote can lose only if it came earlier, while the server still followed, or later.
 */
function receivedVoteInTime(log: string, candidate: number): boolean {
  const lines = log.split("\n");
  const timeOf = (line = "") => Date.parse(line.slice(0, 23).replace(" ", "T").replace(",", "."));
  const first = lines.findIndex((line) => line.includes("New election"));
  const vote = new RegExp(`my state:LOOKING.*n\\.state:LOOKING, n\\.leader:${candidate},`);
  // A decision takes at least 200 ms (finalizeWait). Leave a margin, because one thread logs a vote and another counts it.
  return lines.slice(first).some((line) => vote.test(line) && timeOf(line) < timeOf(lines[first]) + 100);
}

test("killing a follower leaves one spare voter, and killing three voters loses the quorum", async () => {
  const leader = await findLeader();
  const [first = 0, second = 0, third = 0] = voters.filter((sid) => sid !== leader);
  await ensemble.kill([first]);
  await ensemble.settle();
  const degraded = await status();
  expect(degraded).toMatchObject({ code: 1, quorum: { serving: 4, mayFail: 1 }, next: { outcome: "elected" } });
  expect(degraded.servers[first - 1]).toMatchObject({ state: "UNREACHABLE" });

  await ensemble.kill([second, third]);
  expect(await ensemble.settle()).toBeNull();
  const stateOf = (sid: number) => ([first, second, third].includes(sid) ? "UNREACHABLE" : "NOT_SERVING");
  const servers = members.map(({ sid }) => ({ state: stateOf(sid) }));
  expect(await status()).toMatchObject({ code: 1, leader: null, quorum: null, servers });
});
