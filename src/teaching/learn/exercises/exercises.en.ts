import type { ExerciseId } from "./exercises.ts";

export interface ExerciseText {
  readonly situation: string;
  /** It is repeated after each step, so it must be clear without the situation. */
  readonly task: string;
  readonly hint: string;
  /** Why it worked. It must be true of every solution. */
  readonly rule: string;
}

export type ExerciseMessages = Readonly<Record<ExerciseId, ExerciseText>>;

export const messages: ExerciseMessages = {
  noMajority: {
    situation: "S5 leads five servers. Now you decide which of them fail.",
    task: "Stop the service without crashing S5.",
    hint: "A leader needs a majority, counting itself. How many of five are too few?",
    rule: "Two of five are not a majority, so even a healthy leader has to give up. It checks its majority every 2 seconds.",
  },
  newerData: {
    situation: "S1 to S5 have the zxids 7, 8, 7, 9 and 8. Only S2 is running.",
    task: "Start two more servers so that S2 wins.",
    hint: "Which servers have a worse vote than (2, 8)? Compare the zxids, and then the sids.",
    rule: "S2 had a higher zxid than S1 and S3, and the zxid counts before the sid.",
  },
  whenElections: {
    situation: "Three servers have the same data, and S1 leads.",
    task: "Make S3 the leader in three steps, without crashing S1.",
    hint: "S3 would win an election. What makes a healthy leader give up?",
    rule: "A leader that loses its majority gives up, and must compete in the next election. S3 had the same data as S1, so its higher sid won.",
  },
  startOrder: {
    situation: "Of five new servers, only S1 is running.",
    task: "Start the other four in an order that makes S4 the leader.",
    hint: "The first three servers elect the leader. Who must be among them, and who must not?",
    rule: "S4 has the highest sid in the first majority, and later servers follow the leader that they find.",
  },
  observers: {
    situation: "S3 leads five servers, of which S4 and S5 are observers.",
    task: "Crash three servers, and keep S3 as the leader.",
    hint: "Only voters count towards the majority. How many of them does S3 need?",
    rule: "Observers do not count, so two of the three voters are still a majority.",
  },
  epochFirst: {
    situation: "Three servers have the same data, and S3 leads. All are in epoch 1.",
    task: "Make S1 the leader in three steps.",
    hint: "S1 loses every tie, so it needs a higher epoch than its rival. Let a new epoch begin while that rival is down.",
    rule: "S1 took part in epoch 2 while S3 was down, and the higher epoch beats the higher sid.",
  },
  tooLate: {
    situation:
      "S1 to S5 have the zxids 8, 8, 9, 8 and 9. Only S4 is running. Each step begins after the wait has ended.",
    task: "Start the other four in an order that makes S4 the leader.",
    hint: "Two servers have a better vote than S4. Can the election end without them?",
    rule: "S3 and S5 have better votes, but a vote that comes after the wait changes nothing. Lesson 7 explains what becomes of their write 9.",
  },
  followerReturns: {
    situation: "S1 leads. S3 is down, and has missed the write 1:9.",
    task: "Make S3 the leader in two steps.",
    hint: "S3 cannot win while it lacks a write. Who can give it that write?",
    rule: "S3 caught up before the election, so the zxids were equal, and its higher sid won.",
  },
  confirmedSurvives: {
    situation: "Three servers all have zxid 1:8. S3 leads, and S2 is down.",
    task: "Make S1 the leader in three steps.",
    hint: "S1 needs newer data than S2, and S2 must get no chance to catch up.",
    rule: "In the new majority, only S1 had the acknowledged write, so S1 won and the write survived.",
  },
  splitBrain: {
    situation: "Five servers have the same data, and S5 leads.",
    task: "Make S3 the leader with one split of the network.",
    hint: "S3 needs a majority on its side, and no server there may have a better vote.",
    rule: "Only the side with a majority can elect a leader, and S3 has the highest sid there.",
  },
  consistencyFirst: {
    situation: "S5 leads five servers. They survive any one crash, and any split into two sides.",
    task: "Stop the service with one crash and one split.",
    hint: "A side needs three running servers. How can you divide four so that neither side has three?",
    rule: "Four servers are running, but neither side has three of the five, so both stop serving.",
  },
  growByTwo: {
    situation:
      "S3 leads, and you are adding S4 and S5. They and S1 have the new list of five. S2 and S3 still have the old list of three.",
    task: "Get two leaders with one split of the network.",
    hint: "One side needs two servers with the old list, and the other needs three with the new list.",
    rule: "S2 and S3 are two of the old three, and S1, S4 and S5 are three of the new five. These majorities share no server, so both leaders can commit writes.",
  },
};
