import { joinList, serverLabel } from "../../core/messages/format-server-lists.ts";
import { plural, pluralForm, servers } from "../../core/messages/grammar.en.ts";

const anyOf = (steps: readonly string[]) =>
  joinList(
    steps.map((step) => `"${step}"`),
    " or ",
  );

export const messages = {
  continue: "(Enter: continue, q: stop) ",
  screenKeys: "(Enter: continue, b: back, q: stop) ",
  onlyKeys: "Only these keys work here:",

  stillRunning: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "is", "are")} already running.`,
  crashFirst: (sids: readonly number[], step: string) =>
    `${servers(sids)} ${pluralForm(sids, "is", "are")} still running. Crash ${pluralForm(sids, "it", "them")} first: ${step}`,
  incompleteSplit: (step: string) =>
    `Every server needs a side. Name them all, or cut the first side off from all others: ${step}`,
  noLeader: "There is no leader now, so name a server by its number.",
  nothingToUndo: "There is no step to undo.",

  exercise: {
    prompt: (stepsLeft: number) => `${stepsLeft === 0 ? "No steps" : plural(stepsLeft, "step")} left> `,
    keys: "(h: hint, u: undo, r: try again, Enter: solution, s: skip, b: back, q: stop)",
    keysAtEnd: "(Enter: continue, r: try again, b: back, q: stop) ",
    usage: (examples: readonly string[]) => `Type a step such as ${anyOf(examples)}. (h: hint, u: undo)`,
    usageAfterMiss: "Type r to try again, u to undo your last step, or s to skip.",
    example: (step: string) => `For example: ${step}`,
    hint: (hint: string) => `Hint: ${hint}`,
    enterAgain: "Press Enter again to see a solution.",
    undone: "Undone. You are back here:",
  },

  play: {
    row: (row: number, total: number) => `Row ${row} of ${total} (Enter: next, ?: help, q: stop; or type a step) `,
    end: (example: string) => `The end. Add a step, such as "${example}" (u: undo, Enter: leave)> `,
    moreNotes: (example: string) => `Add a step, such as "${example}" (u: undo, Enter: more notes)> `,
    enterAgain: "Press Enter again to leave and get the command that repeats this run.",
    dropped: (count: number, isAll: boolean) =>
      `Your step replaces ${isAll ? "the scenario's steps" : plural(count, "later step")}. Type u to undo that.`,
    waits: "Your step cannot go here, so it waits for the remaining rows.",
    noCommand: (lastRow: number) => `No command could repeat a run with that step here. Go to row ${lastRow} first.`,
    noneRuns: (example: string) => `No server runs yet. Start one first, as in "${example}".`,
    askLater: (lastRow: number) => `This part of the run cannot be explained on its own. Go to row ${lastRow} first.`,
    nothingToExplain: "No server has started yet, so there is nothing to explain.",
    values: (label: string, values: readonly string[]) => `${label}: ${values.join(", ")}`,
    sides: (sides: readonly (readonly number[])[]) => `The network is split: ${sides.map(serverLabel).join(" | ")}`,
    noRoom: "The window is too narrow for the zxids that the servers have now.",
    help: [
      "Steps: fail 1, start 1, pause 1, resume 1, partition 1/2,3, heal, write, wipe 1",
      "Questions: who leads? why not S1? what is an epoch?",
      "Keys: Enter (next), b (back), a row's number, u (undo a step), q (stop)",
    ],
    notUnderstood: "That line was not understood. Type ? to see the steps, questions and keys.",
    noMatch: "Nothing matches that question well. Type ? to see what you can ask.",
    tryIt: 'Nothing matches well. To see what would happen, type a step such as "fail 1".',
    otherProtocol: "This run is not ZooKeeper's own election, so that answer may not apply here.",
    more: (command: string) => `More: ${command}`,
    fromPipe: "A scenario from a pipe takes no more steps. Save it to a file first.",
    repeat: "To repeat this run:",
  },
};

export type PromptMessages = typeof messages;
