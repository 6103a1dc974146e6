declare module "virtual:page" {
  /** Scripts and the style of the page that plays, as text. */
  export const player: string;
  export const engine: string;
  export const style: string;
}
