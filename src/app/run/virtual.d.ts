declare module "virtual:page" {
  /** The bundled source of the HTML page's player. `engine` is its simulator, and `style` is its CSS. */
  export const player: string;
  export const engine: string;
  export const style: string;
}
