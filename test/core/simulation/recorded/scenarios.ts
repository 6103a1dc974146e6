/**
 * Scenarios that reproduce what was done to the recorded real servers. The start order and the writes were read by hand
 * from the logs and from .observed.txt; the simulation computes the outcome.
 */

/** The timing settings that all recordings except slow-snapshot were made with. */
const timing = { tickTime: 500, initLimit: 10, syncLimit: 4 };

interface RecordedScenario {
  /** Names of the recordings that this scenario reproduces. */
  readonly of: readonly string[];
  readonly cluster: object;
}

const three = [1, 2, 3];
const five = [1, 2, 3, 4, 5];

function defineScenario(
  of: string | readonly string[],
  servers: unknown,
  steps: readonly object[],
  more: object = {},
): RecordedScenario {
  return { of: typeof of === "string" ? [of] : of, cluster: { servers, timing, ...more, steps } };
}

const oneAfterAnother = [{ start: [1] }, { start: [2] }, { start: [3] }, { start: [4] }, { start: [5] }];
const serverWith = (sid: number, zxid: string, epoch: number) => ({ sid, zxid, epoch });

export const recordedScenarios: readonly RecordedScenario[] = [
  // Servers 4 and 5 start when server 3 is already serving, so they get its snapshot, taken at 1:0.
  defineScenario("cold-start-sequential", 5, oneAfterAnother),
  defineScenario("leader-crash", 5, [...oneAfterAnother, { fail: [3] }]),
  // Server 3 had its zxid 1:0 only in memory and loses it in the crash. It votes with zxid 0 and gets a snapshot taken
  // at 2:0.
  defineScenario("rejoin-established", 5, [...oneAfterAnother, { fail: [3] }, { restart: [3] }]),
  defineScenario(
    "article-8-8-8-7-7",
    [
      serverWith(1, "1:8", 1),
      serverWith(2, "1:8", 1),
      serverWith(3, "1:8", 1),
      serverWith(4, "1:7", 1),
      serverWith(5, "1:7", 1),
    ],
    [{ start: [1, 2, 4] }],
  ),
  defineScenario("all-at-once-debug", 5, [{ start: five }]),
  // The five transactions are the client's four writes and its session.
  defineScenario("three-confluent", 3, [
    { start: [1] },
    { start: [2] },
    { start: [3] },
    { write: 5 },
    { fail: [2] },
    { restart: [2] },
  ]),
  defineScenario("five-strimzi", 5, [
    { start: five },
    { write: 5 },
    { fail: [2] },
    { restart: [2] },
    { fail: [5] },
    { restart: [5] },
  ]),
  defineScenario("apache-conf", 3, [{ start: three }, { write: 3 }, { fail: [3] }, { restart: [3] }]),
  // No server crashes, so the old leader still votes with its zxid 1:0.
  defineScenario("paused-leader", 3, [{ start: three }, { pause: [3] }, { resume: [3] }]),
  defineScenario("partition", 5, [
    { start: five },
    {
      partition: [
        [1, 5],
        [2, 3, 4],
      ],
    },
    { heal: true },
  ]),
  // Server 3 starts while server 2 is still waiting for a quorum, so it gets no snapshot. Real servers need 300 ms for
  // their disks, which takes no time here, so server 1 is held up for that long. After being killed and restarted, the
  // servers have only their epochs.
  defineScenario("ensemble-restarts", 3, [
    { start: [1, 2], for: 202 },
    { start: [3], for: 2 },
    { pause: [1], for: 10 },
    { resume: [1] },
    { fail: three },
    { restart: three },
    { fail: three },
    { restart: three },
    { fail: three },
    { restart: three },
  ]),
  // Server 2 starts when server 3 is already serving. Follower 1 gets a snapshot at its first restart, and still has it
  // at all later ones.
  defineScenario("follower-restarts", 3, [
    { start: [1, 3] },
    { start: [2] },
    ...Array.from({ length: 10 }, () => [{ fail: [1] }, { restart: [1] }]).flat(),
  ]),
  // Server 1 starts when server 3 is already serving.
  defineScenario(["debug-staggered", "skewed-clocks"], 3, [
    { start: [2, 3] },
    { start: [1] },
    { fail: [3] },
    { restart: [3] },
  ]),
  defineScenario("time-zones", 3, [{ start: three }, { fail: [3] }, { restart: [3] }]),
  // A server stays down at the end, because its files contradict each other.
  defineScenario(["accepted-epoch-behind", "epoch-older-than-zxid"], 3, [
    { start: three },
    { write: 3 },
    { fail: three },
    { restart: three },
    { write: 3 },
    { fail: [1] },
  ]),
  defineScenario("missing-myid", 3, [{ start: [1, 2] }]),
  defineScenario("duplicate-myid", 3, [{ start: [1, 2] }]),
  defineScenario("id-not-in-list", 3, [{ start: [2, 3] }, { start: [1] }]),
  defineScenario("port-taken", 3, [{ start: three }, { fail: [2] }]),
  defineScenario("unresolved-host", 3, [{ start: [1] }, { start: [2] }]),
  defineScenario("no-quorum", 5, [{ start: [1, 2] }]),
  // Server 1 connects to server 6 before that listens, waits, and joins once server 6 serves. This is modelled as
  // server 1 being briefly absent.
  defineScenario(
    "hierarchical",
    [1, 2, 3, 4, 5, 6, 7, 8, 9].map((sid) => ({ sid, group: Math.ceil(sid / 3) })),
    [
      { start: [1, 2, 3, 4, 5, 6, 7, 8, 9] },
      { fail: [7, 8, 9], for: 100 },
      { pause: [1] },
      { resume: [1] },
      { fail: [4, 6] },
    ],
  ),
  // Server 4 starts while server 3 is still waiting for a quorum, as in the recording ensemble-restarts.
  defineScenario(
    "observer-leader-crash",
    [{ sid: 1 }, { sid: 2 }, { sid: 3 }, { sid: 4, role: "observer" }],
    [{ start: [1, 2, 3, 4], for: 205 }, { pause: [1, 2], for: 10 }, { resume: [1, 2] }, { fail: [3] }],
  ),
];
