import type { TraceEvent } from "../format/events.ts";
import type { Segment, TraceView } from "./trace-indexed-by-step-and-type.ts";

/** The view of a ZooKeeper trace. Its events are typed, so `view.ofType("decide")` returns decide events. */
export type ZooKeeperView = TraceView<TraceEvent>;

/** The events of one scenario step in a ZooKeeper trace, or the events before the first step. */
export type ZooKeeperSegment = Segment<TraceEvent>;
