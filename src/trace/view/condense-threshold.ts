/** In a larger ensemble tables tell of groups of servers, and single notifications are not kept. */
export const condenseThreshold = 9;
