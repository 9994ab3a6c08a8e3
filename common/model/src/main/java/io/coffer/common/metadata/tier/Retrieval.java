package io.coffer.common.metadata.tier;

/** The speed, and with it the price, of a restore at a remote archive. S3 calls it the retrieval tier. */
public enum Retrieval {
    STANDARD("Standard"),
    BULK("Bulk"),
    EXPEDITED("Expedited");

    private final String word;

    Retrieval(String word) {
        this.word = word;
    }

    /** Its name in S3's documents. */
    public String word() {
        return word;
    }
}
