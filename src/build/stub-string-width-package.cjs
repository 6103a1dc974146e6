// Replaces the packages string-width and fast-string-width in the build, because their regular expressions are slow to
// compile. This module returns the same widths. It loads fast-string-width only for text that is neither English nor
// Chinese.
const singleColumns = /^[\x20-\x7e·→✔…“”\u2500-\u257f]*$/;
const doubleColumns = /[\u4e00-\u9fff、。「」，：；！？（）]/g;

module.exports = (text) => {
  if (singleColumns.test(text)) return text.length;
  const narrow = text.replace(doubleColumns, "");
  if (singleColumns.test(narrow)) return 2 * text.length - narrow.length;
  return require("../../node_modules/fast-string-width/dist/index.js").default(text);
};
