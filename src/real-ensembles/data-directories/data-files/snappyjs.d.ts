declare module "snappyjs" {
  /** Throws if the data is invalid, or would exceed `maxLength` bytes. */
  export function uncompress(compressed: Uint8Array, maxLength: number): Uint8Array;
}
