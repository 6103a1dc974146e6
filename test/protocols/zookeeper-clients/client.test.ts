import { expect, test } from "vitest";
import {
  type Client,
  clientStep,
  clientWithLeader,
  newClient,
  pingIntervalMs,
} from "../../../src/protocols/zookeeper-clients/client.ts";
import type { Reply } from "../../../src/protocols/zookeeper-clients/model.ts";

const deliverReply = (client: Client, message: Reply) =>
  clientStep(client, { kind: "message", from: "zookeeper", message });
const fireTimer = (client: Client, name: string) => clientStep<Reply>(client, { kind: "timer", name });
const watch = (session: number): Reply => ({ kind: "watch", session, path: "/a", change: "deleted" });

test("a starting client requests a session", () => {
  const { effects } = clientStep<Reply>(newClient(6000), { kind: "start", reason: "restart" });
  expect(effects).toEqual([{ kind: "send", to: "zookeeper", message: { kind: "connect", timeoutMs: 6000 } }]);
});

test("a connected client pings and starts its read timeout", () => {
  const { client, effects, sessionChange } = deliverReply(newClient(6000), { kind: "connected", session: 4 });
  expect([client.session, sessionChange]).toEqual([4, "connected"]);
  expect(effects).toEqual([
    { kind: "timer", name: "ping", ms: 1000 },
    { kind: "timer", name: "silent", ms: 4000 },
  ]);
  expect(fireTimer(client, "ping").effects[0]).toEqual({
    kind: "send",
    to: "zookeeper",
    message: { kind: "ping", session: 4 },
    heartbeat: true,
  });
});

test("the ping interval matches that of ClientCnxn", () => {
  expect([900, 3000, 6000, 9000, 30_000, 40_000].map(pingIntervalMs)).toEqual([300, 1000, 1000, 2000, 9000, 10_000]);
});

test("a client that hears nothing for two thirds of the timeout is suspended until a ping is answered", () => {
  const { client } = clientWithLeader(6000, 2);
  const silent = fireTimer(client, "silent");
  expect(silent.sessionChange).toBe("suspended");
  expect(fireTimer(silent.client, "silent").sessionChange).toBeNull();
  const back = deliverReply(silent.client, { kind: "pong" });
  expect([back.sessionChange, back.client.suspended]).toEqual(["reconnected", false]);
});

test("a suspended client retries at least once per second, whatever its ping interval", () => {
  const pingAfter = (timeoutMs: number) => {
    const { client, effects } = fireTimer(clientWithLeader(timeoutMs, 2).client, "silent");
    return [...effects, ...fireTimer(client, "ping").effects].filter(({ kind }) => kind === "timer");
  };
  const everySecond = { kind: "timer", name: "ping", ms: 1000 };
  expect(pingAfter(60_000)).toEqual([everySecond, everySecond]);
  expect(pingAfter(6000)).toEqual([everySecond]);
  expect(pingAfter(900)).toEqual([{ ...everySecond, ms: 300 }]);
});

test("replies to a suspended client are delivered once its session proves to be alive", () => {
  const suspended = fireTimer(clientWithLeader(6000, 2).client, "silent").client;
  const late = deliverReply(suspended, watch(2));
  expect(late).toMatchObject({ sessionChange: null, replies: [], effects: [] });
  expect(deliverReply(late.client, { kind: "pong" })).toMatchObject({
    sessionChange: "reconnected",
    replies: [watch(2)],
  });
  const ended = deliverReply(late.client, { kind: "expired", session: 2 });
  expect(ended).toMatchObject({ sessionChange: "expired", replies: [], client: { session: null, late: [] } });
});

test("a client replaces an expired session exactly once", () => {
  const { client } = clientWithLeader(6000, 2);
  const { client: without, effects } = deliverReply(client, { kind: "expired", session: 2 });
  expect(effects.filter(({ kind }) => kind === "send")).toHaveLength(1);
  expect(deliverReply(without, { kind: "expired", session: 2 })).toMatchObject({ sessionChange: null, effects: [] });
  expect(deliverReply(without, watch(2)).replies).toEqual([]);
  expect(fireTimer(without, "ping").effects).toEqual([]);
});

test("a client ignores watch notifications from an earlier session", () => {
  expect(deliverReply(clientWithLeader(6000, 2).client, watch(1)).replies).toEqual([]);
});
