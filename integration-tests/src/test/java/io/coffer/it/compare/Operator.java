package io.coffer.it.compare;

/** The tasks that both products have, but for which each has its own commands. */
interface Operator {
    /** The bucket of the remote that holds the tier. */
    String TIER_BUCKET = "tier";

    String TIER = "WARM";

    /** Runs the product's command in a new process, and returns its output, which has a line for each bucket. */
    String listBuckets() throws Exception;

    /** Makes the running remote known to the store, and defines the tier there. */
    void addRemote() throws Exception;

    /** Sends all new objects of a bucket to the remote's bucket of the same name. */
    void replicate(String bucket) throws Exception;

    /** Writes the objects, and returns when their bytes are in the tier. */
    void writeToTier(Workload load, String bucket) throws Exception;

    /** Returns when a host that is starting has got its pieces of the objects. */
    void awaitRepair(Workload load, String bucket, int host) throws Exception;

    /** Throws unless the host has those pieces. */
    void checkRepair(Workload load, String bucket, int host) throws Exception;
}
