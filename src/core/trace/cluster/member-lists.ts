import { InputError } from "../../errors/input-error.ts";
import { majorityOf } from "./quorum.ts";

interface ListedCluster {
  readonly servers: readonly { readonly members?: readonly number[] }[];
}

/** True if each server has its own member list, as during a resize. There is then no quorum that holds for all. */
export function hasOwnLists({ servers }: ListedCluster): boolean {
  return servers.some(({ members }) => members !== undefined);
}

/** @param feature a command or option that assumes one quorum */
export function refuseOwnLists(cluster: ListedCluster, feature: string): void {
  if (hasOwnLists(cluster)) throw new InputError([{ fault: ["needsOneList", feature] }]);
}

type Voters = readonly number[];

/** Returns two lists that allow two leaders: a majority of each can be chosen so that they share no server. */
export function findDisjointMajorities(voterLists: readonly Voters[]): readonly [Voters, Voters] | undefined {
  const lists = [...new Map(voterLists.map((list) => [list.join(), list])).values()];
  const pairs = lists.flatMap((a, at) => lists.slice(at + 1).map((b) => [a, b] as const));
  return pairs.find(([a, b]) => majorityOf(a.length) + majorityOf(b.length) <= new Set([...a, ...b]).size);
}
