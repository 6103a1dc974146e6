import type { Cluster } from "../../scenario/model/cluster.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import type { AnyLine, AnyResult } from "../../trace/format/protocol-events.ts";
import type { ProtocolService } from "./explain-trace.ts";
/** @param keepsEvents true if `emit` stores the events for later use */
export function simulateTrace(
  protocol: ProtocolService,
  cluster: Cluster,
  emit: (line: AnyLine) => void,
  keepsEvents: boolean,
): AnyResult {
  emit(traceHeader(cluster));
  const result = protocol.simulate(cluster, emit, { keepsEvents });
  emit(result);
  return result;
}
