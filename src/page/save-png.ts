/** Downloads the current scene as a PNG at twice its size, with the caption above it. */
import { colours } from "../render/picture/colours.ts";
import { saveAs, toSafeFileName } from "./save.ts";

export function savePng(title: string, caption: string): void {
  const picture = document.querySelector<SVGSVGElement>(".stage svg");
  if (!picture) return;
  const isDark = matchMedia("(prefers-color-scheme: dark)").matches;
  const paint = isDark ? "dark" : "light";
  const [width, height] = [picture.width.baseVal.value, picture.height.baseVal.value];
  const copy = picture.cloneNode(true) as SVGSVGElement;
  copy.setAttribute("xmlns", "http://www.w3.org/2000/svg");
  // A standalone SVG image cannot use the page's CSS, so embed the styles.
  const style = document.createElementNS("http://www.w3.org/2000/svg", "style");
  style.textContent = `text{font-family:system-ui,sans-serif}${isDark ? darkRules() : ""}`;
  copy.prepend(style);
  const image = new Image();
  image.onload = () => {
    const canvas = document.createElement("canvas");
    canvas.width = width * 2;
    canvas.height = (height + 60) * 2;
    const context = canvas.getContext("2d");
    if (!context) return;
    context.scale(2, 2);
    context.fillStyle = colours.background[paint];
    context.fillRect(0, 0, width, height + 60);
    context.fillStyle = colours.text[paint];
    context.font = "700 20px system-ui, sans-serif";
    context.fillText(caption, 12, 34, width - 24);
    context.drawImage(image, 0, 60);
    saveAs(`${toSafeFileName(title)}.png`, canvas.toDataURL("image/png"));
  };
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(new XMLSerializer().serializeToString(copy))}`;
}

function darkRules(): string {
  return Object.entries(colours)
    .map(([name, { dark }]) => `.f-${name}{fill:${dark}}.s-${name}{stroke:${dark}}`)
    .join("");
}
