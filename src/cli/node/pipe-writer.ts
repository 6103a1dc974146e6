/** Who writes into a pipe, as Linux tells it. */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";

/** In the flags of an open file (octal): it is open for writing, or for both. */
const writing = 0o3;

/**
 * Whether another program is to write into standard input: `a | b` runs a beside b, while a pipe that nobody is going to use
 * belongs to who started the program, or to who started that one. False where the system does not tell.
 */
export function hasPipeWriter(): boolean {
  const pipe = linkOf("self", "0");
  if (!pipe?.startsWith("pipe:")) return false;
  const starters = new Set<string>();
  for (let pid: string | undefined = String(process.pid); pid && pid !== "0"; pid = parentOf(pid)) starters.add(pid);
  return entries("/proc").some((pid) => /^\d+$/.test(pid) && !starters.has(pid) && writesInto(pipe, pid));
}

function writesInto(pipe: string, pid: string): boolean {
  return entries(`/proc/${pid}/fd`).some((fd) => {
    if (linkOf(pid, fd) !== pipe) return false;
    const flags = /^flags:\s*(\d+)/m.exec(textOf(`/proc/${pid}/fdinfo/${fd}`))?.[1] ?? "0";
    return (Number.parseInt(flags, 8) & writing) !== 0;
  });
}

function parentOf(pid: string): string | undefined {
  return /^PPid:\s*(\d+)/m.exec(textOf(`/proc/${pid}/status`))?.[1];
}

// Processes end while they are looked at, and those of other users keep their files to themselves.

function entries(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

function textOf(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}

function linkOf(pid: string, fd: string): string | undefined {
  try {
    return readlinkSync(`/proc/${pid}/fd/${fd}`);
  } catch {
    return undefined;
  }
}
