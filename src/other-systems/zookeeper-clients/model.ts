/**
 * The messages between clients and the ZooKeeper service (ZooKeeper.java, DataTree, WatchManager, SessionTrackerImpl).
 * Only those needed for elections are modelled. A watch fires once. If a client is silent for the session timeout, its
 * session expires and its ephemeral znodes are deleted.
 */

export type Znode = {
  readonly path: string;
  /** The sid of the client whose session owns the znode, or null for a persistent znode. */
  readonly owner: number | null;
  /** The owning session (Stat.ephemeralOwner), or null for a persistent znode. */
  readonly session: number | null;
  readonly data: string;
  /** Number of changes to the data so far (Stat.version). */
  readonly version: number;
  /** The zxid of the transaction that created the znode (Stat.czxid). The simulation counts transactions from 1. */
  readonly czxid: number;
};

export type Request =
  /** Opens a session. If the client was restarted, its old session remains until it expires. */
  | { readonly kind: "connect"; readonly timeoutMs: number }
  | { readonly kind: "ping"; readonly session: number }
  | { readonly kind: "close"; readonly session: number }
  /** Creates a znode, whose parent must exist. With `sequential`, a ten-digit counter is appended to the path. */
  | {
      readonly kind: "create";
      readonly session: number;
      readonly path: string;
      readonly data: string;
      readonly ephemeral: boolean;
      readonly sequential: boolean;
    }
  /** Sets a znode's data. It is refused if `version` does not match; -1 matches any version. */
  | {
      readonly kind: "set";
      readonly session: number;
      readonly path: string;
      readonly data: string;
      readonly version: number;
    }
  | { readonly kind: "delete"; readonly session: number; readonly path: string }
  /** Reads a znode (getData). With `watch`, it sets a watch if the znode exists. */
  | { readonly kind: "get"; readonly session: number; readonly path: string; readonly watch: boolean }
  /** With `watch`, it sets a watch even on a missing znode. */
  | { readonly kind: "exists"; readonly session: number; readonly path: string; readonly watch: boolean }
  | { readonly kind: "children"; readonly session: number; readonly path: string; readonly watch: boolean };

export type Reply =
  | { readonly kind: "connected"; readonly session: number }
  /** The reply to a ping. Like pings, it does not appear in the trace. */
  | { readonly kind: "pong" }
  /** A znode was created. `asked` is the requested path, without the counter of a sequential znode. */
  | { readonly kind: "created"; readonly path: string; readonly asked: string; readonly znode: Znode }
  | {
      readonly kind: "done";
      readonly request: "set" | "delete" | "close";
      readonly path: string;
      readonly znode: Znode | null;
    }
  /**
   * A request failed. `znode` is the znode at `path`, if there is one. Each `reason` stands for a ZooKeeper error:
   * - `exists`: NodeExists
   * - `none`: NoNode
   * - `version`: BadVersion
   * - `children`: NotEmpty
   */
  | {
      readonly kind: "failed";
      readonly request: Request["kind"];
      readonly path: string;
      readonly reason: "exists" | "none" | "version" | "children";
      readonly znode: Znode | null;
    }
  /** The reply to `get` and `exists`. */
  | { readonly kind: "znode"; readonly path: string; readonly znode: Znode | null }
  | { readonly kind: "names"; readonly path: string; readonly names: readonly string[] }
  | { readonly kind: "watch"; readonly session: number; readonly path: string; readonly change: WatchEventType }
  /** The reply to any request in an expired session. */
  | { readonly kind: "expired"; readonly session: number };

/** The change that fired a watch (Watcher.Event.EventType). `children` means that a child was added or removed. */
export type WatchEventType = "created" | "deleted" | "changed" | "children";

/**
 * The trace events of the ZooKeeper service. In session and watch events, `held` is the total number of watches after
 * the event.
 */
export type ZnodeEvent =
  /**
   * A session changed. `disconnected` means that the client crashed: its watches are dropped, but the session and its
   * ephemeral znodes remain until the session expires.
   */
  | {
      readonly type: "session";
      readonly sid: number;
      readonly session: number;
      readonly change: "opened" | "disconnected" | "expired" | "closed";
      /** The number of watches that ZooKeeper dropped because of this session change. */
      readonly dropped: number;
      readonly held: number;
    }
  | {
      readonly type: "znode";
      readonly path: string;
      readonly change: "created" | "deleted" | "changed";
      /**
       * The sid of the server that owns the ephemeral znode. For a persistent znode, `owner` and `session` are null.
       */
      readonly owner: number | null;
      readonly session: number | null;
      readonly data: string;
      readonly version: number;
      /** Why the znode changed: a request from the client `by`, or the end of the session that owned it. */
      readonly why: "request" | "session-expired" | "session-closed";
      readonly by: number | null;
    }
  | {
      readonly type: "watch";
      readonly sid: number;
      readonly session: number;
      readonly path: string;
      /** Whether the watch is on the znode itself (exists, getData) or on its children. */
      readonly on: "data" | "children";
      /** The value `removed` occurs only in traces from before zk-elect 0.4. */
      readonly change: "set" | "fired" | "removed";
      /** The change that fired the watch. */
      readonly event?: WatchEventType;
      readonly held: number;
    }
  /** ZooKeeper refused a request, for example a create for a znode that already exists. */
  | {
      readonly type: "refused";
      readonly sid: number;
      readonly request: "create" | "set" | "delete" | "get" | "children";
      readonly path: string;
      readonly reason: "exists" | "none" | "version" | "children";
      /** The sid of the server that owns the znode at `path`. Null if that znode is missing or persistent. */
      readonly owner: number | null;
    };
