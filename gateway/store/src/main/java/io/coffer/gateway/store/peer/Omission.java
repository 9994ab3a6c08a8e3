package io.coffer.gateway.store.peer;

/**
 * A node whose records are missing from a result.
 *
 * @param node its name; empty for a tenant's administrator
 */
public record Omission(String node, Reason reason) {
    /** Why the records are missing. */
    public enum Reason {
        /** The cluster map says so, and it was not asked. */
        DOWN,
        /** It has just stopped, or is cut off. */
        NOT_CONNECTED,
        /** It has failed, or has not answered in time. */
        NO_ANSWER,
        /** It writes no audit files. */
        FILES_OFF,
        UNREADABLE,
        /** The rotation has overtaken the search, so a new search finds the older records. */
        ROTATED
    }
}
