import { describe, expect, test } from "vitest";
import { isQuickTier } from "../../support/tiers.ts";
import { problemsOf } from "../scenario/helpers.ts";

const expected = '1:1: expected a scenario such as {"zxids": [8, 8, 7], "fail": [2]}, found';
const formatProseError = (line: string) =>
  `1:1: expected a scenario (YAML, JSON, a table or zoo.cfg), found "${line}"; try describing the cluster with flags, for example: zk-elect simulate --servers 5 --zxid 8,8,8,7,7 --leader 3 --fail 3,5`;

const formatKraftError = (servers: string) =>
  `this input configures Kafka in KRaft mode, which uses Raft instead of ZooKeeper; to see a Raft election, run: zk-elect simulate --servers ${servers} --protocol raft`;

/** Inputs that are not scenarios, each with its expected one-line error. */
const unsupportedInputs: { [what: string]: readonly [text: string, problem: string] } = {
  "a sentence with full-width punctuation": [
    "天气很好，大家都在：谁当选？",
    formatProseError("天气很好，大家都在：谁当选？"),
  ],
  "a letter": ["Dear all:\n  the weather is very fine\nagain: and again: why?\n", formatProseError("Dear all:")],
  "settings of another program": ["a: 1\nb: 2\n", `${expected} an object with the fields "a", "b"`],
  "an object with many unrelated fields": [
    "a: 1\nb: 2\nc: 3\nd: 4\n",
    `${expected} an object with the fields "a", "b", "c", …`,
  ],
  "a web page": [
    "<!DOCTYPE html>\n<html><pre>servers: 5</pre></html>\n",
    "this input is a web page or XML, not a scenario; save it as plain text",
  ],
  XML: ["<cluster><server/></cluster>", "this input is a web page or XML, not a scenario; save it as plain text"],
  "the output of srvr": [
    "Zookeeper version: 3.8.4, built on 2024-02-12 22:16 UTC\nLatency min/avg/max: 0/0.0/0\nZxid: 0x1\nMode: follower\n",
    "this input is a server's status output, not a scenario; read it with zk-elect diagnose",
  ],
  "KRaft in server.properties": [
    "process.roles=broker,controller\ncontroller.quorum.voters=4@a:9093,5@b:9093,6@c:9093\n",
    formatKraftError("4,5,6"),
  ],
  "KRaft in docker-compose.yml": [
    "services:\n  kafka:\n    image: apache/kafka:3.8.0\n    environment:\n      KAFKA_PROCESS_ROLES: broker,controller\n",
    formatKraftError("3"),
  ],
  "KRaft in a Strimzi manifest": [
    "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata:\n  annotations:\n    strimzi.io/kraft: enabled\n",
    formatKraftError("3"),
  ],
  "KRaft in Helm values": ["kraft:\n  enabled: true\n", formatKraftError("3")],
  "the output of mntr": [
    "zk_version\t3.8.4\nzk_server_state\tleader\n",
    "this input is a server's status output, not a scenario; read it with zk-elect diagnose",
  ],
};

test.each(Object.entries(unsupportedInputs))("%s gets a one-line error", async (_, [text, problem]) => {
  expect(await problemsOf(text, "f")).toEqual([problem.startsWith("1:") ? `f:${problem}` : `f: ${problem}`]);
});

test("a binary file is rejected", async () => {
  expect(await problemsOf("\x7fELF\x02\0\0\0\ufffd", "f")).toEqual(["f: this input is not a text file"]);
});

describe("one error per mistake", () => {
  test("a misspelt field is not also reported as missing", async () => {
    expect(await problemsOf("Servers: 3\nleader: 1\n", "f")).toEqual([
      'f:1:1: unknown field "Servers"; did you mean servers?',
    ]);
    expect(await problemsOf("servers:\n- { sidd: 1 }\n- { zxid: 3 }\n", "f")).toEqual([
      'f:2:5: servers[0]: unknown field "sidd"; did you mean sid?',
      "f:3:3: servers[1].sid: no value was given for this field; expected a server id",
    ]);
  });

  test("deeply indented YAML gets a depth error instead of a parser failure", async () => {
    const text = Array.from({ length: isQuickTier ? 70 : 2000 }, (_, depth) => `${" ".repeat(depth)}a:`).join("\n");
    expect(await problemsOf(text, "f")).toEqual(["f:65:65: this input is nested more than 64 levels deep"]);
  });
});
