/** What lies beside an archive that nobody named, and is in it, too: who packs logs or saves a configuration leaves them where they are. */

import type { Archive } from "../../archives/archive.ts";
import { isServerLog } from "../../diagnose/evidence/clients/client-log.ts";
import { isConfigName, looksLikeConfig } from "../../diagnose/evidence/config/zoo-cfg.ts";
import { sidFromName } from "../../logs/identity/id-from-name.ts";
import { findFilesRecursively, isLog, isSampleName } from "./find-logs.ts";
import type { Io } from "./io.ts";

/** What tells a log from most others, in UTF-16 units: a time, and what it says first. */
const fewUnits = 200;

interface Log {
  readonly path: string;
  readonly begin: string;
}

/** The files that are not in archives. */
export class ArchiveDuplicateFinder {
  readonly #io: Io;
  readonly #logs: Log[] = [];
  readonly #servers = new Set<string | undefined>();
  /** Texts of configurations, by the server that their names tell, if any. */
  readonly #configs = new Map<number | undefined, string[]>();

  /** @param names files and directories; patterns stand for themselves */
  constructor(names: readonly string[], io: Io) {
    this.#io = io;
    for (const path of names.flatMap((name) => filesOf(name, io))) {
      const beginning = () => io.beginning(path);
      if (isLog(path, beginning)) {
        const begin = beginning();
        this.#logs.push({ path, begin: begin.slice(0, fewUnits) });
        this.#servers.add(serverOf(begin));
      } else if (isConfig(path, beginning)) {
        const sid = sidFromName(path, false);
        this.#configs.set(sid, [...(this.#configs.get(sid) ?? []), beginning()]);
      }
    }
  }

  /**
   * What an archive repeats: logs that lie outside, as long or longer by now; and configurations of servers whose own lie outside.
   *
   * @returns of configurations in `older` those that say something else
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
    // That it cannot be looked at is told when it is read.
    return [];
  }
}

function isConfig(path: string, beginning: () => string): boolean {
  return isConfigName(path) && !isSampleName(path) && looksLikeConfig(beginning());
}

/** Which server a log says that it is of. */
function serverOf(begin: string): string | undefined {
  return /\bmyid[:=] ?(\d+)/.exec(begin)?.[1];
}
