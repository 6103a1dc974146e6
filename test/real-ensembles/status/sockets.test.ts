// Runs `status` over real loopback connections, against servers that misbehave.
import { createServer as createHttpServer, type RequestListener } from "node:http";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { Readable } from "node:stream";
import { afterEach, expect, test } from "vitest";
import { nodeNetwork } from "../../../src/cli/node/network.ts";
import { run, runAndGetErrors } from "../../cli/fake-io.ts";
import { runProgram } from "../../cli/run-program.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { parseStatus, readRecording } from "./recorded-servers.ts";

const servers: Server[] = [];
const sockets: Socket[] = [];

afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const server of servers.splice(0)) server.close();
});

async function listen(server: Server, port = 0, host = "127.0.0.1"): Promise<string> {
  servers.push(server.on("connection", (socket) => sockets.push(socket.on("error", () => {}))));
  await new Promise<void>((resolve) => server.listen(port, host, resolve));
  return `${host}:${(server.address() as AddressInfo).port}`;
}

const tcp = (respond: (socket: Socket, word: string) => void) =>
  listen(createServer((socket) => socket.once("data", (word) => respond(socket, String(word)))));
const http = async (respond: RequestListener) => `http://${await listen(createHttpServer(respond))}`;
const leaderResponse = (word: string) => readRecording("leader", `${word}.txt`) ?? "";

/** Runs `status` against an address. The default timeout is long, so that a busy machine cannot cause a timeout. */
async function runStatus(address: string, ...flags: string[]) {
  const { out, code } = await run(["status", address, "--json", "--timeout", "60000", ...flags], {
    network: nodeNetwork,
  });
  const { servers } = parseStatus(out);
  return { ...servers[0], servers, code };
}

test("a response that arrives slowly, in pieces, is read whole", async () => {
  const address = await tcp((socket, word) => {
    const text = leaderResponse(word);
    const middle = text.indexOf("0x1000") + 5;
    socket.write(text.slice(0, middle));
    setTimeout(() => socket.end(text.slice(middle)), 30);
  });
  expect(await runStatus(address)).toMatchObject({ state: "LEADING", sid: 3, zxid: "0x100000007", code: 0 });
});

test("all servers are asked at once", async () => {
  const waiting: Socket[] = [];
  // No server responds until all three have been asked.
  const respond = (socket: Socket) => {
    if (waiting.push(socket) === 3) for (const each of waiting) each.end(readRecording("looking", "srvr.txt") ?? "");
  };
  const addresses = await Promise.all([tcp(respond), tcp(respond), tcp(respond)]);
  expect((await runStatus(addresses.join())).servers.map(({ state }) => state)).toEqual(Array(3).fill("NOT_SERVING"));
});

// Only Linux answers on every address of 127.0.0.0/8.
test.runIf(process.platform === "linux")("each address of a name gets its own connection", async () => {
  const respond = (state: string) => (socket: Socket, word: string) =>
    socket.end(readRecording(state, `${word}.txt`) ?? "");
  const port = Number((await tcp(respond("leader"))).split(":")[1]);
  const second = createServer((socket) => socket.once("data", (word) => respond("follower")(socket, String(word))));
  await listen(second, port, "127.0.0.2");
  const network = { ...nodeNetwork, resolve: async () => ["127.0.0.1", "127.0.0.2"] };
  const { out } = await run(["status", `localhost:${port}`, "--json", "--timeout", "60000"], { network });
  expect(parseStatus(out).servers).toMatchObject([{ sid: 3 }, { sid: 2, address: `127.0.0.2:${port}` }]);
});

test("a silent server is reported as silent", async () => {
  const address = await tcp(() => {});
  expect(await runStatus(address, "--timeout", "500")).toMatchObject({
    state: "NO_ANSWER",
    error: { kind: "silent" },
    code: 1,
  });
});

slowTest("a response that never ends is cut off at the timeout", async () => {
  const address = await tcp((socket) => {
    const timer = setInterval(() => socket.write("."), 5);
    socket.on("close", () => clearInterval(timer)).write(".");
  });
  expect(await runStatus(address, "--timeout", "1000")).toMatchObject({
    state: null,
    error: { kind: "incomplete" },
    code: 4,
  });
});

slowTest("an endless flood is cut off at the size limit", async () => {
  const flood = (stream: NodeJS.WritableStream) =>
    new Readable({
      read(size) {
        this.push(Buffer.alloc(size));
      },
    }).pipe(stream);
  for (const address of [await tcp(flood), await http((_, response) => flood(response))]) {
    expect(await runStatus(address)).toMatchObject({ state: null, error: { kind: "too-long" }, code: 4 });
  }
});

test("a closed port is unreachable, and a connection that closes at once has no answer", async () => {
  const closing = await tcp((socket) => socket.resetAndDestroy());
  expect(await runStatus(closing)).toMatchObject({ state: "NO_ANSWER", error: { kind: "closed" } });
  await new Promise((resolve) => servers.pop()?.close(resolve));
  expect(await runStatus(closing)).toMatchObject({ state: "UNREACHABLE", error: { detail: "ECONNREFUSED" }, code: 1 });
});

sampleEach([
  ["terminal escapes", "\u001b[2J\u001b]0;x\u0007\u202eevil\u009b\r\nmore", "]0;xevil"],
  ["binary data", Buffer.from([0xff, 0, 0xfe, 0x41]), "??A"],
  ["a secret", "password=hunter2", "password=***"],
  ["a mode without a zxid", "Mode: leader\n", "Mode: leader"],
  ["a zxid of more than 64 bits", `Zxid: 0x${"f".repeat(99)}\nMode: leader\n`, `Zxid: 0x${"f".repeat(32)}`],
])("a response with %s is malformed, and only its sanitized start is printed", async (_, bytes, detail) => {
  const address = await tcp((socket) => socket.end(bytes));
  expect(await runStatus(address)).toMatchObject({ state: null, error: { kind: "malformed", detail }, code: 4 });
  expect((await run(["status", address], { network: nodeNetwork })).out).toMatch(/^[ -~\n]+$/);
});

test("garbage in response to the optional commands loses only the details, not the state", async () => {
  const address = await tcp((socket, word) =>
    socket.end(word === "srvr" ? leaderResponse(word) : "server.1=\0\nserverId=x"),
  );
  expect(await runStatus(address)).toMatchObject({ state: "LEADING", sid: null, code: 0 });
});

test("an AdminServer gets the URL's credentials as basic authentication", async () => {
  const url = await http(({ url = "", headers }, response) => {
    if (headers.authorization !== `Basic ${btoa("ann:p@ss")}`) response.writeHead(401);
    response.end(readRecording("leader", url.replace("/commands/", "admin-").concat(".json")));
  });
  expect(await runStatus(url.replace("//", "//ann:p%40ss@"))).toMatchObject({ address: url, state: "LEADING", sid: 3 });
  expect(await runStatus(url)).toMatchObject({ state: null, error: { kind: "http", detail: "401" }, code: 4 });
});

test("a redirect is not followed", async () => {
  let requests = 0;
  const location = await http((_, response) => response.end(String(++requests)));
  const url = await http((_, response) => response.writeHead(302, { location }).end());
  expect(await runStatus(url)).toMatchObject({ error: { kind: "http", detail: "302" } });
  expect(requests).toBe(0);
});

test("HTTP or TLS to a port that speaks neither is reported, not thrown", async () => {
  const address = await tcp((socket) => socket.end("SSH-2.0-OpenSSH\r\n"));
  expect(await runStatus(`http://${address}`)).toMatchObject({ error: { kind: "malformed", detail: null }, code: 4 });
  expect(await runStatus(address, "--tls")).toMatchObject({ error: { kind: "tls" }, code: 4 });
});

test("a client certificate that OpenSSL rejects is bad input, and its content is not printed", async () => {
  const files = { "client.pem": "-----BEGIN CERTIFICATE-----\nhunter2\n-----BEGIN PRIVATE KEY-----" };
  const [message] = await runAndGetErrors(["status", await tcp(() => {}), "--cert", "client.pem"], {
    network: nodeNetwork,
    files,
  });
  expect(message).toMatch(/^cannot use --cert with this key \(ERR_\w+\)/);
  expect(message).not.toContain("hunter2");
});

sampleEach([
  ["zh-CN", "个成员没有查询"],
  ["zh-TW", "個成員沒有查詢"],
])("the built program reports in %s", async (lang, text) => {
  const address = await tcp((socket, word) => socket.end(leaderResponse(word)));
  const ended = await runProgram(["status", address, "--lang", lang, "--timeout", "60000"]);
  expect(ended).toEqual({ code: 0, err: "", out: expect.stringContaining(text) });
});
