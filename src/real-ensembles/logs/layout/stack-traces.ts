/** The lines of a Java stack trace, without a container's name before them. */

export const exceptionLine = /^(?:[a-z]\w*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)\b/;
export const frameLine = /^\s*(?:at [\w$./@-]+\(|\.\.\. \d)/;
export const stackTraceLine =
  /^\s*(?:at [\w$./@-]+\(|\.\.\. \d|Caused by: |(?:[a-z]\w*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)\b)/;
