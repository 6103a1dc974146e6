/** Generates zoo.cfg files from a fixed seed: a valid file, with one to three random edits. All hosts are loopback addresses. */

let state = 20261226;

/** Returns a number from 0 up to, but not including, `end` (the linear congruential generator of Numerical Recipes). */
function below(end) {
  state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
  return Math.floor((state / 2 ** 32) * end);
}

const pick = (list) => list[below(list.length)];
const keyOf = (line) => line.split("=")[0];
const isServer = (line) => line.startsWith("server.");

/** The next five functions each return an edit: a function from the lines of a file to its new lines. */
const set = (key, values) => (lines) => [...lines.filter((line) => keyOf(line) !== key), `${key}=${pick(values)}`];
const remove = (key) => (lines) => lines.filter((line) => keyOf(line) !== key);
const append = (choices) => (lines) => [...lines, ...pick(choices)];
const editServers = (suffixes) => (lines) => {
  const suffix = pick(suffixes);
  return lines.map((line) => (isServer(line) ? line + suffix : line));
};
const editOneLine = (matches, changes) => (lines) => {
  const chosen = pick(lines.filter(matches));
  return lines.map((line) => (line === chosen ? pick(changes)(line) : line));
};

const booleans = ["true", "true", "false", "TRUE", "False", "yes", "1", "", '"true"', "true # on"];
const booleanKeys = [
  "quorumListenOnAllIPs",
  "syncEnabled",
  "standaloneEnabled",
  "reconfigEnabled",
  "sslQuorum",
  "portUnification",
  "localSessionsEnabled",
  "localSessionsUpgradingEnabled",
  "sslQuorumReloadCertFiles",
  "jvm.pause.monitor",
  "multiAddress.enabled",
  "multiAddress.reachabilityCheckEnabled",
];
const numbers = ["0", "1", "60", "-1", "+3", "007", "1.5", "1e3", "", "10s", "2147483647", "2147483648", "5 "];
const numberKeys = [
  "maxClientCnxns",
  "autopurge.snapRetainCount",
  "autopurge.purgeInterval",
  "clientPortListenBacklog",
  "connectToLearnerMasterLimit",
  "quorum.cnxn.threads.size",
  "observerMasterPort",
  "snapCount",
];
const saslKeys = ["enableSasl", "learnerRequireSasl", "serverRequireSasl"].map((key) => `quorum.auth.${key}`);

const memberEdits = [
  editServers([
    ";2181",
    ";2181",
    ";2182",
    ";0.0.0.0:2181",
    ";127.0.0.1:2181",
    ":participant",
    ":participant;2181",
    ":observer",
  ]),
  editOneLine(isServer, [
    ...[":observer", ":OBSERVER", ":follower", ";", ";2182", ";2181;2182", ";x", " ", " # first", ":observer "].map(
      (suffix) => (line) => line + suffix,
    ),
    (line) => `${line}|127.0.1.1:2888:3888`,
    (line) => `${line}|127.0.1.1:2888:3888\nmultiAddress.enabled=true`,
  ]),
  editOneLine(isServer, [
    (line) => line.replace(":3888", ""),
    (line) => line.replace(":3888", ":2888"),
    (line) => line.replace(":3888", ":70000"),
    (line) => line.replace(":2888", ":port"),
    (line) => line.replace(/=[\d.]+/, "=[::1]"),
    (line) => line.replace(/=[\d.]+/, "=0.0.0.0"),
    (line) => line.replace(/=.*/, "="),
    (line) => line.replace(/\.\d+=/, ".x="),
    (line) => line.replace(/\.\d+=/, ".1="),
    (line) => `#${line}`,
  ]),
  editOneLine(
    (line) => line.includes("="),
    [" = ", ": ", " ", "=\\\n  "].map((separator) => (line) => line.replace("=", separator)),
  ),
  append([
    ["group.1=1:2:3"],
    ["group.1=1:2:3", "weight.1=2"],
    ["group.1=1:2", "group.2=3:4:5"],
    ["group.1=1:2", "group.2=2:3"],
    ["group.1=1:2:3:9"],
    ["group.1=1:2:3:9", "weight.9=1"],
    ["group.1=1,2,3"],
    ["group.1=1:2:3", "weight.1=heavy"],
    ["weight.1=2"],
  ]),
];

const edits = [
  set("tickTime", ["0", "2", "500", "3000", "2s", "2000 # ms", "2000 ", "2,000", "-1"]),
  set("initLimit", ["0", "5", "30", "20000", "ten", ""]),
  set("syncLimit", ["0", "2", "5000", "5 # ticks", "-1"]),
  ...["tickTime", "initLimit", "syncLimit", "dataDir", "clientPort"].map(remove),
  set("clientPort", ["0", "2182", "65535", "65536", "-1", "2181,2182", "127.0.0.1:2181"]),
  set("secureClientPort", ["2281", "0", "70000"]),
  set("clientPortAddress", ["127.0.0.1", "127.0.0.9", "0.0.0.0"]),
  set("secureClientPortAddress", ["127.0.0.1"]),
  set("minSessionTimeout", ["-1", "4000", "40000", "40001", "90000"]),
  set("maxSessionTimeout", ["-1", "3999", "4000", "60000"]),
  set("peerType", ["observer", "participant", "OBSERVER", "follower", ""]),
  set("electionAlg", ["3", "3", "0", "1"]),
  set("standaloneEnabled", ["false"]),
  set("oraclePath", ["oracle"]),
  (lines) => set(pick(booleanKeys), booleans)(lines),
  (lines) => set(pick(numberKeys), numbers)(lines),
  (lines) => [...lines, ...saslKeys.flatMap((key) => pick([[], [`${key}=true`], [`${key}=true`], [`${key}=false`]]))],
  // Member lines have the most checks, so they are edited more often.
  ...Array.from({ length: 4 }, () => memberEdits).flat(),
  (lines) => [pick(["tickTime=fast", "syncLimit=0", "clientPort=none"]), ...lines],
  append([["4lw.commands.whitelist=*"], ["! a comment"], ["unknown.setting=1"], ["dataLogDir=log"]]),
];

function validFile() {
  const size = pick([0, 1, 2, 2, 3, 3, 3, 3, 3, 5]);
  const servers = Array.from({ length: size }, (_, index) => `server.${index + 1}=127.0.0.${index + 1}:2888:3888`);
  return ["tickTime=2000", "initLimit=10", "syncLimit=5", "dataDir=data", "clientPort=2181", ...servers];
}

/** Returns the contents of `count` different zoo.cfg files. */
export function generateConfigs(count) {
  const files = new Set();
  while (files.size < count) {
    let lines = validFile();
    for (let left = pick([1, 1, 2, 2, 3]); left > 0; left--) lines = pick(edits)(lines);
    files.add(`${lines.join("\n")}\n`);
  }
  return [...files];
}
