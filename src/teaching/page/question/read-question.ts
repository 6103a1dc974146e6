/** Turns the form into the flags of `simulate`, and reads them as the command line does. Part of the engine. */
import { InputError, type LocatedError, orRefusal, unlessRefused } from "../../../core/errors/input-error.ts";
import { quote } from "../../../core/errors/quote-value.ts";
import { formatErrorCode } from "../../../core/messages/format-error.ts";
import { createMessageLookup, type Language } from "../../../core/messages/languages.ts";
import { errorMessagesOf } from "../../../core/messages/translations.ts";
import { formatValueNotice, isValueNotice, type ValueNotice } from "../../../core/messages/value-notes.ts";
import { applyFlags, type ScenarioFlags, type StepFlag } from "../../../core/scenario/flags/apply-flags.ts";
import { parseFlags, toAsciiPunctuation } from "../../../core/scenario/flags/parse-flags.ts";
import { flagsToArgv } from "../../../core/scenario/flags/to-flags.ts";
import type { Cluster } from "../../../core/scenario/model/cluster.ts";
import { unknownEpoch, unknownZxid } from "../../../core/scenario/model/defaults.ts";
import type { Description } from "../../../core/scenario/model/description.ts";
import { normalizeAnyValues } from "../../../core/scenario/normalize/normalize.ts";
import { serializeCluster } from "../../../core/scenario/normalize/to-json.ts";
import { planSteps } from "../../../core/scenario/plan/plan-steps.ts";
import { validateScenario } from "../../../core/scenario/plan/validate-scenario.ts";
import { findScenarioNotices } from "../../../core/scenario/warnings.ts";
import { findLeaderBefore } from "../../../core/simulation/simulate.ts";
import { formatShellCommand } from "../../../core/text/shell-quote.ts";
import { isQuorum, supportOf } from "../../../core/trace/cluster/quorum.ts";
import { counterOf, epochOf } from "../../../core/zxid.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";
import {
  type Entry,
  fails,
  isOff,
  leads,
  type OwnQuestion,
  sidsWhere,
  type ValueField,
  valueFields,
} from "./question.ts";

const messagesOf = createMessageLookup({ en, "zh-CN": zhCN });

export interface Reading {
  readonly command: string;
  /** The scenario. Undefined if the question is refused. */
  readonly description: unknown;
  /** The reasons for the refusal, or else the notes. */
  remarks(language: Language): Remark[];
  /** The notes for a user who watches the run. Unlike `remarks`, they may give the result away. */
  notesOnRun(language: Language): Remark[];
}

/** Without a place, it concerns the whole question. */
export interface Remark {
  readonly text: string;
  readonly sid?: number | undefined;
  readonly field?: keyof Entry | undefined;
}

export function readQuestion({ count, entries: all, isInTurn }: OwnQuestion): Reading {
  const entries = all
    .slice(0, count)
    .map(({ zxid, epoch, role }) => ({ zxid: toAsciiPunctuation(zxid), epoch: toAsciiPunctuation(epoch), role }));
  const command = formatShellCommand(["simulate", ...flagsToArgv(toFlags(entries, isInTurn), {})]);
  const fitsFlags = entries.every((entry) => valueFields.every((field) => isOneValue(field, entry[field])));
  const read = fitsFlags ? orRefusal(() => readEntries(entries, isInTurn)) : undefined;
  if (!read || read instanceof InputError) {
    const ofFields = findWrongFields(entries, isInTurn);
    const faults = read && ofFields.length === 0 ? read.faults : ofFields;
    const remarks = (language: Language) => faults.flatMap((error) => describeError(error, entries, language));
    return { command, description: undefined, remarks, notesOnRun: () => [] };
  }
  const remarks = (language: Language) => [
    ...describePoints(entries, read.cluster, language),
    ...read.notices.map((notice) => describeNotice(notice, entries, language)),
  ];
  const notesOnRun = (language: Language) => [...remarks(language), ...describeTooFew(entries, read.cluster, language)];
  return { command, description: serializeCluster(read.cluster), remarks, notesOnRun };
}

function readEntries(entries: readonly Entry[], isInTurn: boolean) {
  const planned = planSteps(withSidsAsLines(applyFlags(undefined, toFlags(entries, isInTurn))), {});
  const cluster = validateScenario(planned, {}, findLeaderBefore);
  return { cluster, notices: findScenarioNotices(planned, cluster).filter(isValueNotice) };
}

function toFlags(entries: readonly Entry[], isInTurn: boolean): ScenarioFlags {
  const leaders = sidsWhere(entries, leads);
  const off = sidsWhere(entries, isOff);
  const failing = sidsWhere(entries, fails);
  const starting = leaders.length === 0 ? sidsWhere(entries, (entry) => !isOff(entry)) : [];
  const steps: StepFlag[] = [];
  if (starting.length > 0) steps.push({ flag: "start", text: starting.join(isInTurn ? "," : "+") });
  if (failing.length > 0) steps.push({ flag: "fail", text: failing.join() });
  return {
    servers: String(entries.length),
    zxid: listValues(entries, "zxid"),
    epoch: listValues(entries, "epoch"),
    leader: leaders.join() || undefined,
    // `--start` already leaves the other servers off.
    down: off.length > 0 && starting.length === 0 ? off.join() : undefined,
    steps,
  };
}

const unknownValues = { zxid: unknownZxid, epoch: unknownEpoch };

/** An empty column keeps the default. Beside given values, an empty field is unknown. */
function listValues(entries: readonly Entry[], field: ValueField): string | undefined {
  const texts = entries.map((entry) => entry[field]);
  return texts.some(Boolean) ? texts.map((text) => text || unknownValues[field]).join() : undefined;
}

/** In a flag, a field such as "8, 7" would give a value to the next server. */
function isOneValue(field: ValueField, text: string): boolean {
  const values = unlessRefused(() => parseFlags({ [field]: text })[field]);
  return text === "" || (values?.length === 1 && !/[,=]/.test(text));
}

/** In `simulate`, one fault can hide another. So each value is read among zeros, and the roles without any values. */
function findWrongFields(entries: readonly Entry[], isInTurn: boolean): LocatedError[] {
  const ofValues = entries.flatMap((_, at) => valueFields.flatMap((field) => findValueErrors(entries, at, field)));
  const withoutValues = entries.map(({ role }) => ({ zxid: "", epoch: "", role }));
  return [...ofValues, ...listFaults(() => readEntries(withoutValues, isInTurn))];
}

function findValueErrors(entries: readonly Entry[], at: number, field: ValueField): LocatedError[] {
  const text = entries[at]?.[field] ?? "";
  if (text === "") return [];
  const place = { path: `--${field}`, line: at + 1 };
  const expected = field === "zxid" ? "zxid" : "anyInteger";
  if (!isOneValue(field, text)) return [{ ...place, fault: ["expected", [expected], ["written", quote(text)]] }];
  const amongZeros = entries.map((_, index) => (index === at ? text : "0"));
  const flags = { servers: String(entries.length), [field]: amongZeros.join() };
  const errors = listFaults(() => normalizeAnyValues(planSteps(applyFlags(undefined, flags), {}), {}));
  return errors.map(({ fault }) => ({ ...place, fault }));
}

function listFaults(read: () => unknown): readonly LocatedError[] {
  const result = orRefusal(read);
  return result instanceof InputError ? result.faults : [];
}

/** An error names only its flag. The form has a line for each server, so an error's line tells the server. */
function withSidsAsLines(description: Description): Description {
  const place: Description["place"] = (path, key) => {
    const [field, index] = path;
    const line = field === "servers" && typeof index === "number" && { line: index + 1 };
    return { ...description.place(path, key), ...line };
  };
  return { ...description, place };
}

/** The reason stands next to each field that it concerns. */
function describeError(error: LocatedError, entries: readonly Entry[], language: Language): Remark[] {
  const { path, line, fault } = error;
  const messages = messagesOf(language);
  const leaders = sidsWhere(entries, leads);
  if (fault[0] === "guessDecides") {
    const { field, sids } = fault[1];
    const startingToFail = leaders.length === 0 ? sidsWhere(entries, fails) : [];
    const reason = messages.missingValues(field, sids);
    const wordFor = (sid: number) => (startingToFail.includes(sid) ? messages.orChooseOff(reason, sid) : reason);
    return sids.map((sid) => ({ text: wordFor(sid), sid, field }));
  }
  if (path === "--leader" && leaders.length > 1)
    return leaders.map((sid) => ({ text: messages.severalLeaders(leaders), sid, field: "role" }));
  const text = wordError(error, entries, language);
  if (line !== undefined) return [{ text, sid: line, field: valueFields.find((name) => path === `--${name}`) }];
  const hasRole = { "--leader": leads, "--fail": fails, "--down": isOff }[path ?? ""];
  return [{ text, sid: hasRole && sidsWhere(entries, hasRole).at(-1), field: "role" }];
}

function wordError({ path, line, fault }: LocatedError, entries: readonly Entry[], language: Language): string {
  const messages = messagesOf(language);
  const zxid = entries[(line ?? 0) - 1]?.zxid ?? "";
  if (fault[0] === "allDown") return messages.allDown;
  if (path === "--zxid" && fault[0] === "expected" && /^[\da-f]{1,16}$/i.test(zxid)) return messages.bareHex(zxid);
  return formatErrorCode(fault, errorMessagesOf(language));
}

/** A zxid such as 7.5 may look like a number between 7 and 8. */
function describePoints(entries: readonly Entry[], { servers }: Cluster, language: Language): Remark[] {
  return servers.flatMap(({ sid, zxid }): Remark[] => {
    const typed = entries[sid - 1]?.zxid ?? "";
    if (!/^\d+\.\d+$/.test(typed)) return [];
    return [{ text: messagesOf(language).point(typed, epochOf(zxid), counterOf(zxid)), sid, field: "zxid" }];
  });
}

function describeTooFew(entries: readonly Entry[], { servers }: Cluster, language: Language): Remark[] {
  const running = sidsWhere(entries, (entry) => !fails(entry) && !isOff(entry));
  const support = supportOf({ servers }, running);
  return isQuorum(support) ? [] : [{ text: messagesOf(language).tooFew(support.have, support.of, support.need) }];
}

function describeNotice(notice: ValueNotice, entries: readonly Entry[], language: Language): Remark {
  const text = formatValueNotice(notice, language);
  switch (notice.kind) {
    case "assumed-values":
      return { text, sid: notice.sids[0], field: notice.field };
    case "followers-ahead":
      return { text, sid: notice.sids[0], field: notice.by };
    case "missing-hex-prefix":
      return { text, sid: sidsWhere(entries, ({ zxid }) => zxid === notice.zxid)[0], field: "zxid" };
    case "sids-as-epochs":
      return { text: messagesOf(language).sidAsEpoch(notice.first), sid: Number(notice.first.sid), field: "zxid" };
  }
}
