import { InputError } from "../../errors/input-error.ts";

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
