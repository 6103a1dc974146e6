import { InputError } from "../../core/errors/input-error.ts";
import { quote } from "../../core/errors/quote-value.ts";
import { groupBy } from "../../core/lists.ts";
import { splitList } from "../../core/text/split-list.ts";

export interface Target {
  /** The address to print. It never contains credentials. */
  readonly address: string;
  /** A name or an IP address. An IPv6 address has no brackets. */
  readonly host: string;
  readonly port: number;
  readonly tls: boolean;
  /** Set if the address is an AdminServer URL: its path, such as `/commands`, and any `user:password` in the URL. */
  readonly admin?: { readonly path: string; readonly credentials: string | undefined };
  /** The sid, if a zoo.cfg gives it. */
  readonly sid?: number;
  /** The sid that the server reported in an earlier poll. */
  readonly lastSid?: number | undefined;
  /** The IP addresses of `host`, once it is resolved. */
  readonly ips?: readonly string[];
  /** The given address, if it stands for several servers. This target is then the one in `ips`. */
  readonly sharedAddress?: string;
}

export const defaultClientPort = 2181;

/** Parses `zk1:2181,zk2/chroot`, or a list of URLs. @throws InputError with one problem per bad address */
export function parseTargets(argument: string, tls: boolean): Target[] {
  // A password in a URL can contain a comma, so split URLs only before `http://` or `https://`.
  const parts = argument
    .trim()
    .split(/(?:\s*,\s*|\s+)(?=https?:\/\/)/i)
    .flatMap((part) => (/@|:\/\//.test(part) ? part : splitList(part.replace(/\/[^,\s]*$/, ""))));
  const targets = parts.map((part) => (/^https?:\/\//i.test(part) ? parseUrl(part) : parseHostPort(part, tls)));
  const malformed = parts.filter((_, index) => targets[index] === undefined);
  if (malformed.length === 0) return targets.filter((target) => target !== undefined);
  throw new InputError(
    malformed.map((part) => ({ fault: ["expected", ["serverAddress"], ["written", quote(maskCredentials(part))]] })),
  );
}

/** Returns one target per address. If `server.N` lines give it different sids, it is unknown which server answers there. */
export function mergeTargets(targets: readonly Target[]): Target[] {
  return groupBy(targets, ({ address }) => address).map((same) => {
    const { sid: _, ...target } = same.at(-1) ?? same[0];
    const [sid, ...otherSids] = new Set(same.flatMap((one) => one.sid ?? []));
    return sid === undefined || otherSids.length > 0 ? target : { ...target, sid };
  });
}

/** Parses `host`, `host:port` or `[IPv6]:port`. Returns undefined for anything else. */
export function parseHostPort(text: string, tls: boolean): Target | undefined {
  const [, name, ipv6, digits] = /^(?:(\w[\w.-]*)|\[([\da-f:.]+(?:%\w+)?)\])(?::(\d{1,5}))?$/i.exec(text) ?? [];
  const host = (name ?? ipv6)?.toLowerCase();
  const port = Number(digits ?? defaultClientPort);
  // Reject a host such as "2181". It is probably a port, but the system would read it as an IP address.
  if (host === undefined || /^\d+$/.test(host) || port < 1 || port > 65535) return undefined;
  return { address: `${ipv6 ? `[${host}]` : host}:${port}`, host, port, tls };
}

function parseUrl(text: string): Target | undefined {
  // Reject a password with an unescaped "/", "?" or "#", because `new URL` would then read the user name as the host.
  if (/^\w+:\/\/.*[/\\?#].*@/s.test(text)) return undefined;
  try {
    const { protocol, hostname, port, origin, pathname, username, password } = new URL(text);
    const tls = protocol === "https:";
    const server = parseHostPort(`${hostname}:${port || (tls ? 443 : 80)}`, tls);
    // Shorten /commands/stat to /commands. Keep other paths, because the AdminServer's path is configurable
    // (admin.commandURL).
    const path = pathname.replace(/(?<=\/commands)\/.*|\/+$/, "") || "/commands";
    const credentials = username || password ? decodeURIComponent(`${username}:${password}`) : undefined;
    return (
      server && { ...server, address: path === "/commands" ? origin : origin + path, admin: { path, credentials } }
    );
  } catch {
    return undefined;
  }
}

/** Masks possible credentials in a malformed address: everything before the last "@", and the query string. */
function maskCredentials(text: string): string {
  return text.replace(/^(\w+:\/\/)?.*@/s, "$1***@").replace(/\?.*/s, "?***");
}
