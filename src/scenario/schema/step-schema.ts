/** The schema of a scenario step: an object with one action and an optional `for`. */
import * as v from "valibot";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import { describeValue, escapeControlCharacters } from "../../errors/quote.ts";
import { isMapping } from "../../parsers/plain-data.ts";
import { crashPoints } from "../model/cluster.ts";
import { maxCount, maxServers } from "../model/limits.ts";
import { collectStepCommands, type ProtocolExtensions, type StepCommand } from "../model/protocol-extension.ts";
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
import { cutLinkSchema, cutLinksSchema } from "./link-schema.ts";

const sids = listSchema(sid, ["sidList", "[3]"], maxServers);
/** Rejects `start: 1,2`, which could mean one after another (as in `--start`) or together. */
const order = reject((input) => ["startUnclear", describeValue(input)]);
const started = either(sids, (input) => (typeof input === "string" && /[,+]/.test(input) ? order : sids));
const groups = listSchema(sids, ["sidLists", "[[1, 2], [3]]"], maxServers);
const on = v.literal(true, expectedMessage(["written", "true"]));
const transactions = integer(1, maxCount, "transactions");
const example = "{ n: 2, reach: [3] }";
const reachedSids = v.pipe(
  v.array(sid, expectedMessage(["sidList", "[3]"])),
  v.maxLength(
    maxServers,
    issueMessage((issue: { input: unknown[] }) => ["tooManyItems", maxServers, issue.input.length]),
  ),
);
const limitedWrite = objectSchema(
  ["objectSuchAs", example],
  {
    n: required(transactions, "So many transactions"),
    reach: optional(
      reachedSids,
      "Only these participants get them before the next step, beside the leader; none of them commits before; default: all who follow",
    ),
  },
  { n: ["transactions", 1, maxCount] },
);
const written = either(v.union([transactions, limitedWrite]), (input) =>
  isMapping(input) ? limitedWrite : transactions,
);
const forMs = optional(ms, "Move on after this many ms of virtual time; without it, when the cluster has settled");

const what: MessagePart = ["step", "{ fail: [3] }"];

/** The schema of each kind of step that all protocols share, keyed by action name. */
const commonShapes = {
  start: objectSchema(what, { start: required(started, "These start together, LOOKING"), for: forMs }),
  fail: objectSchema(what, {
    fail: required(sids, "These crash, and what was in flight to and from them is lost"),
    at: optional(
      v.picklist(crashPoints, expectedMessage(["oneOf", crashPoints])),
      "In the middle of the step before, as soon as they have done that on their way to serve under a leader",
    ),
    for: forMs,
  }),
  restart: objectSchema(what, {
    restart: required(sids, "These crashed servers come back with what they had logged"),
    for: forMs,
  }),
  wipe: objectSchema(what, { wipe: required(sids, "These servers are down, and get an empty disk"), for: forMs }),
  pause: objectSchema(what, { pause: required(sids, "These processes stop, their sockets open"), for: forMs }),
  resume: objectSchema(what, { resume: required(sids, "These paused processes go on"), for: forMs }),
  partition: objectSchema(what, {
    partition: required(groups, "Only servers of one group reach each other"),
    for: forMs,
  }),
  cut: objectSchema(what, { cut: required(cutLinksSchema, "Nothing gets over these links any more"), for: forMs }),
  heal: objectSchema(what, {
    heal: required(on, "All servers reach each other again, but for what the network's own cut names"),
    for: forMs,
  }),
  write: objectSchema(what, {
    write: required(
      written,
      "The leader proposes this many transactions, and commits them once a quorum has logged them",
    ),
    for: forMs,
  }),
  wait: objectSchema(what, { wait: required(ms, "This much virtual time passes, in ms"), for: forMs }),
};

/** Builds the schema of a `command` step's value: exactly one of the given commands, with its argument. */
function commandSchema(commands: Readonly<Record<string, StepCommand>>) {
  const names = Object.keys(commands);
  const oneCommand: MessagePart = ["objectSuchAs", `{ ${names[0]}: … }`];
  const shapes = new Map(
    Object.entries(commands).map(([name, { argument }]) => [
      name,
      objectSchema(oneCommand, { [name]: required(argument, "What it is given") }),
    ]),
  );
  return either(v.union([...shapes.values()]), (input) => {
    const [name, ...more] = isMapping(input) ? Object.keys(input) : [];
    if (name === undefined) return reject(() => ["expected", oneCommand, describeValue(input)]);
    if (more.length > 0) return reject(() => ["severalActions", [name, ...more].map(escapeControlCharacters)]);
    return shapes.get(name) ?? reject(() => unknownNameErrorCode("command", name, names));
  }) as v.GenericSchema<Readonly<Record<string, unknown>>>;
}

/** Returns the schemas of all kinds of step, including `command` if any protocol defines commands. */
function shapesWith(parts: ProtocolExtensions) {
  const commands = collectStepCommands(parts);
  if (Object.keys(commands).length === 0) return commonShapes;
  const command = required(commandSchema(commands), "What only some protocols know, by its name");
  return { ...commonShapes, command: objectSchema(what, { command, for: forMs }) };
}

/** Returns the schema of one step, and the sub-schemas that JSON Schema lists under `$defs`. */
export function stepSchema(parts: ProtocolExtensions) {
  const shapes = shapesWith(parts);
  const byKind = new Map(Object.entries(shapes));
  const kinds = [...byKind.keys()];
  const step = either(v.union([...byKind.values()]), (input) => {
    const named = isMapping(input) ? kinds.filter((kind) => Object.hasOwn(input, kind)) : [];
    // Validate only against the schema of the action that the input names.
    return (named.length === 1 && byKind.get(named[0] ?? "")) || notOneAction(kinds);
  });
  return { step, named: { written, limitedWrite, cutLink: cutLinkSchema, ...shapes } };
}

export type StepData = v.InferOutput<ReturnType<typeof stepSchema>["step"]>;

function notOneAction(kinds: readonly string[]): v.GenericSchema {
  return reject((input) => {
    if (!isMapping(input)) return ["expected", what, describeValue(input)];
    const words = Object.keys(input).filter((word) => word !== "for");
    const actions = words.filter((word) => kinds.includes(word));
    if (actions.length > 1) return ["severalActions", actions];
    const [unknown] = words;
    return unknown === undefined ? ["noAction", kinds] : unknownNameErrorCode("step", unknown, kinds);
  });
}
