/**
 * Detects files in an archive that also exist outside it, as happens when logs are packed and the originals are kept.
 */

import type { Archive } from "../../archives/archive.ts";
import { isServerLog } from "../../diagnose/evidence/clients/client-log.ts";
import { isConfigName, looksLikeConfig } from "../../diagnose/evidence/config/zoo-cfg.ts";
import { sidFromName } from "../../logs/identity/id-from-name.ts";
import { findFilesRecursively, isLog, isSampleName } from "./find-logs.ts";
import type { Io } from "./io-interface.ts";

/** Length of the prefix that identifies a log, in UTF-16 code units: enough for a timestamp and the first message. */
const logPrefixLength = 200;

interface Log {
  readonly path: string;
  readonly begin: string;
}

/** Indexes the logs and configurations outside archives, to find their duplicates inside archives. */
export class ArchiveDuplicateFinder {
  readonly #io: Io;
  readonly #logs: Log[] = [];
  readonly #servers = new Set<string | undefined>();
  /**
   * The contents of the configuration files outside archives. The key is the sid in the file's path, or undefined if
   * the path has no sid.
   */
  readonly #configs = new Map<number | undefined, string[]>();

  /** Indexes the files and directories in `names`. Glob patterns are not expanded. */
  constructor(names: readonly string[], io: Io) {
    this.#io = io;
    for (const path of names.flatMap((name) => filesOf(name, io))) {
      const beginning = () => io.beginning(path);
      if (isLog(path, beginning)) {
        const begin = beginning();
        this.#logs.push({ path, begin: begin.slice(0, logPrefixLength) });
        this.#servers.add(serverOf(begin));
      } else if (isConfig(path, beginning)) {
        const sid = sidFromName(path, false);
        this.#configs.set(sid, [...(this.#configs.get(sid) ?? []), beginning()]);
      }
    }
  }

  /**
   * Finds the files in an archive that also exist outside the archive.
   *
   * An archived log is redundant if an outside log has the same beginning and is at least as long. An archived
   * configuration is redundant if the same server has an outside configuration, unless the archive has logs of other
   * servers.
   *
   * @returns the duplicates in `copies`, and the redundant configurations with different content in `older`
   */
  repeatedIn(file: string, contents: Archive): { readonly copies: string[]; readonly older: string[] } {
    const copies: string[] = [];
    const older: string[] = [];
    let hasOthers = false;
    const configs: string[] = [];
    for (const path of contents.paths) {
      const beginning = () => contents.beginning(path);
      if (isLog(path, beginning)) {
        const begin = beginning();
        if (this.#hasLog(begin, contents.lengthOf(path))) copies.push(path);
        else if (isServerLog(begin)) hasOthers ||= !this.#servers.has(serverOf(begin) ?? "");
      } else if (isConfig(path, beginning)) configs.push(path);
    }
    for (const path of hasOthers ? [] : configs) {
      const texts = this.#configs.get(sidFromName(`${file}/${path}`, false));
      if (texts) (texts.includes(contents.beginning(path)) ? copies : older).push(path);
    }
    return { copies, older };
  }

  #hasLog(begin: string, length: number): boolean {
    return this.#logs.some((log) => {
      const isAlike = begin !== "" && (begin.startsWith(log.begin) || log.begin.startsWith(begin));
      if (!isAlike || !this.#io.beginning(log.path).startsWith(begin)) return false;
      return (this.#io.raw(log.path).length ?? 0) >= length;
    });
  }
}

function filesOf(name: string, io: Io): string[] {
  try {
    return name === "-" ? [] : io.find(name) === "directory" ? findFilesRecursively(name, io, () => true) : [name];
  } catch {
    // Ignore a file system error while listing the files. It is reported later, when the file is read.
    return [];
  }
}

function isConfig(path: string, beginning: () => string): boolean {
  return isConfigName(path) && !isSampleName(path) && looksLikeConfig(beginning());
}

/** Returns the myid that appears in the beginning of a log. */
function serverOf(begin: string): string | undefined {
  return /\bmyid[:=] ?(\d+)/.exec(begin)?.[1];
}
