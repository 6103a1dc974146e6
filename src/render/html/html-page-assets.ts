/** The scripts and styles of the HTML page. This module is loaded only when a page is rendered. */
export { engine, player, style } from "virtual:page";
