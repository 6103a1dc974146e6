// Writes a log that imitates `docker compose logs` for five servers: one recorded election per day.
import { closeSync, openSync, readdirSync, readFileSync, writeSync } from "node:fs";

const recording = new URL("../../../../fixtures/logs/rejoin-established/", import.meta.url);

/** Writes at least `bytes` bytes to `file`, with `clientLines` lines about clients after each recorded entry. */
export function writeMixedLog(file, bytes, clientLines) {
  const day = buildMixedDay(clientLines);
  const out = openSync(file, "w");
  let written = 0;
  for (let count = 0; written < bytes; count++) {
    const date = new Date(Date.UTC(2000, 0, 1 + count)).toISOString().slice(0, 10);
    written += writeSync(out, raiseEpochs(day.replaceAll("2026-11-22", date), count));
  }
  closeSync(out);
}

/** Raises all epochs in a log by `increment`, so that different days have no identical lines. */
function raiseEpochs(text, increment) {
  const higherBy = (step) => (_, before, digits) => `${before}0x${(BigInt(`0x${digits}`) + step).toString(16)}`;
  const zxids = /(n\.zxid:|proposed zxid=|highest zxid is |from (?:the )?leader |processed zxid: )0x([\da-f]+)/g;
  return text
    .replace(/(n\.peerEpoch:)0x([\da-f]+)/g, higherBy(BigInt(increment)))
    .replace(zxids, higherBy(BigInt(increment) << 32n));
}

/** Merges the servers' logs by time, and adds `clientLines` client lines after each entry. */
function buildMixedDay(clientLines) {
  const lines = readdirSync(recording)
    .filter((name) => name.endsWith(".log"))
    .flatMap((name) => linesOf(readFileSync(new URL(name, recording), "utf8"), /\d/.exec(name)?.[0]));
  lines.sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0));
  return lines.map(({ text, at, sid }) => text + buildClientLines(at, sid, clientLines)).join("");
}

/** Splits a log into entries, each with its stack trace, and adds the Compose prefix. */
function linesOf(text, sid) {
  return text.split(/\n(?=\d{4}-)/).map((entry) => {
    const prefixed = entry.trimEnd().replaceAll(/^/gm, `zoo${sid}-1  | `);
    return { text: `${prefixed}\n`, at: entry.slice(0, 23), sid };
  });
}

function buildClientLines(at, sid, clientLines) {
  const line = (count) =>
    `zoo${sid}-1  | ${at} [myid:${sid}] - INFO  [ProcessThread(sid:${sid} cport:-1)::PrepRequestProcessor@${600 + count}] - Got user-level KeeperException when processing sessionid:0x${sid}0000a1b2c${count} type:create cxid:0x${count} zxid:0x10000${count} txntype:-1 reqpath:n/a Error Path:/app/lock Error:KeeperErrorCode = NodeExists for /app/lock\n`;
  return Array.from({ length: clientLines }, (_, count) => line(count)).join("");
}
