import type { CuratorEvent } from "../../protocols/curator/model.ts";
import type { ZenEvent } from "../../protocols/elasticsearch/events.ts";
import type { KafkaEvent } from "../../protocols/kafka-controller/events.ts";
import type { RaftEvent } from "../../protocols/raft/events.ts";
import type { RaceEvent } from "../../protocols/znode-race/model.ts";
import type { TraceEvent } from "../../trace/format/events.ts";
import type { ProtocolEvent } from "../../trace/format/protocol-events.ts";

type OwnEvent = RaftEvent | ZenEvent | CuratorEvent | RaceEvent | KafkaEvent;

/** An event of any protocol. Two protocols can use the same `type`, such as "state", with different fields. */
export type RunEvent = TraceEvent | ProtocolEvent<OwnEvent & { readonly t: number }>;
