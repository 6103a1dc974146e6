/** English labels for the controls of the interactive HTML page. */
export const en = {
  /** The language's own name, shown on the button that switches to it. */
  name: "English",
  back: "Back",
  next: "Next",
  play: "Play",
  stop: "Stop",
  steps: "Go to a step",
  contents: "Choose a step, or start with the first.",
  compared: "Compared, in this order",
  known: "Votes known to this server",
  source: "In FastLeaderElection.lookForLeader",
  keys: "← →: previous or next; Home, End: first or last; Space: play; p: quiz me",
  ask: "Quiz me",
  /** A quiz question. `{name}` is the server, `{own}` its current vote and `{vote}` the vote that it receives. */
  askVote: "{name} votes {own} and receives {vote}. What is its vote now?",
  askLeader: "Who will be the leader?",
  right: "Right.",
  wrong: "Wrong.",
  savePng: "Save as PNG",
  tryIt: "Click a server to change what happens",
  /** In the labels of these four buttons, `{name}` is replaced by the selected server. */
  fail: "Fail {name}",
  restart: "Restart {name}",
  pause: "Pause {name}",
  resume: "Resume {name}",
  /** The label in front of a drop-down list of servers. */
  cut: "Cut its link to",
  heal: "Restore all links",
  undo: "Undo the last change",
  saveTrace: "Save this run as a trace",
  traceIsFor: "Open the file with zk-elect explain or zk-elect table",
  scenario: "Example or lesson",
  examples: "Examples",
  lessons: "Lessons",
  see: "Watch",
  questions: "Questions",
  nextLesson: "Next lesson",
};

export type PageMessages = typeof en;
