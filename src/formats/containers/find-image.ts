import { type ImageProfile, type ImageVariables, imageProfiles } from "./images.ts";

export type { ImageVariables };

export function findImageProfile(image: string): ImageProfile | undefined {
  return imageProfiles.find((profile) => profile.image.test(image));
}

export function variablesOfImage(image: string): ImageVariables | undefined {
  return findImageProfile(image)?.variables;
}

export function findProfileByIdVariable(id: string | undefined): ImageProfile | undefined {
  return id ? imageProfiles.find(({ variables }) => variables.id === id) : undefined;
}

const settingsInFixes = ["tickTime", "initLimit", "syncLimit", "maxClientCnxns", "quorumListenOnAllIPs"];

/** Maps the settings in suggested fixes to the variables of the image whose id variable is `id`. */
export function imageSettingsFor(id: string): Readonly<Record<string, string>> | undefined {
  const profile = findProfileByIdVariable(id);
  return (
    profile &&
    Object.fromEntries(settingsInFixes.map((key) => [key, profile.settings[key] ?? `${profile.extraLines}=${key}`]))
  );
}

/**
 * Describes how a container gets its server id and server list. It has the variable names that the Docker image
 * expects, such as `ZOO_MY_ID`, and whether the user has set each one.
 */
export interface Setup extends ImageVariables {
  readonly isIdSet: boolean;
  readonly isListSet: boolean;
  /** True if the container's server list has no explicit ids, so its entries are numbered 1, 2, 3, … by position. */
  readonly isNumbered: boolean;
}

export function describeSetup({ variables }: ImageProfile, read: (name: string) => string | undefined): Setup {
  const list = read(variables.list);
  const isNumbered = list !== undefined && !/\bserver\.\d+=|::\d|\d\|/.test(list);
  return { ...variables, isIdSet: read(variables.id) !== undefined, isListSet: list !== undefined, isNumbered };
}

export interface ImageVersion {
  /** "3.5.6", or "3.5" if the tag has no patch number. */
  readonly text: string;
  readonly line: number;
}

/** As in `zookeeper:3.8.0-debian-10`. Confluent's tags are not ZooKeeper versions. */
export function parseImageVersion(image: string, line: () => number): ImageVersion | undefined {
  const [, text] = /(?:^|\/)zookeeper:(\d+\.\d+(?:\.\d+)?)(?![\d.])/.exec(image) ?? [];
  return text === undefined ? undefined : { text, line: line() };
}
