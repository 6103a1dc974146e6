import { configWith, threeServers } from "../../support/case-inputs.ts";
import { cfg } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const edited = (from: string, to: string) => ({ "zoo.cfg": threeServers.replaceAll(from, to) });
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
      name: "an ensemble has no limits",
      files: edited("initLimit=10\nsyncLimit=5\n", ""),
      finding: { severity: "error", keys: ["initLimit", "syncLimit"] },
    },
  ],
});

testRule("misread-value", {
  valid: [{ name: "a boolean is true", files: configWith("sslQuorum=true") }],
  invalid: [
    {
      name: "a boolean is yes",
      files: configWith("sslQuorum=yes"),
      finding: { severity: "error", key: "sslQuorum", read: "yes", want: "switch" },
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
  valid: [{ name: "zoo.cfg has Unix line ends", files: configWith() }],
  invalid: [
    {
      name: "zoo.cfg has Windows line ends and a Unix path",
      files: edited("\n", "\r\n"),
      finding: { severity: "warning" },
    },
  ],
});
