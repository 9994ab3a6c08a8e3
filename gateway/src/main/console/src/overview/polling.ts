/** The options of the queries that show the present state. */
export const POLLING = { refetchInterval: 10_000 };
