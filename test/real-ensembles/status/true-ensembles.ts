/** An ensemble whose whole state is known, and the answers that its servers would give. */
import type { FakeServer, Hosts } from "./recorded-servers.ts";
import { paused, stopped } from "./recorded-servers.ts";

export interface TrueServer {
  readonly sid: number;
  readonly role: "participant" | "observer";
  readonly zxid: string;
  readonly group?: number;
  readonly weight?: number;
  readonly isDown: boolean;
  /** The server runs and serves nobody, but its leader counts it as synchronized (LearnerHandler.synced). */
  readonly stall?: "paused" | "synchronizing";
  /** The sids in its own zoo.cfg, if that lacks some servers. */
  readonly members?: readonly number[];
  /** The commands that it allows besides `srvr`. */
  readonly whitelist: readonly string[];
}

export interface TrueEnsemble {
  readonly servers: readonly TrueServer[];
  readonly leader: number;
}

/** Returns voters 1 to `count`, of which the last leads. All allow `conf` and `mntr`, unless `change` says otherwise. */
export function createEnsemble(count: number, change: (sid: number) => Partial<TrueServer> = () => ({})): TrueEnsemble {
  const usual = { role: "participant", zxid: "0x100000007", isDown: false, whitelist: ["conf", "mntr"] } as const;
  const servers = Array.from({ length: count }, (_, index) => ({ sid: index + 1, ...usual, ...change(index + 1) }));
  return { servers, leader: count };
}

export function configOf(ensemble: TrueEnsemble, members?: readonly number[]): string {
  const servers = ensemble.servers.filter(({ sid }) => members?.includes(sid) ?? true);
  const grouped = servers.filter(({ group }) => group !== undefined);
  const sidsIn = (id: number | undefined) => grouped.flatMap(({ sid, group }) => (group === id ? sid : []));
  return [
    ...servers.map(({ sid, role }) => `server.${sid}=zk${sid}:2888:3888:${role}`),
    ...new Set(grouped.map(({ group }) => `group.${group}=${sidsIn(group).join(":")}`)),
    ...grouped.map(({ sid, weight }) => `weight.${sid}=${weight}`),
  ].join("\n");
}

/** The server with sid N is the host zkN. `edit` changes the member list that it reports. */
export function hostsOf(ensemble: TrueEnsemble, edit = (config: string, _sid: number) => config): Hosts {
  return Object.fromEntries(
    ensemble.servers.map((one) => [
      `zk${one.sid}`,
      one.isDown ? stopped : createServer(one, ensemble, edit(configOf(ensemble, one.members), one.sid)),
    ]),
  );
}

const notServing = "This ZooKeeper instance is not currently serving requests";

const synchronizing: FakeServer = (request) =>
  "path" in request ? { text: JSON.stringify({ error: notServing }), httpStatus: 200 } : { text: `${notServing}\n` };

function createServer(server: TrueServer, { servers, leader }: TrueEnsemble, config: string): FakeServer {
  const { sid, zxid, role, whitelist, stall, members } = server;
  if (stall === "paused") return paused;
  if (stall === "synchronizing") return synchronizing;
  const mode = sid === leader ? "leader" : role === "observer" ? "observer" : "follower";
  const voters = servers.filter((one) => one.role === "participant" && (members?.includes(one.sid) ?? true));
  const synced = voters.filter(({ isDown }) => !isDown).length - 1;
  const words: Record<string, string> = {
    srvr: `Zookeeper version: 3.8.0\nOutstanding: 0\nZxid: ${zxid}\nMode: ${mode}\n`,
    conf: `serverId=${sid}\nmembership: \n${config}\nversion=0`,
    mntr: `zk_synced_followers\t${synced}\nzk_quorum_size\t${voters.length}\n`,
  };
  const view = voters.map((one) => [
    one.sid,
    { server_addresses: [`zk${one.sid}:2888`], election_addresses: [`zk${one.sid}:3888`] },
  ]);
  const pages: Record<string, unknown> = {
    "/commands/srvr": { server_state: mode, last_processed_zxid: Number(zxid) },
    "/commands/configuration": { server_id: sid },
    "/commands/leader": { leader_id: leader },
    "/commands/voting_view": { current_config: Object.fromEntries(view) },
    "/commands/mntr": { synced_followers: synced, quorum_size: voters.length },
  };
  return (request) => {
    if ("path" in request) return { text: JSON.stringify(pages[request.path], undefined, 2), httpStatus: 200 };
    const { word } = request;
    const isAllowed = word === "srvr" || whitelist.includes(word);
    return { text: isAllowed ? (words[word] ?? "") : `${word} is not executed because it is not in the whitelist.\n` };
  };
}
