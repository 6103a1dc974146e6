/** This module is loaded only when a page is rendered. */
export { engine, player, style } from "virtual:page";
