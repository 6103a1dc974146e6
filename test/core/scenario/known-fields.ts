import { protocols } from "../../../src/wiring/protocols/registry.ts";

/** The top-level fields of a scenario, as listed in an "unknown field" error. */
export const knownFields = [
  ..."title, source, protocol, preset, servers, members, epoch, leader, down, committed, commitLogCount, release, until, steps".split(
    ", ",
  ),
  ...["network", "timing", "expect", ...Object.keys(protocols)],
].join(", ");
