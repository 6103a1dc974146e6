/** With more servers than this, tables combine servers into groups and omit individual notifications. */
export const condenseThreshold = 9;
