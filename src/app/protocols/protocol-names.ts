import { resolveProtocolAlias } from "../../errors/did-you-mean.ts";
import { protocols } from "./registry.ts";

export const comparableProtocolNames: readonly string[] = ["zookeeper", ...Object.keys(protocols)];

/** Does not check that the protocol exists. */
export function resolveProtocolName(word: string): string {
  const name = word.toLowerCase().replace(/^\s+|[\s,]+$/g, "");
  return isComparable(name) ? name : resolveProtocolAlias(word);
}

/** Parses words such as `zookeeper vs raft`. Returns undefined if one of them is not a protocol. */
export function parseProtocolNames(words: readonly string[]): string[] | undefined {
  const names = words.filter((word) => !/^(?:vs\.?|and|with|和)$/i.test(word)).map(resolveProtocolName);
  if (names.length === 0 || !names.every(isComparable)) return undefined;
  // Keep the order of `comparableProtocolNames`. If the user named only one protocol, compare it with ZooKeeper.
  return comparableProtocolNames.filter((name) => names.includes(name) || (names.length === 1 && name === "zookeeper"));
}

function isComparable(name: string): boolean {
  return comparableProtocolNames.includes(name);
}
