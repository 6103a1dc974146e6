import type { Cluster } from "../../scenario/model/cluster.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import type { AnyLine, AnyResult } from "../../trace/format/protocol-events.ts";
import type { ProtocolService } from "./explain.ts";
/**
 * Runs a cluster under a protocol and emits the whole trace: the header, each event, and the result.
 *
 * @param keepsEvents whether `emit` keeps the events after it returns
 */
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
