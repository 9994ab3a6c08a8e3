package io.coffer.deploy.cli.bench;

/** The kind of requests that the clients send. */
enum Workload {
    PUT,
    GET,
    /** GET and PUT on the same keys. */
    MIXED,
    /** Pages of ListObjectsV2, from the first to the last and again. */
    LIST,
    /** DeleteObject, or DeleteObjects in batches; ends when nothing is left. */
    DELETE,
    /** GET, for a {@link NetworkCheck}. */
    NETWORK,
    /** A {@link DiskCheck}, which sends no requests. */
    DISKS;

    /** Whether the objects must be there first. */
    boolean readsObjects() {
        return this == GET || this == MIXED || this == DELETE || this == NETWORK;
    }
}
