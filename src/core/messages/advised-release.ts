/**
 * The oldest ZooKeeper release that any message advises. Older ones have known bugs that can lose acknowledged writes,
 * such as ZOOKEEPER-4643 and, in 3.9.3, ZOOKEEPER-4925.
 */
export const advisedRelease = "3.9.4";
