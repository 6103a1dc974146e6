/**
 * The schema of a scenario. Rules that involve several fields, such as that the leader must be one of the servers, are
 * checked during normalization.
 */
import * as v from "valibot";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { describeValue } from "../../errors/quote.ts";
import { hexZxidPattern, maxEpoch, pairZxidPattern, parseZxid } from "../../zxid.ts";
import { releases } from "../model/cluster.ts";
import { unknownZxid } from "../model/defaults.ts";
import { maxCount, maxLinks, maxLog, maxMs, maxSeed, maxServers, maxSid, maxSteps, maxTicks } from "../model/limits.ts";
import { type ProtocolExtensions, protocolNames } from "../model/protocol-extension.ts";
import { parseStatusWords, statusWords } from "../model/server-states.ts";
import {
  either,
  expectedMessage,
  integer,
  issueMessage,
  listSchema,
  ms,
  objectSchema,
  optional,
  reject,
  required,
  sid,
} from "./builders.ts";
import { cutLinksSchema, linkSchema } from "./link-schema.ts";
import { stepSchema } from "./step-schema.ts";
import { invalidZxidErrorCode } from "./zxid-errors.ts";

const epoch = integer(0, maxEpoch);
const positiveMs = integer(1, maxMs, "milliseconds");
const ticks = integer(1, maxTicks, "ticks");

const text = v.string(expectedMessage(["text"]));
const translated = objectSchema(
  ["title"],
  { en: required(text, "English"), "zh-CN": optional(text, "简体中文"), "zh-TW": optional(text, "繁體中文") },
  { en: ["englishTitle"] },
);
const title = either(v.union([text, translated]), (input) => (typeof input === "string" ? text : translated));

const writtenZxid = v.custom<number | string>(
  (input) => typeof parseZxid(input) === "bigint",
  issueMessage((issue) => invalidZxidErrorCode(issue.input)),
);
const zxid = either(
  v.union([
    required(integer(0, Number.MAX_SAFE_INTEGER), "All 64 bits as one number"),
    required(v.pipe(v.string(), v.regex(hexZxidPattern)), "All 64 bits in hexadecimal, as ZooKeeper's logs print them"),
    required(v.pipe(v.string(), v.regex(pairZxidPattern)), "epoch:counter, 32 bits each, decimal"),
  ]),
  () => writtenZxid,
);

/** A server's last zxid, or `-` if it is unknown. Examples often give no zxid for a server that crashes. */
const lastZxid = either(
  v.union([zxid, required(v.literal(unknownZxid), "Not known: taken as the highest of the other servers")]),
  (input) => (input === unknownZxid ? v.literal(unknownZxid) : writtenZxid),
);

/**
 * The error for an invalid role. Importers also accept status words, so an unknown word gets the longer list of
 * choices.
 */
const otherRole = issueMessage(({ input }: { input: unknown }) => {
  const isKnown = typeof input !== "string" || parseStatusWords(input) !== undefined;
  return ["expected", isKnown ? ["either", "participant", "observer"] : ["oneOf", statusWords], describeValue(input)];
});

const server = objectSchema(
  ["server", "{ sid: 1, zxid: 8 }"],
  {
    sid: required(sid, "Server id (myid), unique"),
    zxid: optional(lastZxid, "Last logged zxid; default: the last of its log, else 0"),
    epoch: optional(epoch, "currentEpoch; default: the top-level epoch, else the zxid's upper 32 bits"),
    acceptedEpoch: optional(epoch, "Highest epoch that it has promised a leader to accept; default: its epoch"),
    log: optional(
      listSchema(zxid, ["zxidList", '["1:7", "1:8"]'], maxLog, 0),
      "zxids of the transactions it has logged since its last snapshot; default: what the others have, up to its zxid",
    ),
    snapshot: optional(zxid, "Up to which zxid its last snapshot holds everything; default: it has logged all it has"),
    electionEpoch: optional(
      epoch,
      "Logical clock before it starts looking, its first election uses one more; default 0, or 1 if it is up under a leader in office",
    ),
    role: optional(v.picklist(["participant", "observer"], otherRole), "Default participant"),
    weight: optional(integer(0, maxCount), "Hierarchical quorums: how much its vote counts; default 1"),
    group: optional(integer(0, maxSid), "Hierarchical quorums: its group; named by every participant or by none"),
  },
  { sid: ["anySid"] },
);
const count = integer(1, maxServers, "serverCount");
const servers = either(
  v.union([required(count, "Servers with sids 1 to n"), listSchema(server, ["servers"], maxServers)]),
  (input) => {
    if (typeof input === "number") return count;
    return Array.isArray(input) ? listSchema(server, ["servers"], maxServers) : noServers;
  },
);
const noServers = reject((input) => ["expected", ["serversOrCount"], describeValue(input)]);

const range = v.strictTuple([ms, ms], expectedMessage(["latencyRange"]));
const latency = either(v.union([ms, range]), (input) => {
  if (typeof input === "number") return ms;
  return Array.isArray(input) && input.length === 2 ? range : noLatency;
});
const noLatency = reject((input) => ["expected", ["latency"], describeValue(input)]);

const probability = expectedMessage(["probability"]);
const loss = v.pipe(v.number(probability), v.minValue(0, probability), v.maxValue(1, probability));
const slowLink = linkSchema("{ from: 1, to: 2, latency: 400 }", {
  latency: optional(latency, "As of the whole network; default: the network's"),
  loss: optional(loss, "As of the whole network; default: the network's"),
});
const network = objectSchema(["objectSuchAs", "{ latency: 1, loss: 0, seed: 1 }"], {
  latency: optional(latency, "One-way latency in ms, or the range that it is drawn from; default 1"),
  loss: optional(loss, "Probability that a notification is lost; default 0"),
  seed: optional(integer(0, maxSeed), "Seed of everything drawn at random; default 1"),
  slow: optional(
    listSchema(slowLink, ["links", "[{ from: 1, to: 2, latency: 400 }]"], maxLinks),
    "Links that are slower, or lose more; of several that name a link the last holds",
  ),
  cut: optional(cutLinksSchema, "Links over which nothing ever gets"),
});

const timing = objectSchema(["objectSuchAs", "{ tickTime: 2000 }"], {
  tickTime: optional(positiveMs, "Length of a tick in ms; default 2000"),
  initLimit: optional(ticks, "Ticks a follower may take to connect and synchronise; default 10"),
  syncLimit: optional(ticks, "Ticks without a sign of life after which the other side is given up; default 5"),
  finalizeWait: optional(positiveMs, "Ms a server with a quorum waits for a better vote; default 200"),
  minNotificationInterval: optional(positiveMs, "First wait for notifications in ms, doubled each time; default 200"),
  maxNotificationInterval: optional(positiveMs, "Longest wait for notifications in ms; default 60000"),
});

const noLeader = integer(0, maxSid, "sidOrNull");
const leader = either(v.nullable(sid), (input) => (input === null ? v.null() : noLeader));

const expect = objectSchema(
  ["objectSuchAs", "{ leader: 2 }"],
  { leader: required(leader, "null: none is elected") },
  { leader: ["anySidOrNull"] },
);

function protocolSchema(names: readonly string[]) {
  return v.picklist(
    names,
    issueMessage(({ input }: { input: unknown }) =>
      typeof input === "string"
        ? unknownNameErrorCode("protocol", input, names)
        : ["expected", ["text"], describeValue(input)],
    ),
  );
}

/** Builds the schema of a whole scenario. The field order is the order in the generated JSON Schema. */
function clusterSchema(parts: ProtocolExtensions, step: ReturnType<typeof stepSchema>["step"]) {
  const own = Object.entries(parts).map(([name, { schema }]) => [name, optional(schema, `For protocol ${name} alone`)]);
  return objectSchema(
    ["clusterDescription"],
    {
      title: optional(title, "One line about the scenario"),
      source: optional(text, "Where the example comes from"),
      protocol: optional(protocolSchema(protocolNames(parts)), "How they elect; default zookeeper"),
      servers: required(servers, "The configured servers"),
      epoch: optional(epoch, "Default for every server's epoch"),
      leader: optional(leader, "In office before the first step, every server up but those that a start step names"),
      down: optional(
        listSchema(sid, ["sids", "[3, 5]"], maxServers, 0),
        "Servers that are down from the start. They count towards the size of the quorum, but do not vote",
      ),
      committed: optional(
        zxid,
        "Last zxid committed before the first step; default: with a leader in office, what a quorum has logged",
      ),
      commitLogCount: optional(
        integer(0, maxCount, "transactions"),
        "How many committed proposals a leader keeps for followers that lack them; default 500",
      ),
      release: optional(
        v.picklist(releases, expectedMessage(["oneOf", releases])),
        "How followers are brought up to date: as in 3.8.0 (the default), from 3.8.5 on, or from 3.9.3 on",
      ),
      until: optional(
        v.picklist(["elected", "established"], expectedMessage(["either", "elected", "established"])),
        "How far each election is followed: to the decisions, or (the default) until a quorum follows the leader",
      ),
      steps: optional(
        v.pipe(
          v.array(step, expectedMessage(["steps", "[{ fail: [3] }]"])),
          v.maxLength(
            maxSteps,
            issueMessage((issue: { input: unknown[] }) => ["tooManySteps", maxSteps, issue.input.length]),
          ),
        ),
        "What happens, one after another; without it, and without leader, all servers start at once",
      ),
      network: optional(network, "Network conditions; default 1 ms, no loss"),
      timing: optional(timing, "ZooKeeper's own names and defaults, in ms and ticks"),
      expect: optional(expect, "What must come out; zk-elect exits with 1 when it does not"),
      $schema: optional(text, "Where this schema is, for editors"),
      // The types of the protocol options are known only to the protocols.
      ...(Object.fromEntries(own) as Record<never, v.GenericSchema>),
    },
    { servers: ["serversOrCount"] },
  );
}

function descriptionSchema(parts: ProtocolExtensions) {
  const { step, named } = stepSchema(parts);
  const own = Object.fromEntries(Object.entries(parts).map(([name, { schema }]) => [name, schema]));
  return {
    cluster: clusterSchema(parts, step),
    named: {
      ...{
        title,
        translated,
        zxid,
        lastZxid,
        server,
        servers,
        latency,
        slowLink,
        network,
        timing,
        leader,
        expect,
        step,
      },
      ...named,
      ...(own as Record<never, typeof step>),
    },
  };
}

type DescriptionSchema = ReturnType<typeof descriptionSchema>;

const made = new WeakMap<ProtocolExtensions, DescriptionSchema>();

/**
 * Returns the scenario schema for the given protocol extensions, and caches it. `cluster` is the root schema, and
 * `named` holds the sub-schemas that JSON Schema lists under `$defs`.
 */
export function buildClusterSchema(parts: ProtocolExtensions): DescriptionSchema {
  const schema = made.get(parts) ?? descriptionSchema(parts);
  made.set(parts, schema);
  return schema;
}

/** Scenario data that has passed the schema check. */
export type ClusterData = v.InferOutput<DescriptionSchema["cluster"]>;

export type ServerData = v.InferOutput<typeof server>;
