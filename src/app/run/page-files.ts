/** Loaded only when a page is made. */
export { engine, player, style } from "virtual:page";
