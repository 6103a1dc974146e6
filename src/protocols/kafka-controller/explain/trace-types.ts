import type { ProtocolEvent, ProtocolTrace } from "../../../trace/format/protocol-events.ts";
import type { Occurrence } from "../../../trace/leaderships.ts";
import type { TraceView } from "../../../trace/trace-view.ts";
import type { KafkaEvent } from "../algorithm/model/events.ts";

export type TracedEvent = KafkaEvent & { readonly t: number };
export type AnyEvent = ProtocolEvent<TracedEvent>;
export type KafkaTrace = ProtocolTrace<TracedEvent>;
export type KafkaView = TraceView<AnyEvent>;
export type EventOf<T extends KafkaEvent["type"]> = Extract<TracedEvent, { type: T }>;
export type IndexedEvent<T extends KafkaEvent["type"]> = Occurrence<EventOf<T>>;
