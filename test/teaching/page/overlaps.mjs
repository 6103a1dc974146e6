/**
 * Returns a message for each pair of texts or controls that overlap, for each text that is cut off at the side, and one
 * if the page is wider than the window. This function runs in the browser, so it must not use anything outside it.
 */
export function findOverlaps() {
  const { scrollWidth, clientWidth } = document.documentElement;
  const problems = scrollWidth > clientWidth + 1 ? [`the page is ${scrollWidth} px wide`] : [];
  const measure = (elements) =>
    [...elements]
      .filter((element) => element.checkVisibility({ visibilityProperty: true }))
      .map((element) => ({
        name: element.textContent.trim() || element.ariaLabel,
        box: element.getBoundingClientRect(),
      }))
      .filter(({ name, box }) => name && box.width > 0);
  const shared = (a, b, from, to) => Math.min(a[to], b[to]) - Math.max(a[from], b[from]);
  // A text's box is taller than its letters, so a small overlap is allowed.
  const overlap = (a, b) =>
    shared(a, b, "left", "right") > 1.5 && shared(a, b, "top", "bottom") > Math.min(a.height, b.height) * 0.3;
  const compare = (items) => {
    for (const [at, one] of items.entries()) {
      for (const other of items.slice(at + 1)) {
        if (overlap(one.box, other.box)) problems.push(`"${one.name}" overlaps "${other.name}"`);
      }
    }
  };
  // The election table's headings and the footer stay in place while other content scrolls under them, so each is
  // checked as a separate group.
  for (const picture of document.querySelectorAll("svg")) {
    const texts = measure(picture.querySelectorAll("text"));
    const frame = picture.getBoundingClientRect();
    compare(texts);
    for (const { name, box } of texts) {
      if (box.left < frame.left - 2 || box.right > frame.right + 2) problems.push(`"${name}" is cut off`);
    }
  }
  const blocks =
    "h1, select, button, .caption, .meter p, .bar span, .legend span, .strip-legend > *, .actions p, dl div, .details p";
  compare(measure([...document.querySelectorAll(blocks)].filter((element) => !element.closest("footer, dialog"))));
  compare(measure(document.querySelectorAll("footer > *")));
  const servers = [...document.querySelectorAll(".server > circle:nth-child(2)")].map((circle) =>
    circle.getBoundingClientRect(),
  );
  const touches = (a, b) => a !== b && Math.hypot(a.x - b.x, a.y - b.y) < a.width - 4;
  if (servers.some((a) => servers.some((b) => touches(a, b)))) problems.push("two servers overlap");
  return problems;
}
