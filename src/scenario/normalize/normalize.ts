/** From a description to the cluster that it means, or to everything that is wrong with it. */
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import type { Path } from "../../errors/path.ts";
import { isMapping } from "../../parsers/plain-data.ts";
import { stripColours } from "../../text/sanitize.ts";
import { readZxid } from "../../zxid.ts";
import type { Cluster, LocalizedText } from "../model/cluster.ts";
import { defaultCommitLogCount, defaultRelease } from "../model/defaults.ts";
import { type Description, describeLocation, type ValidationIssue } from "../model/description.ts";
import type { ProtocolExtensions } from "../model/protocol-extension.ts";
import { checkShape } from "../schema/check-shape.ts";
import { rewriteFlagErrors } from "./flag-errors.ts";
import {
  checkDownServers,
  checkExpectedLeader,
  checkInitialLeader,
  implicitFirstSteps,
  initialConditions,
} from "./initial-leader.ts";
import { normalizeNetwork, normalizeTiming } from "./network.ts";
import { checkProtocolOptions, extractProtocolFields } from "./protocol-options.ts";
import { checkCommitted } from "./server-history.ts";
import { normalizeServers } from "./servers.ts";
import { checkStepPreconditions } from "./step-preconditions.ts";
import { checkCrashPoints, checkCuts, checkWriteTargets, completePartitions, normalizeStep } from "./steps.ts";

/**
 * The cluster that a description means, every default filled in.
 *
 * @param parts what the description may say to single protocols; it may name no other
 * @throws {InputError} with every problem, in the order in which they stand in the input.
 */
export function normalize(description: Description, parts: ProtocolExtensions): Cluster {
  const cluster = normalizeForAnyProtocol(description, parts);
  // Whether its protocol can do with it shows only when it is whole.
  checkProtocolSupport(cluster, description, parts);
  return cluster;
}

/**
 * Holds a cluster against its protocol.
 *
 * @param description where the cluster comes from
 * @throws {InputError} when the protocol has no use for it
 */
export function checkProtocolSupport(cluster: Cluster, description: Description, parts: ProtocolExtensions): void {
  const findings: ValidationIssue[] = [];
  const steps = isMapping(description.data) ? description.data["steps"] : undefined;
  const written = Array.isArray(steps) ? steps.length : 0;
  checkProtocolOptions(cluster, written, parts, (finding) => findings.push(finding));
  throwAny(description, findings);
}

/**
 * The same cluster, whether or not its protocol has a use for it.
 *
 * @throws {InputError} as `normalize`, of what is wrong under any protocol
 */
export function normalizeForAnyProtocol(description: Description, parts: ProtocolExtensions): Cluster {
  const { data, broken, findings } = checkShape(description.data, parts);
  const report = (finding: ValidationIssue) => findings.push(finding);

  // What depends on a field of the wrong shape is left unchecked: it would be reported twice, or wrongly.
  const whole = (...fields: string[]) => !fields.some((field) => broken.has(field));
  const called = (path: Path) => describeLocation(description.place(path));
  const servers = whole("servers") ? normalizeServers(data, called, report) : [];
  const leader = data.leader ?? null;
  const committed = data.committed === undefined ? undefined : readZxid(data.committed);
  if (committed !== undefined && whole("servers")) checkCommitted(committed, servers, leader, report);
  const steps = (data.steps ?? []).map(normalizeStep);
  if (whole("servers", "steps")) checkWriteTargets(steps, servers, report);
  if (whole("steps")) checkCrashPoints(steps, report);
  if (whole("servers")) checkCuts(data.steps ?? [], servers, report);
  const opening = { leader, down: data.down ?? [], servers, steps };
  if (whole("servers", "leader", "down", "steps")) {
    checkDownServers(opening, report);
    if (leader !== null) checkInitialLeader(leader, servers, steps, called, report);
    const conditions = checkStepPreconditions(initialConditions(opening), steps, parts, report);
    const expected = whole("expect") ? data.expect?.leader : null;
    if (typeof expected === "number") checkExpectedLeader(expected, servers, conditions, report);
  }
  const sids = whole("servers") ? servers.map(({ sid }) => sid) : undefined;
  const network = normalizeNetwork(data.network, sids, report);
  const timing = normalizeTiming(data.timing, report);

  throwAny(description, findings);
  const own = extractProtocolFields(data, parts);
  return {
    ...(data.title !== undefined && data.title !== "" && { title: normalizeTitle(data.title) }),
    ...(data.source !== undefined && { source: oneLine(data.source) }),
    ...(data.protocol !== undefined && data.protocol !== "zookeeper" && { protocol: data.protocol }),
    ...(Object.keys(own).length > 0 && { parts: own }),
    servers,
    leader,
    ...(committed !== undefined && { committed }),
    commitLogCount: data.commitLogCount ?? defaultCommitLogCount,
    ...(data.release !== undefined && data.release !== defaultRelease && { release: data.release }),
    until: data.until ?? "established",
    steps: [...implicitFirstSteps(opening), ...completePartitions(steps, servers)],
    network,
    timing,
    ...(data.expect && { expect: { leader: data.expect.leader } }),
  };
}

/** Nobody reads more, and to find the place of each takes its time. */
export const mostFaults = 100;

function throwAny(description: Description, findings: readonly ValidationIssue[]): void {
  // What nobody wrote is wrong where something else is.
  const written = findings.filter(({ path }) => !description.implied?.some((field) => field === path[0]));
  const own = written.length > 0 ? written : findings;
  const told = own.slice(0, mostFaults).map((finding) => located(finding, description));
  const faults = [...description.faults, ...rewriteFlagErrors(told)];
  if (faults.length === 0) return;
  const more = own.length - told.length;
  throw new InputError([...inOrder(faults), ...(more > 0 ? [{ fault: ["moreProblems", String(more)] } as const] : [])]);
}

function normalizeTitle(title: LocalizedText): LocalizedText {
  if (typeof title === "string") return oneLine(title);
  const { en, "zh-CN": simplified, "zh-TW": traditional } = title;
  return {
    en: oneLine(en),
    ...(simplified !== undefined && { "zh-CN": oneLine(simplified) }),
    ...(traditional !== undefined && { "zh-TW": oneLine(traditional) }),
  };
}

/** Text that is printed as one line and cannot steer a terminal. */
function oneLine(text: string): string {
  return stripColours(text)
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim();
}

function located({ path, key, fault }: ValidationIssue, description: Description): LocatedError {
  return { ...description.place(path, key), fault };
}

/** By line and column; what has none, as a flag, comes first. What one flag gave to many servers is said once. */
function inOrder(faults: readonly LocatedError[]): LocatedError[] {
  const distinct = new Map(faults.map((fault) => [JSON.stringify(fault), fault]));
  return [...distinct.values()].sort((a, b) => (a.line ?? 0) - (b.line ?? 0) || (a.column ?? 0) - (b.column ?? 0));
}
