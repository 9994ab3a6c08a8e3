package io.coffer.gateway.feature.health.secrecy;

import java.util.List;

/**
 * Whether a drive may leave the operator's hands unerased. It is {@link Answer#YES} only if the records prove it.
 *
 * @param disk the name of the disk that the verdict is about; empty if no record has the given name
 * @param diskId empty for a system disk
 * @param objections the reasons against it, the weightiest first
 */
public record DriveVerdict(
        String disk, String diskId, List<String> serials, List<Objection> objections, Remedy remedy, Reveals reveals) {
    public enum Answer {
        YES,
        NO,
        UNKNOWN
    }

    /** A reason against sending a drive back. */
    public enum Objection {
        NEEDED(Answer.NO, "Some volumes cannot be read without it."),
        IN_USE(Answer.NO, "It is still in use."),
        PLAINTEXT(
                Answer.NO,
                "It was in use while the store had plaintext of an earlier release, which may still lie on it."),
        CLUSTER_KEY(
                Answer.NO,
                "It has held the built-in key, which opens the store's credentials and what that key has encrypted."),
        NODE_KEY(Answer.NO, "It has held the private key with which a dataserver connects to the cluster."),
        SHARES(
                Answer.NO,
                "Its share of the built-in key and that of another failed or removed drive open the key together."),
        NO_RECORD(
                Answer.UNKNOWN,
                "No record has this name. It may be mistyped, or the drive may have left before the upgrade to release 0.6.0 was finished."),
        EARLIER_USE(
                Answer.UNKNOWN,
                "It has the serial number of a former disk that may have held plaintext or keys, or none that tells it from such a disk."
                        + " It is safe only if it was new, or was erased before it was added again."),
        RESTORED(
                Answer.UNKNOWN,
                "It was in use before a restore, which has forgotten whether it was given the built-in key after the backup."),
        UNCHECKED(Answer.UNKNOWN, "The store could not find out whether it shared its drive with the keys of a node."),
        NO_ANSWER(
                Answer.UNKNOWN,
                "A metadata group does not answer, so it is not known whether the store has had plaintext.");

        private final Answer answer;
        private final String text;

        Objection(Answer answer, String text) {
            this.answer = answer;
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** The next step for the operator. */
    public enum Remedy {
        NONE(""),
        KEEP("Keep it unchanged, and try to bring it back, because it may have the last copy of some data."),
        DRAIN("Drain it first, or declare it lost if it is dead. Then ask again."),
        ERASE("Erase it with 'coffer disk erase'. If that fails, destroy it."),
        DESTROY("Destroy it. If it still takes writes, 'coffer disk erase' is enough.");

        private final String text;

        Remedy(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** The data that a drive has besides those of its objections. */
    public enum Reveals {
        CIPHERTEXT(
                "It reveals the number, sizes and times of its chunks, but no names, tags or other metadata of objects."),
        METADATA(
                "It reveals the metadata: the names of buckets, objects and users, sizes, dates, tags, user metadata, ETags and checksums."),
        UNKNOWN("");

        private final String text;

        Reveals(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    static final DriveVerdict NO_RECORD =
            new DriveVerdict("", "", List.of(), List.of(Objection.NO_RECORD), Remedy.ERASE, Reveals.UNKNOWN);

    public Answer answer() {
        return objections.isEmpty() ? Answer.YES : objections.getFirst().answer;
    }
}
