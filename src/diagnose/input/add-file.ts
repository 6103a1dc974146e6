import type { Collector } from "./evidence-collector.ts";
import type { Input } from "./read-input.ts";

export function addInput(collector: Collector, file: string, input: Input): void {
  const { given } = collector;
  switch (input.kind) {
    case "myid":
      given.addMyid(file, input.text);
      break;
    case "epoch":
      given.addEpoch(file, input.text);
      break;
    case "config":
      given.addConfig(file, input.text);
      break;
    case "embedded-myid":
      given.addEmbeddedMyid(file, input.embedded);
      break;
    case "embedded-config":
      given.addEmbeddedConfig(file, input.embedded);
      break;
    case "data-file":
      given.addDataFile(input.dataFile);
      break;
    case "containers":
      given.addContainers({ file: input.file ?? file, text: input.text }, input.servers, input.origin, input.override);
      break;
    case "kubernetes":
      given.addKubernetesWorkloads(file, input.text, input.workloads);
      break;
    case "status":
      collector.addStatusResponses(input.document);
      break;
    case "observations":
      collector.addObservations(input.observations);
      break;
    default:
      input.kind satisfies "helm-values" | "template";
  }
}
