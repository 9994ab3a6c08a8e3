package io.coffer.gateway.feature.health.secrecy;

import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.DataSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of the store's encryption at one time.
 *
 * @param progress null while a bucket group does not answer
 * @param paused whether an operator has paused the encryption of old objects
 * @param reencryption null while it is unknown
 * @param tiers the bytes of plaintext in remote tiers, by the name of the storage class
 * @param stage the place from which plaintext can still reach a new drive
 * @param goneMillis the time since which it cannot; 0 before that, and in a store that has always encrypted
 * @param plaintextDrives the present drives on which plaintext may lie
 * @param keyDrives the present data drives that hold the cluster key, or may have traces of it
 * @param onlyKeyTraces whether the key has been overwritten on them
 * @param keyReason a clause with the reason for that and the remedy; empty if there are none
 */
public record EncryptionStatus(
        @Nullable EncryptionProgress progress,
        boolean paused,
        @Nullable ReencryptionStatus reencryption,
        Key key,
        SortedMap<String, Long> tiers,
        PlaintextTraces.Stage stage,
        long goneMillis,
        List<String> plaintextDrives,
        List<String> keyDrives,
        boolean onlyKeyTraces,
        String keyReason) {
    /** The encryption key that protects the master keys. */
    public enum Key {
        BUILT_IN,
        OPERATOR,
        /** The operator's key has not replaced its predecessor in all master keys yet. */
        CHANGING,
        /** This process has no encryption key, because it serves no objects. */
        UNKNOWN
    }

    /** The objects on the store's own drives. */
    public enum Coverage {
        ENCRYPTED,
        CONVERTING,
        UPGRADE_UNFINISHED,
        UNKNOWN
    }

    public Coverage coverage() {
        return progress == null
                ? Coverage.UNKNOWN
                : switch (progress.state()) {
                    case NOT_NEEDED, DONE -> Coverage.ENCRYPTED;
                    case RUNNING -> Coverage.CONVERTING;
                    case WAITING_FOR_UPGRADE -> Coverage.UPGRADE_UNFINISHED;
                };
    }

    /** The progress, with zeros while it is unknown. */
    public EncryptionProgress figures() {
        return Objects.requireNonNullElse(progress, EncryptionProgress.NOT_NEEDED);
    }

    /** The whole state as one line of clauses. */
    public String summary() {
        List<String> clauses = new ArrayList<>(List.of(objects()));
        if (reencryption != null && reencryption.state() != ReencryptionStatus.State.NOT_ASKED) {
            clauses.add(reencryption.summary());
        }
        tiers.forEach((name, bytes) -> clauses.add(size(bytes) + " of old objects in the tier " + name
                + " are not encrypted until 'coffer admin tier recall " + name
                + "' fetches them, which its provider may bill"));
        if (coverage() == Coverage.ENCRYPTED && !plaintextDrives.isEmpty()) {
            clauses.add("deleted plaintext may lie on " + drives(plaintextDrives) + newDrives());
        }
        if (!keyDrives.isEmpty()) {
            clauses.add((onlyKeyTraces ? "traces of the built-in key may be on " : "the built-in key itself is on ")
                    + drives(keyDrives) + ", because " + keyReason);
        }
        return String.join("; ", clauses);
    }

    private String objects() {
        String with = switch (key) {
            case BUILT_IN -> " with the built-in key";
            case OPERATOR -> " with the operator's key";
            case CHANGING -> ", and the operator's key has yet to replace the former one";
            case UNKNOWN -> "";
        };
        EncryptionProgress now = figures();
        return switch (coverage()) {
            case ENCRYPTED -> "every object" + (now.tierBytes() > 0 ? " on the drives" : "") + " is encrypted" + with;
            case CONVERTING ->
                "new objects are encrypted%s; old objects follow, %s of %s done%s"
                        .formatted(
                                with,
                                size(now.doneBytes()),
                                size(now.totalBytes()),
                                paused
                                        ? ", but the job is paused"
                                        : now.problem().isEmpty() ? "" : ", but the job is stuck");
            case UPGRADE_UNFINISHED ->
                (key == Key.OPERATOR
                                ? "new objects are encrypted" + with + "; old objects follow"
                                : "it begins for all objects")
                        + " with 'coffer admin upgrade finish'";
            case UNKNOWN -> "unknown while a metadata group does not answer";
        };
    }

    private String newDrives() {
        return switch (stage) {
            case OBJECTS, REFERENCES -> ", and can reach new ones until its last copies are released";
            case DELETIONS ->
                ", and can reach new ones until it is reclaimed, which waits for the next backup and for absent disks";
            case ORPHANS -> ", and can reach new ones until all disks answer and their orphan chunks are deleted";
            case METADATA -> ", and can reach new ones until every metaserver has rewritten its files";
            case GONE -> ", but reaches no new one";
        };
    }

    private static String drives(List<String> names) {
        return names.size() == 1 ? names.getFirst() : names.size() + " drives";
    }

    private static String size(long bytes) {
        return DataSize.ofBytes(bytes).rounded();
    }

    /** Adds its metrics, which are NaN while they are unknown. */
    public static void measure(MetricSet metrics, @Nullable EncryptionStatus status) {
        EncryptionStatus known = status == null || status.progress == null ? null : status;
        gauge(
                metrics,
                "coffer.encryption.complete",
                "1 if every object is encrypted, also in remote tiers",
                known,
                now -> now.coverage() == Coverage.ENCRYPTED && now.figures().tierBytes() == 0 ? 1 : 0);
        gauge(
                metrics,
                "coffer.encryption.remaining.bytes",
                "An estimate of the old objects that the encryption has yet to pass",
                known,
                now -> now.figures().totalBytes() - now.figures().doneBytes());
        gauge(
                metrics,
                "coffer.encryption.tier.plaintext.bytes",
                "Plaintext that was found in remote tiers",
                known,
                now -> now.figures().tierBytes());
        gauge(
                metrics,
                "coffer.encryption.plaintext.drives",
                "Drives of the store on which plaintext may lie",
                known,
                now -> now.plaintextDrives.size());
        gauge(
                metrics,
                "coffer.encryption.key.drives",
                "Data drives that hold the built-in key, or may have traces of it",
                status,
                now -> now.keyDrives.size());
        ReencryptionStatus again = status == null ? null : status.reencryption;
        metrics.gauge(
                "coffer.encryption.renewal.remaining.bytes",
                "An estimate of the old objects that have yet to get new data keys",
                () -> again == null
                        ? Double.NaN
                        : (double) (again.progress().totalBytes()
                                - again.progress().doneBytes()));
    }

    private static void gauge(
            MetricSet metrics,
            String name,
            String description,
            @Nullable EncryptionStatus status,
            ToLongFunction<EncryptionStatus> figure) {
        metrics.gauge(name, description, () -> status == null ? Double.NaN : (double) figure.applyAsLong(status));
    }
}
