export const messages = {
  topics: {
    start: "Start here",
    winner: "Who wins, and how many votes it takes",
    failures: "The leader fails or is cut off",
    timing: "Timing changes the result",
    writes: "Writes and synchronization",
    resize: "Adding servers, while the member lists differ",
  },
  heading: (topic: string) => `${topic}:`,
};

export type ScenarioGroupMessages = typeof messages;
