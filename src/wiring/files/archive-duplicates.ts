import type { Archive } from "../../real-ensembles/archives/archive.ts";
import { isServerLog } from "../../real-ensembles/diagnose/evidence/client-log.ts";
import { isConfigName, looksLikeConfig } from "../../real-ensembles/diagnose/evidence/zoo-cfg.ts";
import { sidFromName } from "../../real-ensembles/logs/sid-from-name.ts";
import { findFilesRecursively, isLog } from "./find-log-files.ts";
import type { Io } from "./io.ts";
import { isSampleName } from "./recognize-log-files.ts";

/** Two logs that differ within this many characters are not copies. */
const logPrefixLength = 200;

interface Log {
  readonly path: string;
  readonly prefix: string;
}

export class ArchiveDuplicateFinder {
  readonly #io: Io;
  readonly #logs: Log[] = [];
  readonly #servers = new Set<string>();
  /** The texts outside archives, by the server id that their path suggests. */
  readonly #configs = new Map<number | undefined, string[]>();

  /** @param names files and directories; glob patterns are not expanded */
  constructor(names: readonly string[], io: Io) {
    this.#io = io;
    for (const path of names.flatMap((name) => filesOf(name, io))) {
      const beginning = () => io.beginning(path);
      if (isLog(path, beginning)) {
        const begin = beginning();
        this.#logs.push({ path, prefix: begin.slice(0, logPrefixLength) });
        const myid = findMyid(begin);
        if (myid !== undefined) this.#servers.add(myid);
      } else if (isConfig(path, beginning)) {
        const sid = sidFromName(path, false);
        this.#configs.set(sid, [...(this.#configs.get(sid) ?? []), beginning()]);
      }
    }
  }

  /** Finds the files that also exist outside the archive. `older` are configurations that differ from those outside. */
  findDuplicates(file: string, contents: Archive): { readonly copies: string[]; readonly older: string[] } {
    const copies: string[] = [];
    const older: string[] = [];
    let hasOtherServers = false;
    const configs: string[] = [];
    for (const path of contents.paths) {
      const beginning = () => contents.beginning(path);
      if (isLog(path, beginning)) {
        const begin = beginning();
        if (this.#hasLog(begin, contents.lengthOf(path))) copies.push(path);
        else if (isServerLog(begin)) hasOtherServers ||= !this.#hasServerOf(begin);
      } else if (isConfig(path, beginning)) configs.push(path);
    }
    for (const path of hasOtherServers ? [] : configs) {
      const texts = this.#configs.get(sidFromName(`${file}/${path}`, false));
      if (texts) (texts.includes(contents.beginning(path)) ? copies : older).push(path);
    }
    return { copies, older };
  }

  #hasServerOf(begin: string): boolean {
    const myid = findMyid(begin);
    return myid !== undefined && this.#servers.has(myid);
  }

  #hasLog(begin: string, length: number): boolean {
    return this.#logs.some((log) => {
      const isAlike = begin !== "" && (begin.startsWith(log.prefix) || log.prefix.startsWith(begin));
      if (!isAlike || !this.#io.beginning(log.path).startsWith(begin)) return false;
      return (this.#io.raw(log.path).length ?? 0) >= length;
    });
  }
}

function filesOf(name: string, io: Io): string[] {
  if (name === "-") return [];
  try {
    return io.find(name) === "directory" ? findFilesRecursively(name, io, () => true) : [name];
  } catch {
    // The error is reported when the file is read.
    return [];
  }
}

function isConfig(path: string, beginning: () => string): boolean {
  return isConfigName(path) && !isSampleName(path) && looksLikeConfig(beginning());
}

function findMyid(begin: string): string | undefined {
  return /\bmyid[:=] ?(\d+)/.exec(begin)?.[1];
}
