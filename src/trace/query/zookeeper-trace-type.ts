import type { TraceEvent } from "../format/events.ts";
import type { Segment, TraceView } from "../trace-view.ts";

export type ZooKeeperView = TraceView<TraceEvent>;

export type ZooKeeperSegment = Segment<TraceEvent>;
