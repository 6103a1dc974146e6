/** Servers as people name them, by the numbers that these names stand for. */

/** Ten each are as many as examples have: an `S` alone is no name, but one that has lost its number. */
const orders = ["abcdefghij", "甲乙丙丁戊己庚辛壬癸", "一二三四五六七八九十"] as const;

const kind = "(?:server|zookeeper|zk|node|host|machine|peer|no\\.|服务器|伺服器|节点|節點|机器|機器|主机|主機)";
const unit = `\\s{0,3}(?:[号號台](?:${kind}|[机機])?)`;
const before = new RegExp(`(?<![\\p{L}\\p{N}_])(?:${kind}[\\s_-]{0,3}|\\p{L}+-?|#)(?=\\d)`, "giu");
const after = new RegExp(`(?<=\\d)${unit}`, "giu");
const letter = new RegExp(
  `(?<![\\p{L}\\p{N}._:/-])(?:第|${kind}[\\s_-]{0,3})?([${orders.join("")}])(?:${unit})?(?![\\p{L}\\p{N}_:/-]|\\.\\w)`,
  "giu",
);

function placeOf(name: string): string {
  return String(1 + Math.max(...orders.map((order) => order.indexOf(name.toLowerCase()))));
}

/** Servers by their numbers alone: 3 for `S3`, `zk-3` and `3号`, and for `C`. */
export function replaceNamesWithSids(text: string): string {
  return text
    .replace(before, "")
    .replace(after, "")
    .replace(letter, (_, name: string) => placeOf(name));
}

/** `zk3.example.com`, `zk3:2181`; no address of numbers alone. */
const address = /^[^\d:=.]*[^\d:=.-]-?(\d{1,16})(?:[.:][\w.:-]*)?$/u;

/** The digits of the sid that a name stands for; undefined for a name without any. */
export function sidFromName(name: string): string | undefined {
  const plain = replaceNamesWithSids(name);
  return /^\d{1,16}$/.test(plain) ? plain : address.exec(name)?.[1];
}

/** A server that is called otherwise where it was written. */
export interface NamedServer {
  readonly name: string;
  readonly sid: string;
}

/** Returns the servers whose names have a letter instead of a number. */
export function findLetteredServers(names: readonly unknown[]): NamedServer[] {
  return names.flatMap((name) => {
    const sid = typeof name === "string" && !/\d/.test(name) ? sidFromName(name) : undefined;
    return sid === undefined ? [] : [{ name: String(name), sid }];
  });
}
