/** Recognizes the custom resources from which Kubernetes operators create ZooKeeper pods. */

import { fieldsOf } from "../object-type-guards.ts";
import { type KubernetesObject, parseKubernetesObjects } from "./kubernetes.ts";

/** `selector` matches a label that the operator gives to the pods of the resource `name`. */
const operators = [
  { operator: "Strimzi", group: "kafka.strimzi.io", kind: "Kafka", selector: "strimzi.io/name=NAME-zookeeper" },
  { operator: "Pravega", group: "zookeeper.pravega.io", kind: "ZookeeperCluster", selector: "app=NAME" },
  { operator: "Confluent", group: "platform.confluent.io", kind: "Zookeeper", selector: "app=NAME" },
] as const;

/** Returns undefined if the object is not a known operator's resource for ZooKeeper. Operators share kinds, but not groups. */
export function identifyOperator({ apiVersion, kind, spec }: KubernetesObject["fields"]) {
  // In KRaft mode, a `Kafka` resource has no ZooKeeper.
  if (kind === "Kafka" && !("zookeeper" in fieldsOf(spec))) return undefined;
  return operators.find((one) => one.kind === kind && String(apiVersion).startsWith(`${one.group}/`));
}

/**
 * Returns the operator of the first such resource, and the command that prints the logs of its pods. Returns undefined
 * if the text also has a StatefulSet, because that can be checked.
 */
export async function findOperatorResource(text: string): Promise<{ operator: string; command: string } | undefined> {
  if (!operators.some(({ group }) => text.includes(group))) return undefined;
  const { objects } = await parseKubernetesObjects(text);
  if (objects.some(({ kind }) => kind === "StatefulSet")) return undefined;
  for (const object of objects) {
    const found = identifyOperator(object.fields);
    if (!found) continue;
    const [name = "NAME", namespace] = [object.name, object.namespace].map(validName);
    const where = namespace === undefined ? "" : ` -n ${namespace}`;
    const selector = found.selector.replace("NAME", name);
    return { operator: found.operator, command: `kubectl logs${where} --prefix --tail=-1 -l ${selector}` };
  }
  return undefined;
}

/** The user may paste the command into a shell, so it gets only names that Kubernetes allows. */
function validName(value: unknown): string | undefined {
  return typeof value === "string" && /^[a-z\d][a-z\d.-]{0,252}$/.test(value) ? value : undefined;
}
