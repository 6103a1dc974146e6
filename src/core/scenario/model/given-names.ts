/** A name that a description gives to a server means that server. Its digits count only if no server has that name. */

import type { Description } from "./description.ts";
import { findNotice, type ImportNotice, mergeNotices } from "./import-notice.ts";
import { type NamedServer, replaceNamesWithSids, sidFromName } from "./server-names.ts";

/** One word, an address, or a word and a number. These words keep their meaning, whatever a server is called. */
const nameForm = /^(?=.*[\p{L}.])[\p{L}\p{N}][\p{L}\p{N}._-]{0,252}(?::\d+| \w{1,3})?$/u;
const reservedWord = /^(?:leader|follower|observer|participant|all|up|down)$/i;

/** Returns nothing if `name` is not a name, or `sid` is invalid. */
export function toGivenName(name: unknown, sid: unknown): NamedServer[] {
  const text = typeof name === "string" ? name.normalize("NFKC").trim() : "";
  const isName = nameForm.test(text) && !reservedWord.test(text);
  return isName && typeof sid === "number" ? [{ name: text, sid: String(sid) }] : [];
}

/** Such as `zk1` with myid 3. */
export function findMisleadingNames(names: readonly NamedServer[] = []): NamedServer[] {
  return names.filter(({ name, sid }) => Number(sidFromName(name) ?? sid) !== Number(sid));
}

/** The output calls the server with sid 1 "S1", so a server cannot take that name from it. */
const outputName = /^S\d+$/i;

/** `zk-0.zk.svc:2181` is also `zk-0.zk.svc` and `zk-0`. */
function spellingsOf(name: string): string[] {
  const host = name.toLowerCase().replace(/:\d+$/, "");
  const [label = ""] = host.split(".");
  return [name.toLowerCase(), host, ...(/\p{L}/u.test(label) && !reservedWord.test(label) ? [label] : [])];
}

/** Such as `zk-1` and `node2`. The number of a host need not be its sid, unlike that in `S1` or `server1`. */
const numberedHost = /(?<![\w.])(?!(?:s|server|sid|id|myid)-?\d)[a-z]+-?\d+(?!\w)/gi;

/** Names the hosts in the values of flags that the input does not know, so that their digits count as the sid. */
export function findGuessedSids(texts: readonly (string | undefined)[], names: Description["names"] = []) {
  const sidsOf = (name: string) =>
    new Set(names.filter((one) => spellingsOf(one.name).includes(name.toLowerCase())).map(({ sid }) => sid));
  const typed = new Set(texts.flatMap((text) => text?.match(numberedHost) ?? []));
  const servers = [...typed]
    .filter((name) => sidsOf(name).size !== 1)
    .map((name) => ({ name, sid: replaceNamesWithSids(name) }));
  return servers.length > 0 ? [{ kind: "guessed-sids", servers } as const] : [];
}

export class NameResolver {
  /** By lower-case spelling. */
  readonly #sids = new Map<string, string>();
  /** Of the spellings, longest first. */
  readonly #lengths: readonly number[];
  readonly #ambiguous = new Map<string, NamedServer>();

  constructor(names: Description["names"] = []) {
    const shared = new Set<string>();
    for (const { name, sid } of names) {
      for (const spelling of spellingsOf(name)) {
        if ((this.#sids.get(spelling) ?? sid) !== sid) shared.add(spelling);
        this.#sids.set(spelling, sid);
      }
    }
    // A name such as `localhost` tells no servers apart, and `zk1` for sid 1 is understood anyway.
    for (const [name, sid] of this.#sids) {
      if (shared.has(name) || replaceNamesWithSids(name) === sid) this.#sids.delete(name);
    }
    this.#lengths = [...new Set([...this.#sids.keys()].map(({ length }) => length))].sort((a, b) => b - a);
  }

  get hasNames(): boolean {
    return this.#sids.size > 0;
  }

  /**
   * Rewrites `zk-0,zk-2` as `S1,S3`.
   * @param isName false for a match at this offset that is an ordinary word
   */
  resolve(text: string, isName: (found: string, at: number) => boolean = () => true): string {
    if (!this.hasNames) return text;
    let resolved = "";
    for (let at = 0; at < text.length;) {
      const found = this.#findNameAt(text, at);
      const server = found && isName(found.name, at) ? found : undefined;
      resolved += server ? this.#refer(server) : text[at];
      at += server?.name.length ?? 1;
    }
    return resolved;
  }

  /** The ambiguous references that `resolve` has met, after those that `notices` has already. */
  findAmbiguous(notices?: readonly ImportNotice[]) {
    const earlier = findNotice(notices, "ambiguous-names")?.servers ?? [];
    const servers = [...earlier.filter(({ name }) => !this.#ambiguous.has(name)), ...this.#ambiguous.values()];
    return servers.length > 0 ? [{ kind: "ambiguous-names", servers } as const] : [];
  }

  addNotices(notices?: readonly ImportNotice[]): ImportNotice[] {
    return mergeNotices(notices, this.findAmbiguous(notices));
  }

  /** Chinese text has no spaces around a name. In the range `zk1-3`, both numbers are sids. */
  #findNameAt(text: string, at: number): NamedServer | undefined {
    if (/\w/.test(text[at - 1] ?? "")) return undefined;
    for (const length of this.#lengths) {
      const name = text.slice(at, at + length);
      const sid = this.#sids.get(name.toLowerCase());
      if (sid !== undefined && !/^(?:\w|-\d)/.test(text.slice(at + length, at + length + 2))) return { name, sid };
    }
    return undefined;
  }

  #refer({ name, sid }: NamedServer): string {
    if (!outputName.test(name)) return `S${sid}`;
    this.#ambiguous.set(name.toUpperCase(), { name: name.toUpperCase(), sid });
    return name;
  }
}
