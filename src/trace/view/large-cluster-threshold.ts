/** Above this many servers, tables show groups of servers, and individual notifications are not kept. */
export const condenseThreshold = 9;
