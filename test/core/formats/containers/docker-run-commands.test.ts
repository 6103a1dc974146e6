import { expect, test } from "vitest";
import { readRunCommands } from "../../../../src/core/formats/containers/docker-commands.ts";
import { sampleEach } from "../../../support/tiers.ts";

const list = "server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181";

const parsePasted = (text: string) => readRunCommands({ text, isScript: false }).containers;

const parseAndSummarize = (text: string) =>
  parsePasted(text).map(({ name, myid, version, settings }) => ({
    name,
    myid,
    version,
    servers: settings.filter(({ key }) => key.startsWith("server.")).map(({ key, line }) => `${key}:${line}`),
  }));

test("a multi-line command is parsed, with every syntax for a variable", () => {
  const text = `I ran\n\n$ docker run -d --name zoo1 --net=host -p 2181:2181 \\\n  -e ZOO_MY_ID=4 --env 'ZOO_SERVERS=${list}' \\\n  zookeeper:3.5.6 --help\n`;
  expect(parseAndSummarize(text)).toEqual([
    {
      name: "zoo1",
      myid: { text: "4", line: 4 },
      version: { text: "3.5.6", line: 5 },
      servers: ["server.1:4", "server.2:4"],
    },
  ]);
  expect(parseAndSummarize(`docker run --name=zk2 --env=ZOO_SERVERS="${list}" zookeeper`)).toMatchObject([
    { name: "zk2", myid: { text: "1", line: 1 }, version: undefined, servers: ["server.1:1", "server.2:1"] },
  ]);
});

test.each([
  "docker run -d --name zk zookeeper",
  "for i in $(cat ids); do docker run -e ZOO_MY_ID=$i zookeeper; done",
  "docker run -e ZOO_MY_ID=1",
  "I used docker run, and it did not work",
])("%s yields no server", (text) => expect(parsePasted(text)).toEqual([]));

sampleEach([
  "-h zk1",
  "-hzk1",
  "-p2181:2181",
  "-dp 2181:2181",
  "-dith zk1",
  "-d=true",
  "-q",
  "--no-healthcheck",
  "--oom-kill-disable",
  "--sig-proxy=false",
  "--memory-swap -1",
  "--replace",
])("the option %s takes as many words as it does in Docker or Podman", (option) => {
  const variables = `-e ZOO_MY_ID=2 -e "ZOO_SERVERS=${list}"`;
  const plain = parseAndSummarize(`docker run ${variables} zookeeper:3.9`);
  expect(plain).toHaveLength(1);
  expect(parseAndSummarize(`docker run ${option} ${variables} zookeeper:3.9`)).toEqual(plain);
  expect(parseAndSummarize(`docker run ${variables} ${option} zookeeper:3.9`)).toEqual(plain);
});

test("a value that is attached to a short option counts", () => {
  const [server] = parsePasted(
    `docker run -dp2888:2888 -p=3888:3888 -eZOO_MY_ID=2 -e"ZOO_SERVERS=${list}" -- zookeeper`,
  );
  expect(server).toMatchObject({ image: "zookeeper", myid: { text: "2" }, published: [2888, 3888] });
});
