import type { ErrorCode } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/field-path.ts";
import { InputError, type InputLocation, type LocatedError } from "../../errors/input-error.ts";
import { summarizeSids } from "../../errors/quote-value.ts";
import { isMapping } from "../../formats/object-type-guards.ts";
import { splitList } from "../../text/split-list.ts";
import { epochOf, parseZxid } from "../../zxid.ts";
import type { Description, PodOrder } from "../model/description.ts";
import type { ImportNotice } from "../model/import-notice.ts";
import { mergeNotices, renamedServerNotices } from "../model/import-notice.ts";
import { maxServers } from "../model/limits.ts";
import { findLetteredServers } from "../model/server-names.ts";
import { startStepsFor } from "../parse-values/pod-order.ts";
import { convertZxidPairs } from "../parse-values/vote-tuples.ts";
import {
  type FlagValues,
  parseFlags,
  type ScenarioFlags,
  type StepFlag,
  stepFlags,
  toAsciiPunctuation,
} from "./parse-flags.ts";
import { findLateStart, findUnusedLists, type StepWithFlag, stepsOf } from "./step-flags.ts";

export { type ScenarioFlags, type StepFlag, stepFlags };

type Data = Record<string, unknown>;

/** `from` is the server's index in the input file's `servers` list, if it is listed there. */
interface ServerEntry {
  server: unknown;
  from?: number;
}

/**
 * Without `base`, builds a scenario from the flags alone. Every flag except `--latency` and `--seed` removes the
 * scenario's `expect`, `title` and `source`, as they may now be wrong.
 */
export function applyFlags(base: Description | undefined, flags: ScenarioFlags): Description {
  const parsed = parseFlags(flags);
  const servers = base ? parsed.servers : (parsed.servers ?? inferServerCount(parsed));
  if (!base && !servers) throw new InputError([{ fault: ["noServers"] }]);
  const values = { ...parsed, ...(servers && { servers }) };
  if (base && !isMapping(base.data)) return base;

  const written: Data = isMapping(base?.data) ? base.data : {};
  const data = setTopLevelFields(written, values);
  const entries = chooseServers(written.servers, values.servers);
  const faults: LocatedError[] = [...(base?.faults ?? []), ...findUnusedLists(values.steps ?? [])];
  if (entries) data.servers = setFields(entries, values, written.epoch, faults);
  else if (values.servers) data.servers = values.servers[0];
  const keepsStartOrder = values.leader === undefined && !values.steps?.some(({ flag }) => flag === "start");
  const pods = keepsStartOrder ? base?.pods : undefined;
  const setupSteps = base?.implied?.includes("steps") ? written.steps : undefined;
  const steps = setLeaderAndSteps(data, values, base?.pods ? resetToPodOrder(data, pods, base.off) : setupSteps);
  setNetwork(data, values);
  // What a Compose or Kubernetes file says about containers holds only if no flag overrides it.
  const keepsContainers = keepsStartOrder && !values.servers;
  const notices = base?.notices?.filter(({ kind }) => keepsContainers || kind !== "external-servers");
  const lettered = flags.servers === undefined ? [] : findLetteredServers(splitList(toAsciiPunctuation(flags.servers)));
  return {
    data,
    faults,
    ...(base?.implied && { implied: base.implied }),
    ...((steps.length > 0 ? steps[0]?.flag === "fail" : base?.describesFailure) && { describesFailure: true }),
    notices: mergeNotices(notices, [...renamedServerNotices(lettered), ...findStepNotices(base, values)]),
    ...(base?.isTable && !values.servers && { isTable: true }),
    ...(pods && { pods }),
    ...(keepsContainers && base?.off && { off: base.off }),
    place: (path, key) => locateInFlags(values, steps, path, entries) ?? locateInFile(base, path, key, entries),
  };
}

function setTopLevelFields(written: Data, values: FlagValues): Data {
  const data = { ...written };
  // `--zxid` replaces the transaction history, so the file's `committed` value no longer applies.
  if (values.zxid) delete data.committed;
  if (values.down) data.down = values.down;
  if (changesOutcome(values)) for (const field of ["expect", "title", "source"]) delete data[field];
  if (values.steps?.[0]?.flag === "members") data.members = values.steps[0].stepArguments[0];
  return data;
}

function findStepNotices(base: Description | undefined, { steps = [] }: FlagValues): ImportNotice[] {
  const notices: ImportNotice[] = [];
  const ownSteps = isMapping(base?.data) && !base.implied?.includes("steps") && base.data.steps;
  if (Array.isArray(ownSteps) && ownSteps.length > 0 && stepsOf(steps).length > 0) {
    notices.push({ kind: "replaced-steps", count: ownSteps.length });
  }
  if (findLateStart(steps)) notices.push({ kind: "late-start" });
  return notices;
}

/** `--zxid 8,8,7` and `--start 1,2,3` both imply three servers. */
function inferServerCount({ zxid = [], epoch = [], steps = [] }: FlagValues): number[] | undefined {
  const count = Math.max(zxid.length, epoch.length);
  if (count > 1) return [count];
  const named = steps
    .filter(({ flag }) => flag === "start" || flag === "partition" || flag === "members")
    .flatMap(({ stepArguments }) => stepArguments);
  const sids = new Set((named as (number | number[])[][]).flat(2));
  // The flags must name every sid from 1 to n: `--start 2,3` does not say whether S1 exists.
  return sids.size > 1 && sids.size === Math.max(...sids) ? [sids.size] : undefined;
}

/** Flags may have changed the servers, so rebuild how the pods start: sets `data.leader`, or returns `start` steps. */
function resetToPodOrder(data: Data, pods: PodOrder | undefined, off: readonly unknown[] = []): unknown {
  delete data.leader;
  delete data.steps;
  const { leader, steps } = pods
    ? startStepsFor(
        pods,
        sidsIn(data.servers).filter((sid) => !off.includes(sid)),
      )
    : {};
  if (leader !== undefined) data.leader = leader;
  return steps;
}

function changesOutcome({ servers, zxid, epoch, observers, leader, down, steps, loss }: FlagValues): boolean {
  return [servers, zxid, epoch, observers, leader, down, steps, loss].some((value) => value !== undefined);
}

/** Each server keeps the fields that it has in the file. */
function chooseServers(written: unknown, flag: number[] | undefined): ServerEntry[] | undefined {
  const inFile: ServerEntry[] | undefined = Array.isArray(written)
    ? written.map((server, from) => ({ server, from }))
    : sidsUpTo(written)?.map((sid) => ({ server: { sid } }));
  if (!flag) return inFile;
  const sids = flag.length === 1 ? sidsUpTo(flag[0]) : flag;
  const bySid = new Map(inFile?.map((entry) => [isMapping(entry.server) ? entry.server.sid : undefined, entry]));
  return sids?.map((sid) => bySid.get(sid) ?? { server: { sid } });
}

function sidsUpTo(n: unknown): number[] | undefined {
  const valid = typeof n === "number" && Number.isInteger(n) && n >= 1 && n <= maxServers;
  return valid ? Array.from({ length: n }, (_, index) => index + 1) : undefined;
}

function setFields(
  entries: readonly ServerEntry[],
  values: FlagValues,
  epoch: unknown,
  faults: LocatedError[],
): unknown[] {
  let servers = withObservers(entries, values.observers, faults);
  for (const field of ["zxid", "epoch"] as const) {
    const given: unknown[] | undefined = values[field];
    if (!given) continue;
    if (given.length !== 1 && given.length !== servers.length) {
      const sids = servers.map((server) => (isMapping(server) ? Number(server.sid) : Number.NaN));
      const suggestion = field === "zxid" ? suggestUnknownZxids(values, sids) : undefined;
      const fault: ErrorCode = suggestion
        ? ["zxidsOfRunning", given.length, servers.length, suggestion]
        : ["valueCount", given.length, servers.length, summarizeSids(sids)];
      faults.push({ path: `--${field}`, fault });
      continue;
    }
    servers = servers.map((server, index) =>
      isMapping(server) ? withField(server, field, given.length === 1 ? given[0] : given[index]) : server,
    );
  }
  if (!values.zxid && !values.epoch) return servers;
  const known = servers.every(isMapping) ? convertZxidPairs(servers) : servers;
  return known.map((server) => (isMapping(server) ? dropStaleAcceptedEpoch(server, epoch) : server));
}

/** If `--zxid` has one value for each server that keeps running, returns the list with `-` for the others. */
function suggestUnknownZxids({ zxid = [], down = [], steps = [] }: FlagValues, sids: number[]): string | undefined {
  const failed = steps.find(({ flag }) => flag === "fail")?.stepArguments.flat() ?? [];
  const running = sids.filter((sid) => !down.includes(sid) && !failed.includes(sid));
  // Other notations, such as `(1,8)`, would need quotes in a shell.
  const arePlain = zxid.every((value) => /^[\w:]{1,21}$/.test(String(value)));
  if (running.length !== zxid.length || !arePlain) return undefined;
  return sids.map((sid) => zxid[running.indexOf(sid)] ?? "-").join(",");
}

function withObservers(
  entries: readonly ServerEntry[],
  sids: readonly number[] = [],
  faults: LocatedError[],
): unknown[] {
  const known = entries.flatMap(({ server }) => (isMapping(server) ? Number(server.sid) : []));
  for (const sid of sids) {
    if (!known.includes(sid)) faults.push({ path: "--observers", fault: ["noServer", sid, summarizeSids(known)] });
  }
  return entries.map(({ server }) => {
    if (!isMapping(server) || !sids.some((sid) => sid === server.sid)) return server;
    const { weight, group, ...others } = server;
    return { ...others, role: "observer" };
  });
}

/** A new zxid drops `log`, `history` and `snapshot`, because they describe the old one. */
function withField(server: Data, field: "zxid" | "epoch", value: unknown): Data {
  if (field === "epoch") return { ...server, epoch: value };
  const { log, history, snapshot, ...others } = server;
  return { ...others, zxid: value };
}

/** Validation would reject an `acceptedEpoch` below the new epoch. */
function dropStaleAcceptedEpoch(server: Data, defaultEpoch: unknown): Data {
  const { acceptedEpoch, ...others } = server;
  const zxid = parseZxid(server.zxid ?? 0);
  const epoch = server.epoch ?? defaultEpoch ?? (typeof zxid === "bigint" ? epochOf(zxid) : 0);
  return typeof acceptedEpoch === "number" && acceptedEpoch < Number(epoch) ? others : server;
}

/**
 * Steps from flags replace those that the user wrote in the file.
 * @param setupSteps generated steps, such as `fail` for a server marked as down. They run first, unless `--start`
 * replaces them.
 * @returns the flag behind each resulting step, or undefined for a generated step
 */
function setLeaderAndSteps(
  data: Data,
  { leader, steps: values = [] }: FlagValues,
  setupSteps: unknown,
): readonly (StepWithFlag | undefined)[] {
  const steps = stepsOf(values);
  const isStarted = (sid: unknown) => steps.some(({ step: { start } }) => Array.isArray(start) && start.includes(sid));
  const hadLeader = typeof data.leader === "number";
  if (leader !== undefined) data.leader = leader;
  // An initial leader runs from the beginning, so it cannot be started later.
  else if (isStarted(data.leader)) delete data.leader;
  const adaptedSetupSteps = adaptSetupSteps(data, setupSteps, hadLeader);
  // The servers then start in the split network.
  const beginsWithPartition = steps[0]?.flag === "partition" && typeof data.leader !== "number";
  if (beginsWithPartition && !steps.some(({ flag }) => flag === "start")) {
    const starts =
      adaptedSetupSteps.length > 0
        ? adaptedSetupSteps
        : [{ start: sidsIn(data.servers).filter((sid) => ![data.down].flat().includes(sid)) }];
    steps.splice(1, 0, ...starts.map((step) => ({ flag: "partition", step }) as const));
  }
  const before = steps.some(({ step }) => "start" in step) ? [] : adaptedSetupSteps;
  if (steps.length + before.length > 0) data.steps = [...before, ...steps.map(({ step }) => step)];
  else if (setupSteps) delete data.steps;
  return [...before.map(() => undefined), ...steps];
}

/** With an initial leader, servers run by default: for three servers, `start: [1, 2]` becomes `fail: [3]`. */
function adaptSetupSteps({ leader, servers }: Data, setupSteps: unknown, hadLeader: boolean): readonly Data[] {
  const steps = Array.isArray(setupSteps) ? setupSteps.filter(isMapping) : [];
  const start = steps.find((step) => Array.isArray(step.start))?.start;
  if (typeof leader !== "number" || !Array.isArray(start)) return steps;
  // The file's steps already assume a leader, so only take the new one out of the `start` step.
  if (hadLeader) {
    const others = start.filter((sid) => sid !== leader);
    const replacement = others.length > 0 ? [{ start: others }] : [];
    return steps.flatMap((step) => (step.start === start ? replacement : [step]));
  }
  return [{ fail: sidsIn(servers).filter((sid) => !start.includes(sid)) }];
}

function sidsIn(servers: unknown): unknown[] {
  return Array.isArray(servers) ? servers.map((server) => (isMapping(server) ? server.sid : undefined)) : [];
}

function setNetwork(data: Data, { latency, loss, seed }: FlagValues): void {
  const given = Object.entries({ latency, loss, seed }).filter(([, value]) => value !== undefined);
  const written = data.network ?? {};
  if (given.length > 0 && isMapping(written)) data.network = { ...written, ...Object.fromEntries(given) };
}

/** The flag to blame for an invalid field, if its value came from a flag. */
function locateInFlags(
  values: FlagValues,
  steps: readonly (StepWithFlag | undefined)[],
  path: Path,
  entries: readonly ServerEntry[] | undefined,
): InputLocation | undefined {
  const flag = (name: keyof FlagValues) => (values[name] === undefined ? undefined : { path: `--${name}` });
  const [field, index, part] = path;
  switch (field) {
    case "servers": {
      if (part === "role") return flag("observers") ?? serverPlace();
      if (part === "zxid" || part === "epoch") return flag(part) ?? serverPlace();
      return serverPlace();
    }
    case "steps": {
      const { flag: name } = steps[typeof index === "number" ? index : 0] ?? {};
      return name && { path: part === "members" ? "--members" : `--${name}` };
    }
    case "members":
      return values.steps?.some(({ flag }) => flag === "members") ? { path: "--members" } : undefined;
    case "network":
      return index === "latency" || index === "loss" || index === "seed" ? flag(index) : undefined;
    default:
      return field === "leader" || field === "down" ? flag(field) : undefined;
  }

  function serverPlace(): InputLocation | undefined {
    const fromFile = typeof index === "number" && entries?.[index]?.from !== undefined;
    return fromFile ? undefined : flag("servers");
  }
}

/** Also works after `--servers` has reordered the servers. */
function locateInFile(
  base: Description | undefined,
  path: Path,
  key: string | undefined,
  entries: readonly ServerEntry[] | undefined,
): InputLocation {
  if (!base) return {};
  const [field, index, ...rest] = path;
  const from = field === "servers" && typeof index === "number" ? entries?.[index]?.from : undefined;
  return base.place(from === undefined ? path : ["servers", from, ...rest], key);
}
