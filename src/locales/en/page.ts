/** What the page that plays says beside the film. */
export const en = {
  /** The language's own name, for the switch. */
  name: "English",
  back: "Back",
  next: "Next",
  play: "Play",
  stop: "Stop",
  steps: "Go to a step",
  contents: "What happened, step by step. Choose one, or begin at the first.",
  compared: "Compared, in this order",
  known: "Votes that it knows",
  source: "In FastLeaderElection.lookForLeader",
  keys: "← and → move, Home and End go to the ends, space plays, p asks first",
  ask: "Ask me first",
  /** {name} holds {own}, and the vote {vote} comes. */
  askVote: "{name} votes {own}. Now {vote} comes. What does it vote then?",
  askLeader: "Who will be the leader?",
  right: "Right.",
  wrong: "No.",
  savePng: "Save as PNG",
  tryIt: "Click a server, and change what happens",
  fail: "Fail",
  restart: "Restart",
  pause: "Pause",
  resume: "Resume",
  /** Followed by a choice of servers. */
  cut: "Cut its link to",
  heal: "Mend all links",
  undo: "Undo the last change",
  saveTrace: "Save this run as a trace",
  traceIsFor: "zk-elect explain and zk-elect table read it",
  scenario: "What is shown",
  examples: "Examples",
  lessons: "Lessons",
  see: "See it",
  questions: "Questions",
  nextLesson: "Next lesson",
};

export type PageMessages = typeof en;
