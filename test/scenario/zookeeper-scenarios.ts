import { builtinScenarios } from "../../src/scenario/importers/builtin-scenarios.ts";

/** The built-in scenarios that use ZooKeeper's own protocol. */
export const zookeeperScenarios = builtinScenarios().filter(({ protocol }) => protocol === "zookeeper");
