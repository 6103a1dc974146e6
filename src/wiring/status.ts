import { InputError, type LocatedError } from "../core/errors/input-error.ts";
import { quote } from "../core/errors/quote-value.ts";
import type { Language } from "../core/messages/languages.ts";
import { mergeTargets, parseTargets, type Target } from "../real-ensembles/status/addresses.ts";
import { expandTarget } from "../real-ensembles/status/aliases.ts";
import { ChangeTracker } from "../real-ensembles/status/changes.ts";
import { buildEnsembleView, type EnsembleView } from "../real-ensembles/status/ensemble.ts";
import { assessEnsemble } from "../real-ensembles/status/health.ts";
import type { StatusDocument } from "../real-ensembles/status/json-types.ts";
import { describeLiveCluster, renderScenario } from "../real-ensembles/status/live-cluster.ts";
import type { ConfigFile } from "../real-ensembles/status/members.ts";
import type { ClientOptions, Network, Send } from "../real-ensembles/status/network.ts";
import { queryDetails, queryStates } from "../real-ensembles/status/query-servers.ts";
import { statusMessagesOf } from "../real-ensembles/status/translations.ts";
import { assessStop, type ServerName } from "../real-ensembles/status/without.ts";
import { recountZnodes } from "../real-ensembles/status/znode-counts.ts";
import type { Io } from "./files/io.ts";
import { readInputText } from "./input/load-scenario.ts";

export interface ConnectionOptions {
  readonly timeout: number;
  readonly tls?: true;
  /** The path of a PEM file. Setting `ca`, `cert` or `key` turns on TLS. */
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

export interface StatusInput {
  readonly targets: readonly Target[];
  readonly files: readonly ConfigFile[];
  readonly send: Send;
  readonly network: Network;
  readonly timeoutMs: number;
}

/** Each address needs up to five file descriptors. */
export const maxTargets = 100;

/** @throws InputError for a malformed address or an unusable file, before any server is contacted */
export async function openStatusInput(
  args: readonly string[],
  options: ConnectionOptions,
  io: Io,
): Promise<StatusInput> {
  const tls = [options.tls, options.ca, options.cert, options.key].some((option) => option !== undefined);
  const given: Target[] = [];
  const faults: LocatedError[] = [];
  const files: ConfigFile[] = [];
  for (const argument of args) {
    try {
      if (isConfigFile(argument, io)) {
        const { targets, membership } = await (await import("./status-config.ts")).readStatusConfig(argument, tls, io);
        given.push(...targets);
        files.push({ name: argument, membership });
      } else {
        given.push(...parseTargets(argument, tls));
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      faults.push(...error.faults);
    }
  }
  const targets = mergeTargets(given);
  for (const { address } of targets.filter((target) => tls && !target.tls)) {
    faults.push({ path: "--tls", fault: ["expected", ["written", "https://"], ["written", quote(address)]] });
  }
  if (faults.length > 0) throw new InputError(faults);
  if (targets.length === 0) throw new InputError([{ fault: ["noAddress"] }]);
  checkCount(targets);

  const network = await io.openNetwork();
  const send = await network.createClient({ timeoutMs: options.timeout, pem: await readPemFiles(options, io) });
  if (typeof send === "string") throw new InputError([{ fault: ["unusableKey", send] }]);
  return { targets, files, send, network, timeoutMs: options.timeout };
}

function checkCount({ length }: readonly Target[]): void {
  if (length > maxTargets) throw new InputError([{ fault: ["tooManyAddresses", length, maxTargets] }]);
}

async function resolveTargets({ targets, network, timeoutMs }: StatusInput): Promise<Target[]> {
  const expand = async (target: Target) => expandTarget(target, await network.resolve(target.host, timeoutMs));
  const resolved = (await Promise.all(targets.map(expand))).flat();
  checkCount(resolved);
  return resolved;
}

/** A name such as `zoo.cfg` counts as a file even if it is missing, so it is never looked up in DNS. */
function isConfigFile(argument: string, io: Io): boolean {
  if (argument.includes("://")) return false;
  if (/^-$|^[./~]|^[^@]*\.(?:cfg|conf|properties|dynamic(?:\.\w+)?)$/i.test(argument)) return true;
  try {
    const kind = io.find(argument);
    // `zk1` can be both a folder and a host name. Treat it as a folder only if it has a slash, as in `zk1/`.
    return kind === "file" || (kind === "directory" && /[/\\]/.test(argument));
  } catch {
    return false;
  }
}

async function readPemFiles({ ca, cert, key }: ConnectionOptions, io: Io): Promise<ClientOptions["pem"]> {
  if (key !== undefined && cert === undefined) throw new InputError([{ fault: ["keyWithoutCert"] }]);
  const read = async (file: string, label: string) => {
    const text = await readInputText(file, io);
    if (text.includes(`${label}-----`)) return text;
    throw new InputError([{ file, fault: ["notPem", label] }]);
  };
  return {
    ...(ca !== undefined && { ca: await read(ca, "CERTIFICATE") }),
    // Without `--key`, read the private key from the certificate file.
    ...(cert !== undefined && { cert: await read(cert, "CERTIFICATE"), key: await read(key ?? cert, "PRIVATE KEY") }),
  };
}

export interface StatusResult {
  readonly status: StatusDocument;
  readonly view: EnsembleView;
}

/** @param without the servers that the user wants to stop */
export async function queryStatus(input: StatusInput, without?: readonly ServerName[]): Promise<StatusResult> {
  const { files, send } = input;
  const states = await queryStates(await resolveTargets(input), send);
  const reports = await recountZnodes(await queryDetails(states, send), send);
  const view = buildEnsembleView(reports, files);
  const status = assessEnsemble(view);
  return { status: without ? { ...status, without: assessStop(without, view, status) } : status, view };
}

/** Returns undefined if the servers reported too little. */
export function formatStatusScenario(
  { status, view }: StatusResult,
  language: Language,
): { readonly yaml: string; readonly caveats: readonly string[] } | undefined {
  const live = status.quorum && status.next?.outcome !== "unknown" ? describeLiveCluster(view) : undefined;
  if (!live) return undefined;
  const messages = statusMessagesOf(language);
  const doubts = status.next?.doubts.filter((doubt) => doubt !== "sids") ?? [];
  const caveats = [
    ...(live.hasRealSids ? [] : [messages.yaml.numbered]),
    ...doubts.map((doubt) => messages.doubts[doubt]),
  ];
  return { yaml: renderScenario(live, caveats, messages), caveats };
}

/**
 * Yields the status at the start and after each change. Every request adds a line to the server's log, so a poll sends
 * only `srvr`, and asks for details only after a change.
 */
export async function* watchStatus(input: StatusInput, intervalMs: number, io: Io): AsyncGenerator<StatusDocument> {
  const { files, send, network } = input;
  const tracker = new ChangeTracker();
  let targets = await resolveTargets(input);
  for (let isFirst = true; ; isFirst = false) {
    const startMs = io.elapsedMs();
    const states = await queryStates(targets, send);
    const changes = tracker.add({ reports: states, startMs, endMs: io.elapsedMs() });
    if (isFirst || changes.length > 0) {
      const at = network.timestamp();
      const reports = await recountZnodes(await queryDetails(states, send), send);
      // Remember the sids, because a server does not report its sid once it stops serving clients.
      targets = reports.map(({ target, sid }) => ({ ...target, lastSid: sid }));
      yield { ...assessEnsemble(buildEnsembleView(reports, files)), at, changes };
    }
    await network.sleep(Math.max(0, startMs + intervalMs - io.elapsedMs()));
  }
}
