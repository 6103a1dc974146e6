/** A change that the user makes on the page: an additional step, or a different zxid for a server. */
export type Change =
  | { readonly kind: "fail" | "restart" | "pause" | "resume"; readonly sid: number }
  | { readonly kind: "zxid"; readonly sid: number; readonly zxid: string }
  /** Cuts the link between two servers in both directions. */
  | { readonly kind: "cut"; readonly sid: number; readonly to: number }
  | { readonly kind: "heal" };

interface Described {
  readonly servers: number | readonly { readonly sid: number }[];
  readonly steps?: readonly object[];
  readonly leader?: number | null;
}

/**
 * Returns a scenario with the changes applied in order. Its `expect` field is dropped, because it may no longer hold.
 */
export function applyPageChanges(description: unknown, changes: readonly Change[]): unknown {
  if (changes.length === 0) return description;
  const { expect: _, ...cluster } = description as Described & { readonly expect?: unknown };
  const servers =
    typeof cluster.servers === "number"
      ? Array.from({ length: cluster.servers }, (_, at) => ({ sid: at + 1 }))
      : cluster.servers;
  const zxids = new Map(
    changes.flatMap((change) => (change.kind === "zxid" ? [[change.sid, change.zxid] as const] : [])),
  );
  const steps = changes.flatMap((change): object[] => {
    if (change.kind === "zxid") return [];
    if (change.kind === "heal") return [{ heal: true }];
    if (change.kind !== "cut") return [{ [change.kind]: [change.sid] }];
    return [{ cut: [{ between: [change.sid, change.to] }] }];
  });
  // A scenario without steps or a leader starts all servers implicitly. Adding a step disables that, so start them
  // explicitly.
  const start = cluster.steps || cluster.leader != null ? [] : [{ start: servers.map(({ sid }) => sid) }];
  return {
    ...cluster,
    servers: servers.map((server) => {
      const zxid = zxids.get(server.sid);
      if (zxid === undefined) return server;
      const { log: _log, snapshot: _snapshot, ...own } = server as { sid: number; log?: unknown; snapshot?: unknown };
      return { ...own, zxid: /^\d+$/.test(zxid) ? Number(zxid) : zxid };
    }),
    steps: [...(cluster.steps ?? start), ...steps],
  };
}
