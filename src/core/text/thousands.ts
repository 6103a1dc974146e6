/** True for `1.000`, which is 1 in English and 1000 in German. */
export function mayBeThousands(text: string): boolean {
  return /^[1-9]\d{0,2}\.000$/.test(text);
}
