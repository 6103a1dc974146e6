/** Run `npm run test:real` after a change: `test/suites/real/procedures` follows these steps on real servers. */

import { pluralForm } from "../../../core/messages/grammar.en.ts";
import { formatShellCommand } from "../../../core/text/shell-quote.ts";
import type { ReasonToCompare, UnsafeVoter } from "../model/start-order.ts";
import { advice, command } from "./advice.ts";
import type { Names } from "./names.ts";
import { askForDisks, backUp, cautionIfWiped } from "./save-data.en.ts";
import { askMode } from "./steps.en.ts";

const losses: Record<UnsafeVoter["why"], string> = {
  emptied: "started without data",
  older: "started with less data than before",
  "no-folder": "may have lost the data folder",
  "full-disk": "may have lost writes on a full disk",
};

const reasons: Record<ReasonToCompare, string> = {
  elected:
    "Such a server may have helped to elect a leader, whose data would replace any newer data on a server that returns.",
  damaged: "A server with data cannot return.",
  "none-intact": "No voting server is known to have all its data.",
  unclear: "The input does not show which servers can safely form a quorum.",
};

export const startOrderMessages = {
  /** A repair can let the servers elect a leader, so the reader must know of the order before the fixes. */
  readFirst: "Before you start or repair a server, read the start order below.",
  heading: (why: string) => `Start order: a plain start can lose writes. ${why}`,
  loss: (why: UnsafeVoter["why"], sids: readonly number[], names: Names) => `${names.of(sids)} ${losses[why]}.`,
  disksDiffer: "Some servers lack writes that others have on their disks.",
  startNone: (why: ReasonToCompare) => `Do not start or restart any server yet. ${reasons[why]}`,
  checkNoLeader: advice`If a server leads by now (${askMode}), repeat this diagnosis with new logs of all servers instead.`,
  onlyWithoutLeader: advice`Check that no server leads (${askMode}). These steps are only for an ensemble that is down.`,
  stop: (sids: readonly number[], names: Names) =>
    `Stop ${names.of(sids)}, if running, and prevent an automatic restart.`,
  stopAll: "Stop all servers, and prevent an automatic restart.",
  repair:
    "Make the repairs in the fixes above, but start no server yet. Where a fix restarts a server, only stop that server.",
  startKept: (sids: readonly number[], names: Names) =>
    `Check that ${names.of(sids)} still ${pluralForm(sids, "has its", "have their")} data (version-2). Start ${names.of(sids)}, if not running.`,
  startOnly: (sids: readonly number[], names: Names) => `Start only ${names.of(sids)}, if not running.`,
  recoverDisks: (sids: readonly number[], names: Names) =>
    `Some writes may be only on the ${pluralForm(sids, "disk", "disks")} of ${names.of(sids)}, so try to get that data back. Start each server that has all its data again. A backup does not count.`,
  add: (sids: readonly number[], quorum: number, names: Names) =>
    `Check that at least one server runs, and that none has failed to start. While fewer than ${quorum} voting servers run, start one more of ${names.of(sids)}, one at a time. Start no more than that.`,
  startRest: "Wait up to 5 minutes for a leader. Once there is one, start the remaining servers one at a time.",
  otherwise: "If a check fails or no leader is elected, start no further server, and compare the data:",
  save: backUp("every server"),
  compare: (names: Names) => advice`${askForDisks(names, undefined)} Follow that report.`,
  askDisks: (inputs: readonly string[]) =>
    advice`Start the servers only as the data directories allow: ${command(formatShellCommand(["explain", ...inputs]))}`,
  ifWiped: cautionIfWiped,
  /** Before a step whose wording is fixed. */
  keepOrder: "Start or restart servers only as the start order below allows.",
  repairFirst:
    "First follow the fix in this report that saves the data of every server, and start or restart no server until then: a start could overwrite the only copy of some writes.",
};
