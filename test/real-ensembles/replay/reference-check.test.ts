/** Checks traces made from logs against a second, independent log parser. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { property, runs, seededBy } from "../../support/property-runs.ts";
import { sample, sampleEach } from "../../support/tiers.ts";
import { findDiscrepancies } from "./support/check-against-logs.ts";
import { consistentRecordings, variantsOf } from "./support/log-variants.ts";
import { logsOf, runTraceCommand } from "./support/recordings.ts";

test.each(sample(consistentRecordings))("the trace of recording %s passes the reference check", async (name) => {
  const files = logsOf(name);
  expect(findDiscrepancies({ files, lines: await runTraceCommand(files) }, true)).toEqual([]);
});

// In these recordings, the servers disagree about the members or their ids, so no single interpretation of an election
// fits all logs.
sampleEach(["members-disagree", "unlisted-follower"])(
  "the trace of %s passes the checks that apply when servers disagree on the members",
  async (name) => {
    const files = logsOf(name);
    expect(findDiscrepancies({ files, lines: await runTraceCommand(files) }, false)).toEqual([]);
  },
);

/** Matches the discrepancies that count as errors even if log lines are missing or clocks are far apart. */
const basicErrorPattern =
  /^(no such line|a line of another|received twice|received otherwise|never received|time runs|notifications|ends in)/;

/** Matches log lines about an election. Logs that are shortened to a few lines may have none. */
const electionLinePattern = /otification|LOOKING|LEADING|FOLLOWING|OBSERVING/;

test.for(sample(consistentRecordings, 2))(
  "the basic checks hold for %s if it is damaged, combined or has wrong clocks",
  property,
  async (name) => {
    await fc.assert(
      fc.property(variantsOf(name), async ({ logs, whole }) => {
        fc.pre(Object.values(logs).some((text) => electionLinePattern.test(text)));
        const wrong = findDiscrepancies({ files: logs, lines: await runTraceCommand(logs) }, whole);
        expect(wrong.filter((what) => whole || basicErrorPattern.test(what))).toEqual([]);
      }),
      { ...runs(1), ...seededBy(name) },
    );
  },
);
