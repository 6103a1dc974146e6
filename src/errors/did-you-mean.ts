/** What a mistyped word was probably meant to be. */
import type { ErrorCode, UnknownNameKind } from "./error-codes.ts";
import { quote } from "./quote.ts";

/**
 * The known word nearest to `word`, when it is near enough to be a slip: at most one edit in three letters
 * (an insertion, a deletion, a substitution or two neighbours swapped), case aside. The first of equals wins.
 */
export function findClosestWord(word: string, known: readonly string[]): string | undefined {
  const typed = word.slice(0, 100).toLowerCase();
  let best: string | undefined;
  let fewest = Math.max(1, Math.floor(typed.length / 3)) + 1;
  for (const candidate of known) {
    const edits = distance(typed, candidate.toLowerCase());
    if (edits < fewest) [best, fewest] = [candidate, edits];
  }
  return best;
}

/** What has another name in other programs, and in texts on the subject. */
const synonyms: Readonly<Record<string, string>> = {
  fail: "crash crashes kill stop down die dead shutdown terminate failure fault",
  start: "up boot launch begin",
  restart: "recover revive rejoin reboot",
  partition: "split isolate netsplit disconnect",
  heal: "reconnect unsplit",
  pause: "freeze suspend hang sigstop",
  resume: "continue unpause sigcont",
  write: "commit propose transaction transactions txn",
  wait: "sleep",
  servers: "nodes peers members participants size count replicas ensemble hosts sid sids ids myid myids",
  leader: "master primary",
  elasticsearch: "es elastic zen",
  curator: "latch leaderlatch selector leaderselector",
  zxid: "txid xid",
  latency: "delay rtt",
  loss: "drop",
  title: "name description",
  output: "out save",
  simulate: "run sim elect election play",
  scenarios: "list ls get examples",
  trace: "log logs",
  diagnose: "check doctor debug status health",
  explain: "why show describe",
  compare: "diff vs",
  rules: "glossary define terms",
  messages: "verbose details debug",
};

/** Systems that elect by the protocol of another name. */
const electsBy: Readonly<Record<string, string>> = { kraft: "raft", etcd: "raft", consul: "raft" };

/** What protocols are called for short. */
const shortNames: Readonly<Record<string, string>> = {
  zk: "zookeeper",
  zab: "zookeeper",
  kafka: "kafka-controller",
  es: "elasticsearch",
  elastic: "elasticsearch",
};

/** The protocol of that name, or by which the system of that name elects. */
export function resolveProtocolAlias(word: string): string {
  const name = word.trim().toLowerCase();
  return electsBy[name] ?? shortNames[name] ?? word;
}

/** `unknown field "zxidd"; did you mean zxid?`, or the known words when none is near. */
export function unknownNameErrorCode(kind: UnknownNameKind, word: string, known: readonly string[]): ErrorCode {
  const protocol = kind === "protocol" ? electsBy[word.toLowerCase()] : undefined;
  if (protocol !== undefined && known.includes(protocol)) return ["electsBy", quote(word), protocol];
  const near = known.find((name) => isSynonym(word, name)) ?? findClosestWord(word, known);
  const meant = near === undefined ? partly(word, known) : [near];
  return meant.length > 0 ? ["unknownNear", kind, quote(word), meant] : ["unknownOf", kind, quote(word), known];
}

function isSynonym(word: string, name: string): boolean {
  return Object.hasOwn(synonyms, name) && synonyms[name]?.split(" ").includes(word.toLowerCase()) === true;
}

/** A part of a word that is shorter says too little. */
const shortest = 2;
/** More are no suggestion. */
const most = 3;

/** The known words of which `word` is the beginning, or else some other part; none when there are many. */
function partly(word: string, known: readonly string[]): string[] {
  const typed = word.toLowerCase();
  if (typed.length < shortest) return [];
  const containing = known.filter((candidate) => candidate.toLowerCase().includes(typed));
  const beginning = containing.filter((candidate) => candidate.toLowerCase().startsWith(typed));
  const found = beginning.length > 0 ? beginning : containing;
  return found.length > most ? [] : found;
}

/** Optimal string alignment distance, row by row; a swap looks back two rows. */
function distance(a: string, b: string): number {
  let before: number[] = [];
  let above = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let row = 1; row <= a.length; row++) {
    const current = [row];
    for (let column = 1; column <= b.length; column++) {
      const substituted = at(above, column - 1) + (a[row - 1] === b[column - 1] ? 0 : 1);
      const edited = Math.min(substituted, at(above, column) + 1, at(current, column - 1) + 1);
      const swapped = a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      current[column] = swapped ? Math.min(edited, at(before, column - 2) + 1) : edited;
    }
    [before, above] = [above, current];
  }
  return at(above, b.length);
}

function at(row: readonly number[], column: number): number {
  return row[column] ?? Number.POSITIVE_INFINITY;
}
