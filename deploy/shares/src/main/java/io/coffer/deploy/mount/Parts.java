package io.coffer.deploy.mount;

/** Divides a file of unknown length into the parts of an upload, which count from 0. Their size doubles with every thousand. */
final class Parts {
    static final long FIRST_BYTES = 8L << 20;

    /** The limit of S3 for one part. */
    static final long MAX_BYTES = 5L << 30;

    private static final int COUNT = 10_000;
    private static final int PER_SIZE = 1000;

    /** About 7.8 TiB. */
    static final long MAX_FILE_BYTES = start(COUNT);

    private Parts() {}

    static long start(int part) {
        long size = FIRST_BYTES << (part / PER_SIZE);
        return (size - FIRST_BYTES) * PER_SIZE + size * (part % PER_SIZE);
    }

    static int at(long offset) {
        int doublings = Long.SIZE - 1 - Long.numberOfLeadingZeros(offset / (FIRST_BYTES * PER_SIZE) + 1);
        int first = doublings * PER_SIZE;
        return first + (int) ((offset - start(first)) / (FIRST_BYTES << doublings));
    }
}
