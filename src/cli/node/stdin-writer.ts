import { readdirSync, readFileSync, readlinkSync } from "node:fs";

/** The bits in a file's open flags that mean write access: O_WRONLY and O_RDWR. */
const writeModeMask = 0o3;

/**
 * Returns whether another process writes to standard input, as in `cat file | zk-elect`. Needs Linux's /proc.
 * Ancestor processes are ignored, because they often leave an unused pipe open.
 */
export function hasPipeWriter(): boolean {
  const pipe = linkOf("self", "0");
  if (!pipe?.startsWith("pipe:")) return false;
  const ancestors = new Set<string>();
  for (let pid: string | undefined = String(process.pid); pid && pid !== "0"; pid = parentOf(pid)) ancestors.add(pid);
  return entries("/proc").some((pid) => /^\d+$/.test(pid) && !ancestors.has(pid) && isWriterOf(pipe, pid));
}

function isWriterOf(pipe: string, pid: string): boolean {
  return entries(`/proc/${pid}/fd`).some((fd) => {
    if (linkOf(pid, fd) !== pipe) return false;
    const flags = /^flags:\s*(\d+)/m.exec(textOf(`/proc/${pid}/fdinfo/${fd}`))?.[1] ?? "0";
    return (Number.parseInt(flags, 8) & writeModeMask) !== 0;
  });
}

function parentOf(pid: string): string | undefined {
  return /^PPid:\s*(\d+)/m.exec(textOf(`/proc/${pid}/status`))?.[1];
}

// Errors are normal under /proc: a process can exit at any time, and other users' processes are not readable.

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
