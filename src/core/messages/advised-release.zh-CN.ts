/** `./advised-release.en.ts` gives the reason. */
export const advisedRelease = "3.9 或更高系列的最新补丁版本";
