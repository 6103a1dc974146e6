declare module "virtual:page" {
  /**
   * The bundled files of the HTML page: the animation script (`player`), the simulator (`engine`) and the CSS
   * (`style`).
   */
  export const player: string;
  export const engine: string;
  export const style: string;
}
