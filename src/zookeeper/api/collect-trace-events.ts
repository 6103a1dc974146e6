import type { TracePrinter } from "../../protocols/service.ts";
import type { Header, TraceEvent, TraceLine } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { TraceView } from "../../trace/trace-view.ts";

interface CollectedEvents {
  readonly header: Header;
  readonly events: TraceEvent[];
  readonly lines: number[];
}

/** Collects the selected events, and calls `print` when the trace ends. */
export function collectView(
  isShown: (type: TraceEvent["type"]) => boolean,
  print: (view: ZooKeeperView) => string,
): TracePrinter {
  let trace: CollectedEvents | undefined;
  let number = 0;
  return {
    add: (any) => {
      const line = any as TraceLine;
      number++;
      if (line.type === "trace") trace = { header: line, events: [], lines: [] };
      else if (line.type === "result") {
        return trace && print(new TraceView({ header: trace.header, events: trace.events, result: line }, trace.lines));
      } else if (isShown(line.type)) {
        trace?.events.push(line);
        trace?.lines.push(number);
      }
      return undefined;
    },
  };
}
