/** Runs the commands on an input, and reduces their JSON to what must not depend on how the logs were saved. */

import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { runIn } from "../../../cli/fake-io.ts";
import { formatTime, type Input } from "./inputs.ts";

export interface Finding {
  readonly kind: string;
  readonly severity: string;
  readonly sids: readonly number[];
  readonly past?: true;
  readonly last: { readonly at: string; readonly ms: number | null } | null;
  readonly evidence: readonly { readonly ms: number | null }[];
}

interface Report {
  readonly findings: readonly Finding[];
  readonly incidents?: readonly { readonly kind: string; readonly fromMs: number; readonly ms: number }[];
  readonly service?: { readonly leader: number | null; readonly following: number[]; readonly missing: number[] };
  readonly ensembles?: readonly Report[];
}

export interface Answer {
  /** Has no file name, no line number, and no note about the input itself. */
  readonly summary: {
    readonly exitCode: number;
    readonly reports: number;
    readonly leader: number | null;
    readonly findings: readonly string[];
    readonly incidents: readonly string[];
    /** The elected leaders, in order. */
    readonly elected: readonly number[];
  };
  readonly findings: readonly Finding[];
  readonly serving: readonly number[];
  readonly missing: readonly number[];
}

function save({ logs, others, linked }: Input, folder: string): void {
  const contents = logs.map(({ name, entries, encode = String }) => [name, encode(entries.join(""))] as const);
  for (const [name, content] of [...contents, ...Object.entries(others)]) {
    mkdirSync(dirname(join(folder, "in", name)), { recursive: true });
    writeFileSync(join(folder, "in", name), content);
  }
  if (linked === undefined) return;
  renameSync(join(folder, "in", linked), join(folder, "volume"));
  symlinkSync(join(folder, "volume"), join(folder, "in", linked));
}

/** `json` is undefined if the command has nothing to show. */
export async function runOn<Json>(input: Input, ...command: string[]): Promise<{ code: number; json?: Json }> {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-"));
  try {
    save(input, folder);
    const paths = input.named?.map((name) => `in/${name}`) ?? ["in"];
    const { code, out } = await runIn(folder, [...command, ...paths, ...(input.options ?? []), "--json"]);
    return /^[[{]/.test(out) ? { code, json: JSON.parse(out) } : { code };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export function nameFindings(findings: readonly Finding[]): string[] {
  return [...new Set(findings.map(({ kind, severity, sids }) => `${kind} ${severity} [${sids.toSorted()}]`))].sort();
}

async function findElectedLeaders({ logs, named, ...rest }: Input): Promise<number[]> {
  const logNames = named?.filter((name) => logs.some((log) => log.name === name));
  const input = { ...rest, logs, others: {}, ...(logNames && { named: logNames }) };
  const { json = [] } = await runOn<{ outcome: { leader?: number } }[]>(input, "trace", "--list");
  return json.flatMap(({ outcome }) => outcome.leader ?? []);
}

export async function ask(input: Input): Promise<Answer> {
  const { code, json } = await runOn<Report>(input, "diagnose");
  const reports = json ? (json.ensembles ?? [json]) : [];
  const findings = reports
    .flatMap((one) => one.findings)
    .filter(({ kind }) => !["log-copy", "harmless"].includes(kind));
  const incidents = reports.flatMap((one) => one.incidents ?? []);
  const { leader = null, following = [], missing = [] } = json?.service ?? {};
  return {
    summary: {
      exitCode: code,
      reports: reports.length,
      leader,
      findings: nameFindings(findings),
      incidents: incidents
        .map(({ kind, fromMs, ms }) => `${kind} at ${formatTime(fromMs).slice(11)} for ${ms} ms`)
        .sort(),
      elected: await findElectedLeaders(input),
    },
    findings,
    serving: leader === null ? [] : [leader, ...following].sort(),
    missing,
  };
}
