import type { TraceEvent } from "../../core/trace/format/events.ts";
import type { ProtocolEvent } from "../../core/trace/format/protocol-events.ts";
import type { CuratorEvent } from "../../other-systems/curator/model.ts";
import type { ZenEvent } from "../../other-systems/elasticsearch/events.ts";
import type { KafkaEvent } from "../../other-systems/kafka-controller/events.ts";
import type { RaftEvent } from "../../other-systems/raft/events.ts";
import type { RaceEvent } from "../../other-systems/znode-race/model.ts";

type OwnEvent = RaftEvent | ZenEvent | CuratorEvent | RaceEvent | KafkaEvent;

/** An event of any protocol. Two protocols can use the same `type`, such as "state", with different fields. */
export type RunEvent = TraceEvent | ProtocolEvent<OwnEvent & { readonly t: number }>;
