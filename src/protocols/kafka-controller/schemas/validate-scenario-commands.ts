import { unknownNameErrorCode } from "../../../errors/did-you-mean.ts";
import { formatPath, type Path } from "../../../errors/field-path.ts";
import type { LocatedError } from "../../../errors/input-error.ts";
import type { Cluster } from "../../../scenario/model/cluster.ts";
import { findStepCommands, findUnknownSids } from "../../../scenario/normalize/validate-scenario-steps.ts";

export function validateCommands({ steps, servers }: Cluster, partitions: readonly string[]): LocatedError[] {
  const known = new Set(partitions);
  const faultsOf = (path: Path, name: string): LocatedError[] =>
    known.has(name)
      ? []
      : [
          {
            path: formatPath(path),
            fault: unknownNameErrorCode("partition", name, partitions.slice(0, maxSuggestedNames)),
          },
        ];
  const shutDown = findStepCommands(steps, "shut-down").flatMap(({ argument, path }) =>
    findUnknownSids(path, argument as number[], servers),
  );
  const preferred = findStepCommands(steps, "preferred-election").flatMap(({ argument, path }) =>
    argument === true ? [] : (argument as string[]).flatMap((name, at) => faultsOf([...path, at], name)),
  );
  const moved = findStepCommands(steps, "reassign").flatMap(({ argument, path }) =>
    Object.entries(argument as Record<string, number[]>).flatMap(([name, sids]) => [
      ...faultsOf([...path, name], name),
      ...findUnknownSids([...path, name], sids, servers),
    ]),
  );
  return [...shutDown, ...preferred, ...moved];
}

const maxSuggestedNames = 12;
