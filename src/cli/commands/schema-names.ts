import type { Documents } from "../../app/json-documents.ts";

/** In this order in the list. */
const documents: Readonly<Record<keyof Documents, true>> = {
  explanation: true,
  diagnosis: true,
  comparison: true,
  elections: true,
  replay: true,
  quiz: true,
  lessons: true,
  lesson: true,
  rules: true,
  scenarios: true,
};

export type SchemaName = "cluster" | "trace" | keyof Documents;

/** What `zk-elect schema` knows: what comes in, and everything that is printed as JSON. */
export const schemaNames: readonly SchemaName[] = [
  "cluster",
  "trace",
  ...(Object.keys(documents) as (keyof Documents)[]),
];
