/** Returns a message for each pair of overlapping SVG texts, and one if the page is wider than the window. */
export const overlapsIn = (page) =>
  page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    const texts = [...document.querySelectorAll("svg text")]
      .map((element) => ({ words: element.textContent.trim(), box: element.getBoundingClientRect() }))
      .filter(({ words, box }) => words !== "" && box.width > 0);
    const common = (a, b, [from, to]) => Math.min(a[to], b[to]) - Math.max(a[from], b[from]);
    const onEachOther = texts.flatMap(({ words, box }, at) =>
      texts
        .slice(at + 1)
        // A text's box is taller than its letters, so a small overlap is allowed.
        .filter((other) => common(box, other.box, ["left", "right"]) > 1.5)
        .filter((other) => common(box, other.box, ["top", "bottom"]) > Math.min(box.height, other.box.height) * 0.3)
        .map((other) => `"${words}" lies on "${other.words}"`),
    );
    return scrollWidth > clientWidth + 1 ? [...onEachOther, `${scrollWidth} px wide`] : onEachOther;
  });
