import { sidsOf } from "../../lists.ts";
import { findDisjointMajorities } from "../../trace/cluster/member-lists.ts";
import { majorityOf, type Support } from "../../trace/cluster/quorum.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";

/** The servers that count for `sid`, out of the voters in its own list. */
export interface OwnSupport extends Support {
  readonly sid: number;
  readonly sids: readonly number[];
}

/** Each server's member list over time. A `moment` means just before the event with that index. */
export class MemberLists {
  readonly #view: ZooKeeperView;
  readonly #lists;
  readonly #voters: ReadonlySet<number>;

  constructor(view: ZooKeeperView) {
    const { servers } = view.trace.header.cluster;
    const first = new Map(servers.map(({ sid, members = sidsOf(servers) }) => [sid, { members }]));
    this.#view = view;
    this.#lists = view.trackPerServer(first, (event) =>
      event.type === "state" && event.members ? { members: event.members } : undefined,
    );
    this.#voters = new Set(sidsOf(servers.filter(({ role }) => role === "participant")));
  }

  of(sid: number, moment: number): readonly number[] {
    return this.#lists.of(sid, moment)?.members ?? [];
  }

  votersOf(sid: number, moment: number): number[] {
    return this.of(sid, moment).filter((member) => this.#voters.has(member));
  }

  supportFor(sid: number, supporters: readonly number[], moment: number): OwnSupport {
    const voters = this.votersOf(sid, moment);
    const sids = voters.filter((voter) => supporters.includes(voter));
    return { sid, sids, unit: "votes", have: sids.length, need: majorityOf(voters.length), of: voters.length };
  }

  /** Returns the lists of two running voters, if a majority of each can be chosen so that they share no server. */
  findUnsafePair(moment: number): readonly [readonly number[], readonly number[]] | undefined {
    const running = [...this.#voters].filter((sid) => this.#view.servers.of(sid, moment)?.state !== "DOWN");
    return findDisjointMajorities(running.map((sid) => this.votersOf(sid, moment)));
  }
}

/** Such as `1-3` or `1,2,4`. */
export function formatList(sids: readonly number[]): string {
  const isRun = sids.length > 2 && sids.every((sid, at) => sid === (sids[0] ?? 0) + at);
  return isRun ? `${sids[0]}-${sids.at(-1)}` : sids.join(",");
}
