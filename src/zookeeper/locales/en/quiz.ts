import { duration, list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Support } from "../../../trace/cluster/quorum.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { DecisionTiming, LearnerDataOutcome, Mistake } from "../../teaching/questions/question.ts";

/** A vote that comes, written out; `election`: where its sender is in another one than who hears it. */
interface HeardText {
  readonly from: number;
  readonly vote: string;
  readonly election: { readonly epoch: number; readonly isNewer: boolean } | undefined;
}

const times = (count: number) => ["never", "once", "twice"][count] ?? `${count} times`;

/** Those that come from the same election together. */
function heardTexts(heard: readonly HeardText[]): string {
  const groups = groupBy(heard, ({ election }) => String(election?.epoch));
  const texts = groups.map((group) => {
    const [{ election }] = group;
    const votes = list(group.map(({ from, vote }) => `${vote} from S${from}`));
    if (!election) return votes;
    return `${votes}, which ${pluralForm(group, "is", "are")} ${election.isNewer ? "already" : "still"} in election ${election.epoch}`;
  });
  return texts.join("; ");
}

/** Everything that the quiz says, in English. The other languages have the same keys. */
export const en = {
  /** @param of absent: there is always another one */
  progress: (number: number, of: number | undefined, right: number | undefined) =>
    `Question ${number}${of === undefined ? "" : ` of ${of}`}${right === undefined ? "" : `, ${right} right so far`}`,
  board: "So far",

  vote: (sid: number, holds: string, election: number | undefined, hasQuorum: boolean, heard: readonly HeardText[]) => {
    const where = election === undefined ? "" : `, in election ${election}`;
    const already = hasQuorum ? ", as more than half do, and waits for a better one" : "";
    return `S${sid} holds ${holds}${where}${already}. Then it hears ${heardTexts(heard)}. What does S${sid} vote now?`;
  },
  /** @param votes where the board has no room for them */
  leader: (leads: number | undefined, votes: readonly string[]) => {
    const now = leads === undefined ? "" : `S${leads} leads now. `;
    return `${now}${votes.length === 0 ? "" : `The votes are ${list(votes)}. `}Who leads in the end?`;
  },
  needed: (voters: number, up: number) =>
    `${plural(voters, "server")} ${pluralForm(voters, "is", "are")} configured, ${up} of them ${pluralForm(up, "is", "are")} up. How many votes does a leader need?`,
  decision: (sid: number, { have, of, unit }: Support) =>
    `S${sid} counts the votes of ${have} of ${of} ${unit === "votes" ? "servers" : "groups"} for itself. When does it become the leader?`,
  epoch: (leader: number, accepted: number) =>
    `S${leader} is elected. The newest epoch that it or its followers know is ${accepted}. Which epoch begins now?`,
  clock: (
    sid: number,
    was: number,
    changes: number,
    newer: { readonly sid: number; readonly electionEpoch: number } | undefined,
  ) =>
    `S${sid} was in election ${was} (n.round in logs) and then began to look for a leader. Since then it has ${newer ? `heard S${newer.sid}, which is in election ${newer.electionEpoch}` : `changed its vote ${times(changes)}`}. In which election is S${sid} now?`,
  data: (sid: number, leader: number, own: string, leaders: string) =>
    `S${sid} comes to follow S${leader}. The last write of S${sid} is ${own}, that of S${leader} is ${leaders}. What happens to the data of S${sid}?`,
  lastWrite: (
    failed: number,
    leader: number,
    writes: readonly { readonly sids: readonly number[]; readonly zxid: string }[],
  ) =>
    `When leader S${failed} failed, the last write was ${list(writes.map(({ sids, zxid }) => `${zxid} on ${servers(sids)}`))}. Which is the last one when S${leader} leads?`,

  nobody: "nobody",
  moment: (moment: DecisionTiming, of: number, waitMs: number) =>
    ({
      "at-once": "at once",
      "after-wait": `${duration(waitMs)} later, if no better vote comes`,
      "all-voted": `when all ${of} have voted`,
    })[moment],
  fate: (fate: LearnerDataOutcome, sid: number, leader: number) =>
    ({
      gets: "it gets the writes that it lacks",
      copies: "it gets a copy of everything (a snapshot)",
      drops: `it drops what S${leader} does not have`,
      keeps: "it stays as it is; only new writes come",
      gives: `S${leader} takes over the newer writes of S${sid}`,
    })[fate],

  prompt: (keys: readonly string[]) => `${keys.join(", ")}? (Enter: show the answer, q: stop) `,
  unknownKey: (keys: readonly string[]) => `Type ${keys.slice(0, -1).join(", ")} or ${keys.at(-1)}.`,
  right: (answer: string) => `Right: ${answer}.`,
  wrong: (answer: string) => `No: ${answer}.`,
  shown: (answer: string) => `The answer: ${answer}.`,
  score: (right: number, of: number) => `${right} of ${of} right.`,
  key: "Answers",
  nothing: "There is no election here to ask about. Let the leader fail: --fail, and its sid.",
  noAnswer: "no answer",
  see: (command: string) => `See it happen: ${command}`,
  thisOne: "And this election:",
  more: "More questions, always new ones: zk-elect quiz --random",

  /** Why the vote wins that was just named, or another one: the first number in which they differ. */
  /** Several reasons as one. */
  reasons: (texts: readonly string[]) => texts.join("; "),
  wins: (winner: string | undefined, over: readonly { readonly vote: string; readonly sign: string }[]) =>
    `${winner ?? "it"} wins over ${list(over.map(({ vote, sign }) => `${vote} (${sign})`))}`,
  /** Everything that it heard was of an older election, or no better. */
  older: (sid: number) =>
    `S${sid} ignores votes of older elections, and keeps its own against those that are not better`,
  /** Votes are held against each other anew when a newer election begins. */
  anew: (sid: number, election: number, initial: string) =>
    `Election ${election} is newer, so S${sid} begins anew in it, with its first vote, ${initial}`,
  because: {
    stays: (leader: number) => `S${leader} was there first, and stays the leader until it fails or loses its majority`,
    noMajority: (need: number, of: number) => `${need} of ${of} votes are needed, and no vote gets them`,
    elected: (winner: string) => `${winner} is the best vote of those who look for a leader`,
    enough: (leader: number) => `more than half come to vote for S${leader}`,
    unheard: (leader: number, sids: readonly number[]) =>
      `S${leader} has enough votes; the better ${pluralForm(sids, "vote", "votes")} of ${servers(sids)} ${pluralForm(sids, "does", "do")} not get through in time`,
    needed: (need: number, of: number) => `more than half of ${of} is ${need}, whoever is up`,
    decision: (waitMs: number) =>
      `it has enough votes, and still waits ${duration(waitMs)}, since a better one may be on its way`,
    epoch: (accepted: number) => `one more than the newest epoch that any of them knows, ${accepted}`,
    clock: (newer: boolean): string =>
      newer
        ? "a server that hears of a newer election goes over to it"
        : "it goes up by one when a server begins to look, and not with its votes",
    data: (fate: LearnerDataOutcome, leader: number) =>
      fate === "drops"
        ? `only the log of leader S${leader} counts, and who follows cuts off what it alone has`
        : fate === "copies"
          ? `S${leader} no longer has all of these writes one by one`
          : `S${leader} sends those who follow what they lack`,
    lastWrite: "the new leader keeps all that its own log has, and nothing else",
  },

  /** Said to whoever makes that mistake. */
  mistakes: {
    "largest-sid": "You went by the larger id. It decides only between equal epochs and equal last writes.",
    "zxid-alone": "You went by the last write alone. Where it is the same, the larger id wins.",
    "epoch-ignored": "You left out the epoch. It is compared first, before the last write.",
    clock: "You went by the newer election. Its number only says which election a vote belongs to; nobody wins by it.",
    "held-vote": "You kept the vote that it held. In a newer election a server begins with its first vote, for itself.",
    "older-election": "You took votes of different elections for equal. A vote of an older election is ignored.",
    "at-once": "A majority does not end it at once. For 200 ms a better vote can still win.",
    "all-needed": "Not all have to vote: more than half of all servers are enough.",
    "those-up": "You counted only the servers that are up. More than half of all configured ones are needed.",
    "half-is-enough": "Half is not more than half. Two halves could both elect a leader.",
    takeover: "A better vote does not remove a leader. Who comes later follows the leader that is there.",
    "old-leader-stays":
      "A leader that fewer than half can reach goes on for a while, but it can confirm no write, and has to give up.",
    "epoch-stays": "Each new leader begins a new epoch, so that its writes are newer than all before.",
    "epoch-is-clock": "That is the number of the election (n.round in logs), which is another number than the epoch.",
    "epoch-per-vote": "The number does not go up with each vote, only when a server begins to look for a leader.",
    "clock-stays": "A server that begins to look for a leader begins another election, and its number goes up.",
    "clock-counts-up": "It does go up by one at first; then the server goes over to the newest election it hears of.",
    "learner-keeps": "All logs become the same as that of the leader, so that no two servers ever disagree.",
    "learner-gives": "A leader never takes over writes of others. What only the newcomer has is dropped.",
    "all-copied": "A copy of everything is sent only where the leader no longer has the missing writes one by one.",
    "one-by-one": "A leader keeps only its latest writes one by one. Who lacks more gets a copy of everything.",
    "newest-write-stays":
      "A write that none of those who elect the new leader has is lost. It had never been confirmed to a client.",
    "only-committed-stay":
      "The new leader cannot tell which writes were confirmed, and need not: it keeps its whole log.",
  } satisfies Record<Mistake, string>,

  /** @param other a server that it does not depend on: how changes are written */
  open: (sid: number, other: number) =>
    `Now change it yourself: one change, and S${sid} leads. Which? (A last write is written ${other}.zxid=5, an epoch ${other}.epoch=2; ${other}.up or ${other}.down; who starts when: start=1+2,3)`,
  openPrompt: "Your change? (Enter: show one, q: stop) ",
  openRight: (sid: number, change: string) => `Right: with ${change} S${sid} leads.`,
  openWrong: (change: string, leader: number | null) =>
    `No: with ${change} ${leader === null ? "nobody leads" : `S${leader} leads`}. Try again.`,
  openSeveral: (changes: number) => `These are ${changes} changes. One is enough: try again.`,
  openSmallest: (sid: number, change: string) => `For example ${change}: then S${sid} leads.`,
};

/** What a language must provide. */
export type QuizMessages = typeof en;
