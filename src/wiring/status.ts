import { InputError, type LocatedError } from "../core/errors/input-error.ts";
import { quote } from "../core/errors/quote-value.ts";
import { readInputText } from "../real-ensembles/files/file-system.ts";
import { mergeTargets, parseTargets, type Target } from "../real-ensembles/status/addresses.ts";
import type { ConfigFile } from "../real-ensembles/status/members.ts";
import type { ClientOptions } from "../real-ensembles/status/network.ts";
import { checkTargetCount, type StatusInput } from "../real-ensembles/status/status.ts";
import type { Io } from "./io.ts";

export interface ConnectionOptions {
  readonly timeout: number;
  readonly tls?: true;
  /** The path of a PEM file. Setting `ca`, `cert` or `key` turns on TLS. */
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

/**
 * @param warn is called for each server of a zoo.cfg that will not be asked, while others will
 * @throws InputError for a malformed address or an unusable file, before any server is contacted
 */
export async function openStatusInput(
  args: readonly string[],
  options: ConnectionOptions,
  io: Io,
  warn: (problem: LocatedError) => void,
): Promise<StatusInput> {
  const tls = [options.tls, options.ca, options.cert, options.key].some((option) => option !== undefined);
  const given: Target[] = [];
  const faults: LocatedError[] = [];
  const skipped: LocatedError[] = [];
  const files: ConfigFile[] = [];
  for (const argument of args) {
    try {
      if (isConfigFile(argument, io)) {
        const config = await (await import("./status-config.ts")).readStatusConfig(argument, tls, io);
        given.push(...config.targets);
        skipped.push(...config.skipped);
        files.push({ name: argument, membership: config.membership });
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
  if (targets.length === 0) throw new InputError(skipped.length > 0 ? skipped : [{ fault: ["noAddress"] }]);
  checkTargetCount(targets);
  for (const problem of skipped) warn(problem);

  const network = await io.openNetwork();
  const send = await network.createClient({ timeoutMs: options.timeout, pem: await readPemFiles(options, io) });
  if (typeof send === "string") throw new InputError([{ fault: ["unusableKey", send] }]);
  return { targets, files, send, network, timeoutMs: options.timeout };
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
