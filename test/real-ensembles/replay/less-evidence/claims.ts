/** Collects what the commands say about logs, and finds the claims that the complete logs disprove. */
import { diagnose, explain, InputError, type Loss, type Run, table, traceLogs } from "../../../../src/index.ts";
import type { Leadership } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Logs } from "../support/trace-logs.ts";
import { type Life, parseTime } from "./cuts.ts";

export interface Answers {
  /** The trace of all elections. */
  readonly all: Run | undefined;
  readonly rows: readonly string[];
  /** By command, each on one line. */
  readonly texts: Readonly<Record<"table" | "explain" | "diagnose", string>>;
  readonly leaders: Readonly<Record<"trace" | "explain" | "diagnose", number | null | undefined>>;
  /** What `explain` says about all elections. */
  readonly history: string;
  readonly losses: readonly Loss[];
  /** NaN unless `explain` shows an election. */
  readonly electedMs: number;
  readonly service: Leadership | undefined;
}

export interface Truth {
  readonly whole: Answers;
  readonly lives: ReadonlyMap<number, readonly Life[]>;
  /** How many more voters can fail. */
  readonly spare: number;
}

/** To refuse the input is to say less. */
export async function orNothing<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

const toOneLine = (text = "") => text.replace(/\s+/g, " ");

export async function ask(files: Logs): Promise<Answers> {
  const { "zoo.cfg": _, ...logs } = files;
  const all = await orNothing(traceLogs(logs, { all: true }));
  const last = await orNothing(traceLogs(logs));
  const { service } = JSON.parse((await orNothing(diagnose(files, { format: "json" }))) ?? "{}");
  const rows = all ? (await table(all, { format: "markdown", full: true })).split("\n") : [];
  const texts = {
    table: toOneLine(rows.join(" ")),
    explain: toOneLine(last && (await explain(last, { brief: true }))),
    diagnose: toOneLine(await orNothing(diagnose(files))),
  };
  const { answer, others = [] } = JSON.parse(last ? await explain(last, { format: "json" }) : "{}");
  const elected = answer?.kind === "elected" ? last?.events.find(({ t }) => t >= answer.t) : undefined;
  const explained = Number(/^S(\d+) leads/.exec(texts.explain)?.[1]);
  const leaders = { trace: last?.result.leader, explain: explained, diagnose: service?.leader };
  const history = toOneLine(all && (await explain(all)));
  return { all, rows, texts, leaders, history, losses: others, electedMs: parseTime(timeOf(elected)), service };
}

const timeOf = (event: object | undefined) => (event && "at" in event ? String(event.at) : "");

const saysTwoLeaders = /LEADING at the same time|\b(lead|led|leaders?) at the same time/;
const saysOutage =
  /no (quorum|majority) follows it|In the end, clients can|The ensemble cannot serve clients|^\W*(No leader|There is no (working )?leader|The ensemble (is down|has no leader))/;
const promisesQuorum = /can tolerate (\d+)|just enough for a quorum|still ha(?:s|ve) a quorum/g;

function findCommands(pattern: RegExp, { texts }: Answers): string[] {
  return Object.entries(texts).flatMap(([command, text]) => (pattern.test(text) ? command : []));
}

export function findFalseClaims(said: Answers, truth: Truth): string[] {
  const { whole, spare } = truth;
  const claims = [
    ...findWrongAbsences(said, truth),
    ...findWrongSilences(said, whole),
    ...findWrongOutages(said, whole),
  ];
  if (whole.service?.leader) claims.push(...findCommands(saysOutage, said).map((command) => `${command}: an outage`));
  if (findCommands(saysTwoLeaders, whole).length > 0) return claims;

  claims.push(...findCommands(saysTwoLeaders, said).map((command) => `${command}: two leaders`));
  for (const [command, sid] of Object.entries(said.leaders)) {
    if (sid && !Object.values(whole.leaders).includes(sid)) claims.push(`${command}: S${sid} leads`);
  }
  for (const [words, count = 0] of said.texts.diagnose.matchAll(promisesQuorum)) {
    if (Number(count) > spare) claims.push(`diagnose: ${words}`);
  }
  return claims;
}

/** A server is off although it ran, or loses by its vote although it did not run. */
function findWrongAbsences(said: Answers, { lives }: Truth): string[] {
  const ran = (sid: number, fromMs: number, toMs: number) =>
    lives.get(sid)?.some((life) => life.fromMs < fromMs && toMs < life.toMs);
  const running = findOffCells(said).filter(({ sid, ms }) => ran(sid, ms - 500, ms + 1500));
  const claims = running.map(({ sid }) => `table: S${sid} is off`);
  const { electedMs } = said;
  for (const { sid, criterion } of electedMs ? said.losses : []) {
    if (criterion === "down" && ran(sid, electedMs - 500, electedMs)) claims.push(`explain: S${sid} is down`);
    const isCompared = ["peerEpoch", "zxid", "sid"].includes(criterion);
    if (isCompared && ran(sid, electedMs, electedMs - 1000) === false) claims.push(`explain: S${sid} lost the vote`);
  }
  return [...new Set(claims)];
}

/** A server is silent or frozen, although the complete logs do not show that. One that has crashed is silent too. */
function findWrongSilences(said: Answers, whole: Answers): string[] {
  const crashedLeaders = whole.all?.events.flatMap((event) =>
    event.type === "state" && event.from === "LEADING" && event.to === "DOWN" ? event.sid : [],
  );
  const downAtEnd = whole.all?.result.servers.flatMap(({ sid, state }) => (state === "DOWN" ? sid : []));
  const excused = [...findSilentServers(whole), ...(crashedLeaders ?? []), ...(downAtEnd ?? [])];
  return findSilentServers(said).flatMap((sid) => (excused.includes(sid) ? [] : `S${sid} is silent`));
}

function findSilentServers({ rows, history }: Answers): number[] {
  const [heading = [], ...body] = splitRows(rows);
  const inTable = heading.filter((_, column) => body.some((cells) => cells[column] === "silent"));
  const inText = history.match(/(S\d+(, | and | to |-)?)+ ((is|are) frozen|silent:)/g) ?? [];
  return [...new Set([...inTable, ...inText].join(" ").match(/\d+/g))].map(Number);
}

/** One server may notice the start or the end of an outage this much later than another. */
const outageSlackMs = 1500;

/** An outage has a length that none in the complete logs has. */
function findWrongOutages(said: Answers, whole: Answers): string[] {
  const real = listOutages(whole);
  const wrong = listOutages(said).filter(
    ({ ms, isLowerBound }) =>
      !real.some((one) => Math.abs(one.ms - ms) <= outageSlackMs || (isLowerBound && ms < one.ms)),
  );
  return wrong.map(({ ms }) => `an outage of ${ms} ms`);
}

export function listOutages({ history }: Answers): { ms: number; isLowerBound: boolean }[] {
  return Array.from(history.matchAll(/write for (at least )?([\d,]+) ms/g), ([, atLeast, ms = ""]) => ({
    ms: Number(ms.replaceAll(",", "")),
    isLowerBound: atLeast !== undefined,
  }));
}

function splitRows(rows: readonly string[]): string[][] {
  const toCells = (row: string) => row.split("|").map((cell) => cell.replaceAll("*", "").trim());
  return rows.filter((row) => row.startsWith("|")).map(toCells);
}

/** The servers that are off or down in a row with a time. `ms` is the start of that second. */
function findOffCells({ all, rows }: Answers): { sid: number; ms: number }[] {
  const [heading = [], ...body] = splitRows(rows);
  return body.flatMap((cells) => {
    const time = /\d\d:\d\d:\d\d/.exec(cells[1] ?? "")?.[0];
    const at = time && all?.events.map(timeOf).find((one) => one.includes(time));
    if (!at) return [];
    const ms = Math.floor(parseTime(at) / 1000) * 1000;
    const off = heading.filter((_, column) => /^(off|down)$/.test(cells[column] ?? ""));
    return off.map((name) => ({ sid: Number(/\d+/.exec(name)), ms }));
  });
}
