import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";

const hasMemberLists = ({ text }: { readonly text: string }) => /^members:/m.test(text);

/** The built-in scenarios in which each server has its own member list. Many commands refuse them. */
export const resizeScenarios = builtinScenarios().filter(hasMemberLists);

/** The built-in scenarios, of any protocol, in which all servers have one member list. */
export const oneListScenarios = builtinScenarios().filter((scenario) => !hasMemberLists(scenario));

/** Those that use ZooKeeper's own protocol. */
export const zookeeperScenarios = oneListScenarios.filter(({ protocol }) => protocol === "zookeeper");
