import type { StepAction } from "../../core/trace/format/events.ts";
import { numbersIn, objectsIn, parseStep } from "../../core/trace/parse-step.ts";

type KafkaCommand =
  | { readonly name: "shut-down"; readonly sids: readonly number[] }
  | { readonly name: "preferred-election" }
  | { readonly name: "reassign"; readonly moves: readonly Move[] };

interface Move {
  readonly partition: string;
  readonly replicas: readonly number[];
}

/** Returns undefined if the trace's step is not one of Kafka's commands. */
export function parseKafkaCommand(action: StepAction | undefined): KafkaCommand | undefined {
  const { command } = parseStep(action);
  switch (command?.name) {
    case "shut-down":
      return { name: "shut-down", sids: numbersIn(command.argument) };
    case "preferred-election":
      return { name: "preferred-election" };
    case "reassign":
      return { name: "reassign", moves: parseMoves(command.argument) };
    default:
      return undefined;
  }
}

function parseMoves(argument: unknown): Move[] {
  const [moves = {}] = objectsIn([argument]);
  return Object.entries(moves).map(([partition, replicas]) => ({ partition, replicas: numbersIn(replicas) }));
}
