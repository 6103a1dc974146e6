import { expect, test } from "vitest";
import {
  type Client,
  clientStep,
  clientWithLeader,
  newClient,
  pingIntervalMs,
} from "../../../src/other-systems/zookeeper-clients/client.ts";
import type { Reply } from "../../../src/other-systems/zookeeper-clients/model.ts";

const deliverReply = (client: Client, message: Reply) =>
  clientStep(client, { kind: "message", from: "zookeeper", message });
const fireTimer = (client: Client, name: string) => clientStep<Reply>(client, { kind: "timer", name });
const reopening = () => fireTimer(fireTimer(clientWithLeader(6000, 2).client, "silent").client, "reconnect").client;
const watch = (session: number): Reply => ({ kind: "watch", session, path: "/a", change: "deleted" });

test("a starting client requests a session", () => {
  const { effects } = clientStep<Reply>(newClient(6000), { kind: "start", reason: "restart" });
  expect(effects).toEqual([{ kind: "send", to: "zookeeper", message: { kind: "connect", timeoutMs: 6000 } }]);
});

test("a connected client pings and starts its read timeout", () => {
  const { client, effects, sessionChange } = deliverReply(newClient(6000), { kind: "connected", session: 4 });
  expect([client.session, sessionChange]).toEqual([4, "connected"]);
  expect(effects).toEqual([
    { kind: "timer", name: "ping", ms: 2000 },
    { kind: "timer", name: "silent", ms: 4000, urgent: true },
  ]);
  expect(fireTimer(client, "ping").effects[0]).toEqual({
    kind: "send",
    to: "zookeeper",
    message: { kind: "ping", session: 4 },
    heartbeat: true,
  });
});

test("an idle client pings every third of its session", () => {
  expect([900, 6000, 40_000].map(pingIntervalMs)).toEqual([300, 2000, 13_333]);
});

test("a client that hears nothing for two thirds of the timeout drops its connection for 1.1 to 2.1 s", () => {
  const { client, effects, sessionChange } = fireTimer(clientWithLeader(6000, 2).client, "silent");
  expect([sessionChange, effects]).toEqual(["suspended", [{ kind: "timer", name: "reconnect", ms: [1100, 2100] }]]);
  const nothing = { client, effects: [], sessionChange: null };
  for (const timer of ["ping", "silent"]) expect(fireTimer(client, timer)).toMatchObject(nothing);
  expect(deliverReply(client, { kind: "pong" })).toMatchObject(nothing);
  expect(deliverReply(client, { kind: "expired", session: 2 })).toMatchObject(nothing);
});

test("a client tries to reconnect every second until it is answered, and then pings as before", () => {
  const retry = fireTimer(reopening(), "reconnect");
  expect(retry.effects).toMatchObject([{ message: { kind: "ping" } }, { name: "reconnect", ms: 1000 }]);
  const back = deliverReply(retry.client, { kind: "pong" });
  expect(back).toMatchObject({
    sessionChange: "reconnected",
    effects: [{ name: "ping", ms: 2000 }, { name: "silent" }],
  });
  expect(fireTimer(back.client, "reconnect").effects).toEqual([]);
});

test("replies to a suspended client are delivered once its session proves to be alive", () => {
  const late = deliverReply(reopening(), watch(2));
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
