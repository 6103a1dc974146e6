import { colours, darkRules } from "../render/picture/colours.ts";
import { saveAs, toSafeFileName } from "./download-file.ts";

const margin = 16;
const captionHeight = 56;

/** Saves the caption, the cluster and the election table, at double resolution. */
export async function savePng(title: string, caption: string): Promise<void> {
  const theme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const pictures = [...document.querySelectorAll<SVGSVGElement>("svg.picture")];
  const [cluster, headings, rows] = await Promise.all(pictures.map((picture) => toImage(picture, theme === "dark")));
  const canvas = document.createElement("canvas");
  const context = canvas.getContext("2d");
  if (!cluster || !headings || !rows || !context) return;
  const width = cluster.width + rows.width + 3 * margin;
  const height = captionHeight + Math.max(cluster.height, headings.height + rows.height) + margin;
  Object.assign(canvas, { width: width * 2, height: height * 2 });
  context.scale(2, 2);
  context.fillStyle = colours.background[theme];
  context.fillRect(0, 0, width, height);
  context.fillStyle = colours.text[theme];
  context.font = "700 20px system-ui, sans-serif";
  context.fillText(caption, margin, 36, width - 2 * margin);
  context.drawImage(cluster, margin, captionHeight);
  context.drawImage(headings, cluster.width + 2 * margin, captionHeight);
  context.drawImage(rows, cluster.width + 2 * margin, captionHeight + headings.height);
  saveAs(`${toSafeFileName(title)}.png`, canvas.toDataURL("image/png"));
}

/** An image cannot use the page's CSS, so the styles are embedded. */
async function toImage(picture: SVGSVGElement, isDark: boolean): Promise<HTMLImageElement> {
  const copy = picture.cloneNode(true) as SVGSVGElement;
  const { width, height } = picture.viewBox.baseVal;
  copy.removeAttribute("style");
  copy.setAttribute("width", String(width));
  copy.setAttribute("height", String(height));
  const style = document.createElementNS("http://www.w3.org/2000/svg", "style");
  style.textContent = `text{font-family:system-ui,sans-serif}${isDark ? darkRules() : ""}`;
  copy.prepend(style);
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(new XMLSerializer().serializeToString(copy))}`;
  await image.decode();
  return image;
}
