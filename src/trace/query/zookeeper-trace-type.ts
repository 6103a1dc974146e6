import type { TraceEvent } from "../format/events.ts";
import type { Segment, TraceView } from "../trace-view.ts";

/**
 * A ZooKeeper trace with methods for looking up its events. For example, `ofType("decide")` returns all `decide`
 * events, with their exact TypeScript type.
 */
export type ZooKeeperView = TraceView<TraceEvent>;

/** The events of one scenario step in a ZooKeeper trace, or the events before the first step. */
export type ZooKeeperSegment = Segment<TraceEvent>;
