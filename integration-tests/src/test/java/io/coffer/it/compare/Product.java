package io.coffer.it.compare;

/** A store that can be compared. It serves S3 on {@link #S3_PORT} of every host, with the root keys of the tests. */
interface Product {
    int S3_PORT = 9000;

    /** The first host opens these two ports if {@link Turn#opensPorts}. */
    int SFTP_PORT = 8022;

    int SWIFT_PORT = 8080;

    /** Its release and layout, as a phrase for the notes of the table. */
    String describe(Testbed testbed, boolean tls) throws Exception;

    /** Returns when all servers say that they are ready. */
    void start(Turn turn) throws Exception;

    /** Waits until writes reach all their copies, because they are cheaper before that. */
    void awaitRedundancy(Turn turn) throws Exception;

    /** Launches a single node at {@link Turn#remoteEndpoint}, as the destination of replicas and tiers. */
    void startRemote(Turn turn) throws Exception;

    Operator operator(Turn turn) throws Exception;

    boolean needsWarmUp();
}
