/**
 * Reads the ensemble from a zoo.cfg or a dynamic configuration file (QuorumPeerConfig.parseProperties,
 * QuorumHierarchical.parse). Settings that do not affect the ensemble are ignored.
 */

import type { ErrorCode } from "../../errors/error-codes.ts";
import { formatPath, type Path } from "../../errors/field-path.ts";
import { InputError, type InputLocation, type LocatedError } from "../../errors/input-error.ts";
import { escapeControlCharacters, quote, summarizeSids } from "../../errors/quote-value.ts";
import { parseServerAddress, parseServerRole, serverAddressForm } from "../../formats/containers/server-line.ts";
import { type Property, readProperties } from "../../formats/java-properties.ts";
import type { PlannedDescription } from "../../scenario/model/description.ts";
import { toGivenName } from "../../scenario/model/given-names.ts";
import { maxServers, maxSid } from "../../scenario/model/limits.ts";
import type { NamedServer } from "../../scenario/model/server-names.ts";

type ServerField = "sid" | "role" | "group" | "weight";
type ServerData = { sid: number; role?: string; group?: number; weight?: number | string };

/** ZooKeeperServer.DEFAULT_TICK_TIME, in ms. */
const defaultTickTime = 3000;

const timings: readonly string[] = ["tickTime", "initLimit", "syncLimit"];

/** These can affect the election, so the user is told if one is set. */
const unsimulated = ["oraclePath", "reconfigEnabled", "observerMasterPort"];

/** A user might put these into a zoo.cfg by mistake. */
const scenarioFields = ["leader", "epoch", "zxid", "steps", "network", "expect", "protocol", "committed"];

export function looksLikeZooCfg(text: string, file: string): boolean {
  if (/^[^\S\n]*servers["']?\s*[:=]/m.test(text)) return false;
  return (
    /^[ \t]*server\.\w+[ \t]*[=:]/m.test(text) ||
    hasConfigExtension(file) ||
    /^[ \t]*group\.\d+[ \t]*=[ \t]*\d+(?::\d+)+/m.test(text)
  );
}

function hasConfigExtension(file: string): boolean {
  return /\.(?:cfg|conf|properties|dynamic)$/i.test(file);
}

export function readZooCfg(text: string, file: string): PlannedDescription {
  return propertiesToDescription(readProperties(text), file);
}

/** The properties may also come from container variables. */
export function propertiesToDescription(written: readonly Property[], file: string): PlannedDescription {
  const grouped = hasConfigExtension(file) ? [] : written.filter(({ key }) => key.startsWith("group."));
  const hasServers = written.some(({ key }) => key.startsWith("server."));
  if (!hasServers && grouped.length === 0) throw new InputError([noServersError(written, file)]);
  const reader = new ZooCfgReader(file);
  // Examples in documentation often show only the `group.N` lines.
  if (!hasServers) for (const property of grouped) reader.addGroupMembers(property);
  const properties = written.map((property) => reader.withoutComment(property));
  for (const prefix of ["server", "group", "weight"] as const) {
    for (const property of properties) {
      if (property.key.startsWith(`${prefix}.`)) reader[prefix](property, property.key.slice(prefix.length + 1));
    }
  }
  for (const property of properties) {
    reader.timing(property);
    reader.checkIgnoredKey(property);
  }
  const names = unsimulated.filter((name) => isOn(name, properties));
  return { ...reader.description(), notices: names.length > 0 ? [{ kind: "unsimulated-settings", names }] : [] };
}

function isOn(name: string, properties: readonly Property[]): boolean {
  const value = properties.findLast(({ key }) => key === name)?.value.trim();
  return value !== undefined && value !== "" && value.toLowerCase() !== "false";
}

/** ZooKeeper would silently ignore a misspelt key, such as `sever.1` or `ticktime`. */
function findIntendedKey({ key, value }: Property): string | undefined {
  const [, id] = /^(?!(?:server|group|weight)\.)\w+\.(\d+)$/.exec(key) ?? [];
  if (id !== undefined && parseServerRole(value)) return `server.${id}`;
  return timings.find((name) => name !== key && name.toLowerCase() === key.toLowerCase());
}

function noServersError(properties: readonly Property[], file: string): LocatedError {
  for (const property of properties) {
    const intended = findIntendedKey(property);
    if (!intended?.startsWith("server.")) continue;
    const { line, column, key } = property;
    return { file, line, column, fault: ["unknownNear", "field", quote(key), [intended]] };
  }
  const dynamicFile = properties.find(({ key }) => key === "dynamicConfigFile");
  if (!dynamicFile) return { file, fault: ["noServerLine"] };
  const { line, column, key: path, value } = dynamicFile;
  return { file, line, column, path, fault: ["serversElsewhere", quote(value)] };
}

class ZooCfgReader {
  private readonly file: string;
  private readonly servers = new Map<number, ServerData>();
  private readonly timings: Record<string, number | string> = {};
  private readonly faults: LocatedError[] = [];
  private readonly written = new Map<string, Property>();
  private readonly names: NamedServer[] = [];
  private readonly groups = new Set<number>();

  constructor(file: string) {
    this.file = file;
  }

  /** Removes a comment behind a value, and reports it, because ZooKeeper would read it as part of the value. */
  withoutComment(property: Property): Property {
    const [comment] = /(?<!\s)\s+[#!](?:\s.*)?$/.exec(property.value) ?? [];
    const matters = /^(?:(?:server|group|weight)\..*|tickTime|initLimit|syncLimit)$/.test(property.key);
    if (comment === undefined || !matters) return property;
    this.report(property, ["commentBehind"]);
    return { ...property, value: property.value.slice(0, -comment.length) };
  }

  server(property: Property, id: string): void {
    // ZooKeeper does not accept full-width punctuation.
    const [sign] = /[＝：；．]/.exec(id + property.value) ?? [];
    if (sign !== undefined) {
      this.report(property, ["fullWidthSign", sign, sign.normalize("NFKC")]);
      const meant = Number.parseInt(id, 10);
      // Register the server anyway, to avoid further errors in the `group` and `weight` lines that name it.
      if (!Number.isNaN(meant)) this.servers.set(meant, { sid: meant, role: "participant" });
      return;
    }
    const sid = readId(id);
    if (sid === undefined) {
      this.report(property, ["sidAfterDot", maxSid]);
      return;
    }
    const first = this.written.get(`server ${sid} sid`);
    if (first) {
      this.report(property, ["sidOnLine", sid, first.line]);
      return;
    }
    const { role, endpoints = [] } = parseServerAddress(property.value) ?? {};
    for (const { host } of endpoints) this.names.push(...toGivenName(host, sid));
    if (!role) this.report(property, ["expected", ["written", serverAddressForm], ["written", quote(property.value)]]);
    this.servers.set(sid, { sid, role: role ?? "participant" });
    this.remember(sid, "sid", property);
    this.remember(sid, "role", property);
  }

  addGroupMembers(property: Property): void {
    for (const id of property.value.split(":")) {
      const sid = readId(id.trim());
      if (sid === undefined || this.servers.has(sid)) continue;
      this.servers.set(sid, { sid, role: "participant" });
      this.remember(sid, "sid", property);
    }
  }

  group(property: Property, id: string): void {
    const group = readId(id);
    if (group === undefined) {
      this.report(property, ["groupAfterDot", maxSid]);
      return;
    }
    if (this.groups.has(group)) {
      this.report(property, ["groupAgain", group]);
      return;
    }
    this.groups.add(group);
    const members = property.value.split(":").map((part) => part.trim());
    if (members.length > maxServers) {
      this.report(property, ["tooManyItems", maxServers, members.length]);
      return;
    }
    for (const member of members) {
      const server = this.findServer(property, member);
      if (!server) continue;
      if (server.group !== undefined) {
        const again = server.group === group;
        this.report(property, again ? ["twiceInGroup", server.sid] : ["inOtherGroup", server.sid, server.group]);
      } else {
        server.group = group;
        this.remember(server.sid, "group", property);
      }
    }
  }

  weight(property: Property, id: string): void {
    const server = this.findServer(property, id);
    if (!server) return;
    if (server.weight !== undefined) {
      this.report(property, ["weightAgain", server.sid]);
      return;
    }
    server.weight = readNumber(property.value);
    this.remember(server.sid, "weight", property);
  }

  timing(property: Property): void {
    if (!timings.includes(property.key)) return;
    // If a key is repeated, the last value wins, as in java.util.Properties.
    this.timings[property.key] = readNumber(property.value);
    this.written.set(formatPath(["timing", property.key]), property);
  }

  checkIgnoredKey(property: Property): void {
    if (scenarioFields.includes(property.key)) this.report(property, ["notInZooCfg"]);
    const meant = findIntendedKey(property);
    if (meant !== undefined) {
      const { line, column, key } = property;
      this.faults.push({ file: this.file, line, column, fault: ["unknownNear", "field", quote(key), [meant]] });
    }
  }

  description(): PlannedDescription {
    const servers = [...this.servers.values()];
    const place = (path: Path): InputLocation => {
      const [part, index, field] = path;
      const sid = typeof index === "number" ? servers[index]?.sid : servers[0]?.sid;
      const property =
        part === "servers"
          ? (this.written.get(`server ${sid} ${field ?? "sid"}`) ?? this.written.get(`server ${sid} sid`))
          : this.written.get(formatPath(path));
      return property ? this.at(property) : { file: this.file };
    };
    const timing = { tickTime: defaultTickTime, ...this.timings };
    const implied = "tickTime" in this.timings ? [] : ["tickTime"];
    return { data: { servers, timing }, faults: this.faults, names: this.names, place, implied };
  }

  private findServer(property: Property, id: string): ServerData | undefined {
    const sid = readId(id);
    const server = sid === undefined ? undefined : this.servers.get(sid);
    if (server) return server;
    const sids = [...this.servers.keys()].sort((a, b) => a - b);
    const unknown: ErrorCode = ["expected", ["anySid"], ["written", quote(id)]];
    this.report(property, sid === undefined ? unknown : ["noServer", sid, summarizeSids(sids)]);
    return undefined;
  }

  private remember(sid: number, field: ServerField, property: Property): void {
    this.written.set(`server ${sid} ${field}`, property);
  }

  private report(property: Property, fault: ErrorCode): void {
    this.faults.push({ ...this.at(property), fault });
  }

  private at({ line, column, key }: Property): InputLocation {
    return { file: this.file, line, column, path: escapeControlCharacters(key) };
  }
}

function readId(text: string): number | undefined {
  const id = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  return Number.isSafeInteger(id) ? id : undefined;
}

/** Any other string than an integer is left for the schema check to report. */
function readNumber(text: string): number | string {
  return /^-?\d+$/.test(text) ? Number(text) : text;
}
