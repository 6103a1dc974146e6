/** Tests clients that cannot connect although the server logs show no problem. */
import { describe, expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";

const standaloneLine: LogEntry = [1, "Either no config or no quorum defined in config, running in standalone mode"];
const bindLine: LogEntry = [2, "binding to port 0.0.0.0/0.0.0.0:2181"];
const unsetPortLines: LogEntry[] = [
  [0, "clientPort is not set"],
  [0, "secureClientPort is not set"],
];
const environment: LogEntry = [1.1, "Server environment:os.name=Linux"];

async function findProblems(files: Readonly<Record<string, string>>) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: { kind: string; severity: string; listens?: number[] }[] };
  return { code, problems: findings.filter(({ severity }) => severity !== "note") };
}

/** Returns a line of Kafka's client log, at the given second after 10:00, when the server's log begins. */
const clientLine = (second: number, what: string) =>
  `[2026-11-22 10:00:0${second},500] INFO ${what} (org.apache.zookeeper.ClientCnxn)\n`;
const refused = (second: number, at: string) => clientLine(second, `Socket error occurred: ${at}: Connection refused`);
const zoo = "zoo/10.0.0.3";

describe("a standalone server", () => {
  test("is reported if it has no client port", async () => {
    const closed = await findProblems({ "zk.log": logOf(1, ...unsetPortLines, standaloneLine) });
    expect(closed).toMatchObject({ code: 1, problems: [{ kind: "no-client-port" }] });
  });

  test("is not reported if it binds a client port, or is still starting", async () => {
    expect(
      await findProblems({ "zk.log": logOf(1, ...unsetPortLines, standaloneLine, environment, bindLine) }),
    ).toEqual({
      code: 0,
      problems: [],
    });
    expect(await findProblems({ "zk.log": logOf(1, ...unsetPortLines, standaloneLine, environment) })).toEqual({
      code: 4,
      problems: [],
    });
  });
});

describe("a client that is refused", () => {
  const log = logOf(1, standaloneLine, bindLine);

  sampleEach([
    ["at another port", "2182", [2181]],
    ["at the port of the server", "2181", []],
  ])("is reported: %s", async (_, port, ports) => {
    const expected = { code: 1, problems: [{ kind: "client-cut-off", listens: ports }] };
    const client = refused(5, `${zoo}:${port}`);
    expect(await findProblems({ "up.txt": log + client })).toMatchObject(expected);
    expect(await findProblems({ "zk.log": log, "kafka.log": client })).toMatchObject(expected);
  });

  test("is not reported if the server was not listening yet, or if a session follows", async () => {
    const early = refused(1, `${zoo}:2181`);
    expect(await findProblems({ "up.txt": early + log })).toEqual({ code: 0, problems: [] });
    expect(await findProblems({ "zk.log": log, "kafka.log": early })).toEqual({ code: 0, problems: [] });
    const later = refused(5, `${zoo}:2181`) + clientLine(6, `Session establishment complete on server ${zoo}:2181`);
    expect(await findProblems({ "up.txt": log + later })).toEqual({ code: 0, problems: [] });
  });

  test("is not reported separately if the server has failed", async () => {
    const ill = logOf(1, [0, "Unexpected exception, exiting abnormally", "java.io.IOException: x"]);
    const { problems } = await findProblems({ "up.txt": ill + refused(5, `${zoo}:2181`) });
    expect(problems.map(({ kind }) => kind)).not.toContain("client-cut-off");
  });
});

describe("a client that gets no response", () => {
  const log = logOf(1, standaloneLine, [2, "binding to port 0.0.0.0/0.0.0.0:2182"]);
  const silent = (what: string) =>
    clientLine(3, `${what} localhost/127.0.0.1:2181`) +
    clientLine(9, "Client session timed out, have not heard from server in 6003ms for sessionid 0x0");

  test("is not blamed for a wrong port if it has a connection", async () => {
    const client = silent("Socket connection established to");
    expect(await findProblems({ "zk.log": log, "kafka.log": client })).toMatchObject({
      code: 1,
      problems: [{ kind: "client-cut-off", trouble: "silent", listens: [] }],
    });
  });

  test("is reported with the trouble of its local proxy", async () => {
    const proxy =
      "2026.11.22 10:00:08 LOG3[1:1]: connect_blocking: s_poll_wait 10.0.0.3:2181: TIMEOUTconnect exceeded\n";
    const client = silent("Socket connection established to");
    expect(await findProblems({ "zk.log": log, "kafka.log": client, "stunnel.log": proxy })).toMatchObject({
      code: 1,
      problems: [{ kind: "client-cut-off", trouble: "unreached", servers: ["10.0.0.3:2181"], listens: [] }],
    });
  });
});
