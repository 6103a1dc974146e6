/**
 * What every message advises as an upgrade. It names no patch release, because each one is later found to have bugs:
 * 3.9.3 loses writes (ZOOKEEPER-4925), and 3.9.5 does not check the host names of peers (CVE-2026-59969).
 */
export const advisedRelease = "the newest patch release of 3.9 or later";
