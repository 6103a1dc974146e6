import type { Cluster } from "../model/cluster.ts";
import type { Description, PodOrder } from "../model/description.ts";
import { findNotice, type ImportNotice } from "../model/description.ts";
import { findAssumedZxids } from "../normalize/default-zxids.ts";
import { findFailWithoutLeader } from "./crash-without-initial-leader.ts";
import { findFollowersAhead } from "./follower-ahead-of-leader.ts";
import { findMissingHexPrefix } from "./missing-hex-prefix.ts";
import { findMissingServers } from "./missing-servers.ts";
import { findRedundantStart } from "./redundant-start-step.ts";
import { detectSidsAsEpochs } from "./server-id-mistaken-for-epoch.ts";

type Found<Check extends (...args: never[]) => unknown> = NonNullable<ReturnType<Check>>;

export type ScenarioNotice =
  | Exclude<ImportNotice, { kind: "external-servers" }>
  | ({ readonly kind: "assumed-zxids" } & Found<typeof findAssumedZxids>)
  /** By default, ZooKeeper rejects a configuration with observers and only one voter. */
  | { readonly kind: "single-voter-with-observers"; readonly sid: number }
  | ({ readonly kind: "followers-ahead" } & Found<typeof findFollowersAhead>)
  | ({ readonly kind: "missing-servers" } & Found<typeof findMissingServers>)
  | { readonly kind: "missing-hex-prefix"; readonly zxid: string }
  | { readonly kind: "redundant-start"; readonly sids: readonly number[] }
  | Found<typeof findFailWithoutLeader>
  | { readonly kind: "pod-order"; readonly order: PodOrder; readonly sids: readonly number[] }
  | { readonly kind: "servers-not-started"; readonly sids: readonly number[] }
  | { readonly kind: "external-servers"; readonly sids: readonly number[]; readonly local: readonly number[] }
  | ({ readonly kind: "sids-as-epochs" } & Found<typeof detectSidsAsEpochs>);

/** The warnings about a valid scenario, in the order in which they are printed. */
export function findScenarioNotices(description: Description, cluster: Cluster): ScenarioNotice[] {
  const { data, notices, pods, off = [] } = description;
  const sidsExcept = (others: readonly number[]) =>
    cluster.servers.map(({ sid }) => sid).filter((sid) => !others.includes(sid));
  const isZooKeeper = cluster.protocol === undefined;
  const [voter, secondVoter] = cluster.servers.filter(({ role }) => role === "participant");
  const assumed = findAssumedZxids(data, cluster);
  const ahead = isZooKeeper && findFollowersAhead(cluster);
  const missing = findMissingServers(description, cluster);
  const bareZxid = findMissingHexPrefix(data);
  const startedTogether = findRedundantStart(description, cluster);
  const external = findNotice(notices, "external-servers");
  const pairs = detectSidsAsEpochs(data);
  const candidates: (ScenarioNotice | false | undefined)[] = [
    findNotice(notices, "read-as"),
    findNotice(notices, "assumed-vote-order"),
    findNotice(notices, "unsimulated-settings"),
    findNotice(notices, "unread-fields"),
    findNotice(notices, "renamed-servers"),
    assumed && { ...assumed, kind: "assumed-zxids" },
    isZooKeeper &&
      voter &&
      !secondVoter &&
      cluster.servers.length > 1 && { kind: "single-voter-with-observers", sid: voter.sid },
    ahead && { ...ahead, kind: "followers-ahead" },
    missing && { ...missing, kind: "missing-servers" },
    bareZxid !== undefined && { kind: "missing-hex-prefix", zxid: bareZxid },
    startedTogether && { kind: "redundant-start", sids: startedTogether },
    findFailWithoutLeader(description, cluster),
    pods && { kind: "pod-order", order: pods, sids: sidsExcept(off) },
    off.length > 0 && { kind: "servers-not-started", sids: off },
    external && { ...external, local: sidsExcept(external.sids) },
    pairs && { ...pairs, kind: "sids-as-epochs" },
  ];
  return candidates.flatMap((notice) => notice || []);
}
