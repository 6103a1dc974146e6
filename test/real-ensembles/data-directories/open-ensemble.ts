import type { ScenarioFlags } from "../../../src/core/scenario/flags/apply-flags.ts";
import type { Startup } from "../../../src/real-ensembles/data-directories/data-files/startup.ts";
import { checkStartedServers, describeDisks } from "../../../src/real-ensembles/data-directories/describe.ts";
import type { DiskSet, Member } from "../../../src/real-ensembles/data-directories/disk.ts";
import { buildCluster } from "../../../src/wiring/input/load-scenario.ts";
import { numberDisks } from "./disks.ts";

/** The disks of S1, S2 and so on. Undefined stands for a member whose disk was not given. */
export type Startups = readonly (Startup | undefined)[];

export interface Setup {
  readonly roles?: Readonly<Record<number, Partial<Member>>>;
  readonly flags?: ScenarioFlags;
}

/** Does what `openDisks` does once it has read a zoo.cfg and the folders zk1, zk2 and so on. */
export async function openEnsemble(startups: Startups, { roles = {}, flags = {} }: Setup = {}) {
  const members = startups.map((_, index): Member => ({ sid: index + 1, role: "participant", ...roles[index + 1] }));
  const disks = numberDisks(startups).map(({ sid, startup }) => ({
    sid,
    startup,
    isSidFromName: false,
    directory: `zk${sid}`,
    paths: [`zk${sid}`],
  }));
  const cluster = await buildCluster(describeDisks(disks, members, flags), {}, () => {});
  checkStartedServers(cluster, disks);
  const diskSet: DiskSet = { disks, members: { file: "zoo.cfg" }, folders: [], isAsFound: true };
  return { cluster, diskSet };
}
