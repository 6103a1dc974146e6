/**
 * The trace events of the ZooKeeper service. In session and watch events, `held` is the total number of watches after
 * the event.
 */
import type { WatchEventType } from "./client-server-messages.ts";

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
      /** What happened to the watch. `removed` means that the client removed it before it fired. */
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
