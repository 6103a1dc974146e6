import { configWith, threeServers } from "../../support/case-inputs.ts";
import { cfg, logOf } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const edited = (from: string, to: string) => ({ "zoo.cfg": threeServers.replaceAll(from, to) });
const logOfVersion = (version: string) => ({
  "zk1.log": logOf(1, [0, "Starting quorum peer"], [1, `Server environment:zookeeper.version=${version}`]),
});
const byteOrderMark = "\ufeff";
const dynamicFile = "dynamicConfigFile=/data/zoo.cfg.dynamic";

testRule("bad-server-line", {
  valid: [
    { name: "the line has a role and a client port", files: edited("zk3:2888:3888", "zk3:2888:3888:participant;2181") },
  ],
  invalid: [
    {
      name: "the id is not a number",
      files: configWith("server.x=zk4:2888:3888"),
      finding: { severity: "error", key: "server.x", evidence: ["zoo.cfg:9"] },
    },
    {
      name: "the line has no election port",
      files: edited("zk3:2888:3888", "zk3:2888"),
      finding: { severity: "error", key: "server.3", evidence: ["zoo.cfg:8"] },
      explains: ["tiny-ensemble"],
    },
  ],
});

testRule("id-twice", {
  valid: [{ name: "the repeated line is a comment", files: configWith("#server.2=zk4:2888:3888") }],
  invalid: [
    {
      name: "two lines have the same id",
      files: configWith("server.2=zk4:2888:3888"),
      finding: { severity: "error", id: 2, times: 2, free: 4 },
    },
  ],
});

testRule("setting-missing", {
  valid: [
    {
      name: "a standalone server has no limits",
      files: { "zoo.cfg": "tickTime=2000\ndataDir=/data\nclientPort=2181\n" },
    },
  ],
  invalid: [
    {
      name: "the zoo.cfg of an ensemble sets neither initLimit nor syncLimit",
      files: edited("initLimit=10\nsyncLimit=5\n", ""),
      finding: { severity: "error", keys: ["initLimit", "syncLimit"] },
    },
  ],
});

testRule("misread-value", {
  valid: [{ name: "a boolean is true", files: configWith("sslQuorum=true") }],
  invalid: [
    {
      name: 'a boolean setting has the value "yes"',
      files: configWith("sslQuorum=yes"),
      finding: { severity: "error", key: "sslQuorum", read: "yes", want: "switch" },
    },
    {
      name: "a boolean is yes, and version 3.5 reads that as false",
      files: { ...configWith("sslQuorum=yes"), ...logOfVersion("3.5.9") },
      finding: { severity: "warning", key: "sslQuorum", readAsFalse: true },
    },
  ],
});

testRule("misread-key", {
  valid: [
    { name: "a byte order mark precedes an empty line", files: { "zoo.cfg": `${byteOrderMark}\n${threeServers}` } },
  ],
  invalid: [
    {
      name: "a byte order mark precedes the first key",
      files: { "zoo.cfg": `${byteOrderMark}${threeServers}` },
      finding: { severity: "error", key: "tickTime", evidence: ["zoo.cfg:1"] },
    },
  ],
});

testRule("misplaced-line", {
  valid: [{ name: "only the dynamic file has server lines", files: { "zoo.cfg": cfg([], dynamicFile) } }],
  invalid: [
    {
      name: "zoo.cfg has both server lines and a dynamic file",
      files: configWith(dynamicFile),
      finding: { severity: "error", keys: ["server.1", "server.2", "server.3"] },
    },
  ],
});

testRule("short-ticks", {
  valid: [{ name: "tickTime is half a second", files: edited("tickTime=2000", "tickTime=500") }],
  invalid: [
    {
      name: "tickTime is given in seconds",
      files: edited("tickTime=2000", "tickTime=2"),
      finding: { severity: "error", tickMs: 2, ms: 10 },
    },
  ],
});

testRule("long-limit", {
  valid: [{ name: "initLimit is a minute", files: edited("initLimit=10", "initLimit=30") }],
  invalid: [
    {
      name: "initLimit is given in milliseconds",
      files: edited("initLimit=10", "initLimit=2000"),
      finding: { severity: "warning", key: "initLimit", ticks: 2000, ms: 4_000_000 },
    },
  ],
});

testRule("line-ends", {
  valid: [
    { name: "zoo.cfg has Unix line ends", files: configWith() },
    {
      name: "the log has Windows line ends too, so the copy added them",
      files: { ...edited("\n", "\r\n"), "zookeeper-1.log": logOf(1, [0, "LOOKING"]).replaceAll("\n", "\r\n") },
    },
  ],
  invalid: [
    {
      name: "zoo.cfg has Windows line endings and a Unix path",
      files: edited("\n", "\r\n"),
      finding: { severity: "warning" },
    },
  ],
});

// parser-agreement.test.ts compares many more files with ZooKeeper's parser.
testRule("refused-setting", {
  valid: [
    { name: "the server lines repeat clientPort", files: edited(":3888", ":3888;2181") },
    {
      name: "only another server's line has another client port",
      files: edited("zk3:2888:3888", "zk3:2888:3888;2182"),
    },
    { name: "version 3.4 has electionAlg=0", files: { "zookeeper-3.4.14/zoo.cfg": cfg([1, 2, 3], "electionAlg=0") } },
  ],
  invalid: [
    {
      name: "clientPort differs from the client port in the server lines",
      files: edited(":3888", ":3888;2182"),
      finding: { severity: "error", problem: "client-address", value: "2181", other: "2182" },
    },
    {
      name: "there is one voter and an observer",
      files: { "zoo.cfg": cfg([1], "server.2=zk2:2888:3888:observer") },
      finding: { severity: "error", problem: "one-voter" },
      explains: ["tiny-ensemble"],
    },
    {
      name: "servers require SASL but learners do not",
      files: configWith("quorum.auth.enableSasl=true", "quorum.auth.serverRequireSasl=true"),
      finding: { severity: "error", problem: "needs", other: "quorum.auth.learnerRequireSasl" },
    },
    {
      name: "syncLimit is 0",
      files: edited("syncLimit=5", "syncLimit=0"),
      finding: { severity: "error", problem: "zero", key: "syncLimit" },
    },
    {
      name: "an unknown version has electionAlg=0",
      files: configWith("electionAlg=0"),
      finding: { severity: "warning", problem: "election-algorithm" },
    },
  ],
});

const withFirstTick = (tickMs: number) => ({
  "zk1/zoo.cfg": threeServers.replace("tickTime=2000", `tickTime=${tickMs}`),
  "zk2/zoo.cfg": threeServers,
});

testRule("ticks-differ", {
  valid: [{ name: "all servers have the same tick", files: withFirstTick(2000) }],
  invalid: [
    {
      name: "a follower times out between two pings",
      files: withFirstTick(150),
      finding: { severity: "error", sids: [1], tickMs: 150, otherTickMs: 2000, timeoutMs: 750 },
    },
    { name: "the ticks differ only a little", files: withFirstTick(1000), finding: { severity: "note" } },
  ],
});
