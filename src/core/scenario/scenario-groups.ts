/** The built-in ZooKeeper scenarios, as `zk-elect scenarios` and the menu of the playground list them. */
export const scenarioGroups = [
  {
    topic: "start",
    names: [
      "five-server-restart",
      "five-server-cold-start",
      "five-server-zxid-wins",
      "split-in-half",
      "deposed-leader",
    ],
  },
  {
    topic: "winner",
    names: [
      "three-server-first-pair",
      "three-server-same-zxid",
      "four-servers",
      "no-quorum",
      "epoch-beats-zxid",
      "old-epoch-loses",
      "observer",
      "hierarchical-groups",
    ],
  },
  {
    topic: "failures",
    names: [
      "three-server-leader-fails",
      "late-joiners-win",
      "repeated-failures",
      "rolling-restart",
      "partition",
      "paused-leader",
    ],
  },
  {
    topic: "timing",
    names: ["late-joiner", "better-vote-in-time", "late-vote", "too-early", "higher-clock-loses", "two-elected"],
  },
  {
    topic: "writes",
    names: [
      "leader-fails-after-commit",
      "leader-fails-before-commit",
      "leader-fails-while-committing",
      "acknowledged-write-survives",
      "minority-write-survives",
      "deposed-leader-late",
      "far-behind",
      "empty-disks",
      "leader-dies-in-discovery",
      "leader-dies-in-synchronization",
      "promised-too-early",
      "truncated-but-not-gone",
    ],
  },
  { topic: "resize", names: ["grow-badly", "grow-leader-crashes", "grow-one-at-a-time"] },
] as const;
