/** The page replaces placeholders such as `{name}`. */
export const messages = {
  name: "English",
  language: "Language",
  /** The heading before the result, if a run has no title and none can be derived. */
  untitled: "Leader election",

  // Moving through the animation.
  back: "Back",
  next: "Next",
  play: "Play",
  stop: "Stop",
  scene: "Scene",
  steps: "Go to a step",
  contents: "Choose a step of the scenario, or start with the first step.",
  keys: "← or PageUp: back · → or PageDown: next · Home: first · End: last · Space: play · p: quiz me",

  // The cluster.
  cluster: "Cluster",
  table: "Table",
  electionTable: "Election table: the state of each server, step by step",
  arrowMeaning: "“→” points to the leader that a server follows.",
  quorum: "quorum",
  candidate: "For {name}:",
  eachCandidate: "Each candidate:",
  waits: "Waiting {time}",
  fates: {
    sent: "sent",
    adopted: "wins",
    rejected: "loses",
    counted: "same vote: counted",
    reply: "reply that names the leader",
    lost: "does not arrive",
    copied: "the leader sends a write",
    synchronizes: "the leader synchronizes a follower",
  },
  logs: "Logs of writes",
  writeCount: "{count} writes",
  earlierWrites: "{count} earlier",
  noWrites: "empty",
  epochMeaning: "{epoch}:{counter} = epoch {epoch}, write {counter}",
  writeStates: {
    committed: "committed",
    uncommitted: "not committed",
    unknown: "may be committed",
    omitted: "the leader lacks it",
    deleted: "deleted",
  },
  epochStart: "not a write",
  compared: "The server compares the received vote with its own, in this order:",
  known: "Votes known to this server:",
  source: "In FastLeaderElection.lookForLeader:",

  // The quiz.
  ask: "Quiz me",
  askVote: "The vote of {name} is {own}, and it receives the vote {vote}. What is its vote now?",
  askLeader: "Who will be the leader?",
  right: "Right.",
  wrong: "Wrong.",
  rightAnswer: "Right answer",
  wrongAnswer: "Wrong answer",

  // Changing the scenario.
  tryIt: "Click a server to change what happens to it now.",
  start: "Start {name}",
  fail: "Fail {name}",
  restart: "Restart {name}",
  pause: "Pause {name}",
  resume: "Resume {name}",
  write: "Write",
  missWrite: "Write without {name}",
  cut: "Cut a link",
  pickOtherEnd: "Click the server at the other end of the network link.",
  split: "Split network",
  pickSide: "Click the servers on one side of the network partition.",
  confirmSplit: "Split now",
  cancel: "Cancel",
  heal: "Heal network",
  undo: "Undo",
  initialZxid: "Initial zxid",
  runAgain: "Run again",
  badZxid: "This scenario cannot start with that zxid. Enter a zxid such as 9 or 1:9.",
  skippedChanges: "Some changes to the scenario in this URL could not be applied and were skipped.",

  // Sharing.
  share: "Share",
  link: "Link to this moment",
  command: "Command that repeats this run",
  copy: "Copy",
  copied: "Copied",
  saveScenario: "Save scenario",
  saveTrace: "Save trace",
  traceIsFor: "Open the file with zk-elect explain or zk-elect table",
  savePng: "Save as PNG",
  close: "Close",

  // Choosing an example or a lesson.
  scenario: "Example",
  lessons: "Lessons",
  playground: "Playground",
  course: "How ZooKeeper elects its leader",
  courseIntro: "{count} short lessons. In each, you read a few sentences, watch an election, and answer questions.",
  startCourse: "Start lesson 1",

  // A lesson.
  lessonParts: "Parts of this lesson",
  parts: { read: "Read", watch: "Watch", answer: "Answer" },
  text: "Text",
  questionNumber: "Question {number} of {count}",
  nextQuestion: "Next question",
  score: "You got {right} of {count} right.",
  answerAgain: "Answer again",
  moreDetail: "More detail, in a terminal:",
  nextLesson: "Next lesson",

  // After the last lesson.
  whatNext: "What to try next",
  courseEnd: "That was the last lesson. Now try an election of your own.",
  onThisPage: "On this page",
  experiments: {
    "five-server-restart": "Fail a server in the middle of an election",
    "split-in-half": "Watch a network split stop the service, and then heal the network",
    "grow-one-at-a-time": "Watch three servers grow to five safely",
  },
  inTerminal: "In a terminal",
  commands: {
    "quiz --random": "Answer new questions",
    "rules --source": "Follow the election through ZooKeeper's source",
    "explain logs/": "Find out from your own logs why a server leads",
  },
};

export type PageMessages = typeof messages;
