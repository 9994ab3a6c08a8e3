package io.coffer.common.renewal;

/** The steps of a renewal, in their order. A step begins when every trusted node has finished the one before it. The names are stored. */
public enum RenewalStep {
    PREPARED("wait until the operator has saved the new keys"),
    TRUST("give each node a new key and the new authority"),
    PRESENT("present the new certificates"),
    RECONNECT("move all connections to the new certificates"),
    DISTRUST("refuse the former authority"),
    SHARE_KEY("hand out the new cluster key"),
    STORE_AUTHORITY("store the new authority"),
    USE_KEY("seal with the new cluster key, and end all sessions"),
    CREDENTIALS("replace the root key and the keys of operators and hosts, and end the join lines"),
    MASTER_KEYS("rotate the master keys"),
    RESEAL("seal the stored secrets again"),
    BACKUP("write the backup on the data disks with the new recovery key"),
    DONE("finish");

    private final String words;

    RenewalStep(String words) {
        this.words = words;
    }

    /** Describes the step with a verb phrase that can follow the word "to" in a message. */
    public String words() {
        return words;
    }

    public boolean isAfter(RenewalStep other) {
        return compareTo(other) > 0;
    }
}
