/** True for `release: 3.10`, which must stay text: as a number, it would be 3.1. */
export function isReleaseWithZero(field: unknown, written: string): boolean {
  return field === "release" && /^\d+\.\d+0$/.test(written);
}
