import { type Style, symbolsFor } from "../../core/render/style.ts";
import { widthOf, wrap } from "../../core/render/text-width.ts";
import { sanitize } from "../../core/text/strip-control-characters.ts";
import type {
  ResponseError,
  ServerStatus,
  StatusChange,
  StatusDocument,
  StatusNote,
  StopAnswer,
} from "./json-types.ts";
import type { StatusMessages } from "./messages.en.ts";
import { isServing } from "./query-servers.ts";
import { statusMessagesOf } from "./translations.ts";

export function renderStatus(status: StatusDocument, style: Style): string {
  const { chalk, width } = style;
  const messages = statusMessagesOf(style.messages.language, style.program);
  const paragraph = (sentences: readonly string[], colour = (line: string) => line) =>
    sentences.flatMap((sentence) => wrap(sentence, width)).map((line) => colour(line));
  const notes = (areHints: boolean) =>
    status.notes
      .filter(({ kind }) => hints.includes(kind) === areHints)
      .map((note) => describeNote(note, status, messages));
  const sections = [
    paragraph([summarize(status, messages)], chalk.bold),
    renderTable(status.servers, messages, style),
    paragraph([...describeFailures(status, messages), ...notes(false)]),
    paragraph(describeOutlook(status, messages)),
    paragraph(status.without ? describeStop(status.without, status, messages) : [], chalk.bold),
    paragraph(notes(true), chalk.dim),
  ];
  return `${sections.flatMap((lines) => (lines.length > 0 ? lines.join("\n") : [])).join("\n\n")}\n`;
}

/** Says in one line why the exit code is not 0 yet. */
export function describeObstacle(status: StatusDocument, messages: StatusMessages): string {
  const problems = status.notes.filter(({ kind }) => !hints.includes(kind));
  return [
    summarize(status, messages),
    ...describeFailures(status, messages),
    ...problems.map((note) => describeNote(note, status, messages)),
    ...(status.without ? describeStop(status.without, status, messages) : []),
  ].join(messages.space);
}

export function describeSkippedServers({ notes }: StatusDocument, messages: StatusMessages): string[] {
  return notes.flatMap((note) => (note.kind === "skipped" ? messages.skipped(note.sid, sanitize(note.file)) : []));
}

/** Each change of `status --watch` is one line that starts with the time. */
export function renderChanges(status: StatusDocument, style: Style): string {
  const messages = statusMessagesOf(style.messages.language);
  const time = status.at?.slice(11, 19) ?? "";
  const describe = (change: StatusChange) => {
    if (change.kind === "state") {
      const name = nameOf(change.address, status);
      const server = name === change.address ? name : `${name} (${change.address})`;
      return `${server}  ${change.from ?? "?"} ${symbolsFor(style.ascii).arrow} ${change.to ?? "?"}`;
    }
    const gap = change.kind === "leader" ? change.gap : null;
    // The range is printed in tenths of a second, rounded outwards.
    const max = gap?.maxMs == null ? null : Math.ceil(gap.maxMs / 100) / 10;
    const time = gap ? messages.gap(Math.floor(gap.minMs / 100) / 10, max) : "";
    return style.chalk.bold([describeLeader(status, messages), time].join(messages.space).trim());
  };
  return (status.changes ?? []).map((change) => `${time}  ${describe(change)}\n`).join("");
}

/** These report no problem, so they are printed last and dimmed. */
const hints: readonly StatusNote["kind"][] = [
  "not-asked",
  "no-sids",
  "new-epoch",
  "partition-delay",
  "maybe-tls",
  "same-server",
  "keeper",
];

/** Returns "S3", or the address if the sid is unknown or ambiguous. */
function nameOf(address: string, { servers }: StatusDocument): string {
  const sid = servers.find((server) => server.address === address)?.sid ?? null;
  return sid !== null && servers.filter((server) => server.sid === sid).length === 1 ? `S${sid}` : address;
}

function describeLeader(status: StatusDocument, messages: StatusMessages): string {
  const leaders = status.servers
    .filter(({ state }) => state === "LEADING")
    .map(({ address }) => nameOf(address, status));
  if (leaders.length > 1) return messages.severalLeaders(leaders);
  return leaders[0] === undefined ? messages.noLeader : messages.leader(leaders[0], status.epoch);
}

function summarize(status: StatusDocument, messages: StatusMessages): string {
  const { servers } = status;
  if (servers.every(({ error }) => error !== null)) return messages.nothingRead;
  if (servers.length === 1 && servers[0]?.state === "STANDALONE") return messages.standalone(servers[0].address);
  const serving = servers.filter(isServing).length;
  const count = serving > 0 ? messages.serving(serving, servers.length) : "";
  return [describeLeader(status, messages), count].join(messages.space).trim();
}

/** The address comes last, because it can be very long. */
function renderTable(servers: readonly ServerStatus[], { columns }: StatusMessages, { chalk }: Style): string[] {
  const head = [columns.sid, columns.state, columns.zxid, columns.address];
  const rows = servers.map(({ sid, state, zxid, address }) => [String(sid ?? "?"), state ?? "?", zxid ?? "-", address]);
  const widths = head.map((_, column) => Math.max(...[head, ...rows].map((row) => widthOf(row[column] ?? ""))));
  const align = (row: readonly string[] = []) =>
    row
      .map((cell, column) => `  ${cell}${" ".repeat((widths[column] ?? 0) - widthOf(cell))}`)
      .join("")
      .trimEnd();
  const lines = servers.map((server, index) => {
    const line = align(rows[index]);
    if (server.state === "LEADING") return chalk.green(line);
    return isServing(server) || server.state === "STANDALONE" ? line : chalk.red(line);
  });
  return [chalk.dim(align(head)), ...lines];
}

/** OpenSSL's error codes. An "alert" comes from the server, so it is about the client's certificate. */
const tlsCauses = [
  ["unknownCa", /SELF_SIGNED_CERT|UNABLE_TO_GET_ISSUER_CERT|UNABLE_TO_VERIFY_LEAF_SIGNATURE/],
  ["clientCertificate", /ALERT_(?:CERTIFICATE_REQUIRED|BAD_CERTIFICATE|CERTIFICATE_UNKNOWN|UNKNOWN_CA)$/],
] as const;

function describeError(names: readonly string[], error: ResponseError, messages: StatusMessages): string {
  const { kind, detail } = error;
  if (kind !== "tls" || detail === null) return messages.error(names, error);
  const [cause] = tlsCauses.find(([, codes]) => codes.test(detail)) ?? [];
  return cause ? messages.tls[cause](names, detail) : messages.error(names, error);
}

function describeFailures(status: StatusDocument, messages: StatusMessages): string[] {
  const causeOf = ({ state, error }: ServerStatus) => JSON.stringify([state, error]);
  const serverByCause = new Map(status.servers.map((server) => [causeOf(server), server]));
  const failures = [...serverByCause].flatMap(([cause, { state, error }]) => {
    const names = status.servers
      .filter((other) => causeOf(other) === cause)
      .map(({ address }) => nameOf(address, status));
    if (error) return describeError(names, error, messages);
    if (state === "NOT_SERVING") return messages.notServing(names);
    return state === "READ_ONLY" ? messages.readOnly(names) : [];
  });
  return status.servers.some(isRefusingAdminServer) ? [...failures, messages.adminServerOff] : failures;
}

function isRefusingAdminServer({ address, error }: ServerStatus): boolean {
  return address.includes("://") && error?.detail === "ECONNREFUSED";
}

function describeOutlook(status: StatusDocument, messages: StatusMessages): string[] {
  const { quorum, next } = status;
  if (!next || status.leader === null) return [];
  const count = quorum ? [messages.quorum(quorum)] : [];
  const seenVoters = status.servers.filter(({ state }) => state === "LEADING" || state === "FOLLOWING").length;
  if ((quorum?.serving ?? 0) > seenVoters) count.push(messages.countedByLeader);
  if (status.without) return count;
  const leader = nameOf(status.leader, status);
  const doubts = next.doubts.map((doubt) => messages.doubts[doubt]);
  if (next.outcome === "unknown") return [...count, [messages.noPrediction, ...doubts].join(messages.space)];
  const winner = next.sid === null ? (next.address ?? "") : `S${next.sid}`;
  const prediction = {
    elected: () => messages.elected(leader, winner, next.decidedBy ?? "lists", doubts.length > 0),
    tie: () => messages.tie(leader, next.candidates),
    "no-quorum": () => (quorum ? messages.noQuorum(leader) : messages.noWinner(leader)),
  }[next.outcome]();
  const caveat = doubts.length > 0 ? [[messages.uncertain, ...doubts].join(messages.space)] : [];
  return [...count, prediction, ...caveat];
}

function describeStop(answer: StopAnswer, status: StatusDocument, messages: StatusMessages): string[] {
  const { sids, addresses, keepsServing, election, doubts } = answer;
  const { stop } = messages;
  const names = [...sids.map((sid) => `S${sid}`), ...addresses];
  const reasons = doubts.map((doubt) => {
    if (doubt === "files-differ") return stop.filesDiffer((answer.files ?? []).map(sanitize));
    const reason = { ...messages.doubts, ...stop.doubts }[doubt];
    return [reason, stop.remedies[doubt] ?? ""].join(messages.space).trim();
  });
  if (answer.missing) reasons.unshift(stop.missing(answer.missing));
  if (keepsServing === null) return [stop.unknown(names), ...reasons];
  if (keepsServing) return [election ? stop.election(names) : stop.noElection(names), ...reasons];
  return [status.leader === null && election ? stop.notServing : stop.outage(names), ...reasons];
}

function describeUnseenLeader(sid: number | null, { servers }: StatusDocument, messages: StatusMessages): string {
  const sentences = [messages.leaderNotSeen(sid)];
  if (servers.some(({ state }) => state === "NOT_SERVING")) sentences.push(messages.leaderServesNo);
  return sentences.join(messages.space);
}

function describeNote(note: StatusNote, status: StatusDocument, messages: StatusMessages): string {
  const names = "addresses" in note ? note.addresses.map((address) => nameOf(address, status)) : [];
  switch (note.kind) {
    case "several-leaders":
      return messages.severalLeadersHint;
    case "standalone":
      return messages.notInEnsemble(names);
    case "other-leader":
      return messages.otherLeader(names);
    case "members-differ":
      return note.twoLeaders === undefined
        ? messages.membersDiffer
        : [messages.membersDiffer, messages.twoLeaders(note.twoLeaders)].join(messages.space);
    case "different-ensembles":
      return status.notes.some(({ kind }) => kind === "keeper")
        ? messages.keeperAndZooKeeper(note.addresses)
        : messages.differentEnsembles(note.addresses);
    case "lines-differ":
      return messages.linesDiffer(note.sid, names, note.lines);
    case "same-server":
      return messages.sameServer(note.addresses);
    case "keeper":
      return messages.keeper;
    case "members-mismatch":
      return messages.membersMismatch;
    case "duplicate-sid":
      return messages.duplicateSid(note.addresses);
    case "followers-missing":
      return messages.followersMissing(note.synced, note.followers);
    case "znodes-differ":
      return messages.znodesDiffer(names, note.nodes, note.usual, note.zxid);
    case "leader-not-seen":
      return describeUnseenLeader(note.sid, status, messages);
    case "files-differ":
      return messages.filesDiffer(note.files.map(sanitize));
    case "skipped":
      return messages.skipped(note.sid, sanitize(note.file));
    case "not-asked":
      return messages.notAsked(note.count);
    case "no-sids":
      return messages.noSids(note.refused);
    case "new-epoch":
      return messages.newEpoch;
    case "partition-delay":
      return messages.partitionDelay(note.ms);
    case "maybe-tls":
      return messages.maybeTls;
  }
}
