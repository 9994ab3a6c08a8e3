package io.coffer.common.id;

import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A version of an object by its place in time: the hybrid logical clock of its bucket group, in microseconds since 1970,
 * strictly ascending per key. The text form, 32 characters, is what S3's answers carry for a version that is not the null
 * version; whether a version is the null version is a property of {@code ObjectVersion}.
 *
 * @param foreign the text form of a version that has kept its id from another store; empty for all others. Equality ignores it
 */
public record VersionId(long sequence, String foreign) implements Comparable<VersionId> {
    private static final String PREFIX = "cv10000000000000";
    private static final Pattern FOREIGN = Pattern.compile("[A-Za-z0-9._-]{31,36}");

    public VersionId {
        if (sequence <= 0) {
            throw new IllegalArgumentException("version sequence must be positive: " + sequence);
        }
    }

    public VersionId(long sequence) {
        this(sequence, "");
    }

    /** Whether a text has the form of the ids of MinIO, Amazon or Ceph, which a version may keep. */
    public static boolean isForeign(String text) {
        return !text.startsWith("cv1") && FOREIGN.matcher(text).matches();
    }

    /**
     * Parses the text form.
     *
     * @throws IllegalArgumentException if {@code text} was never made by {@link #toString}
     */
    public static VersionId parse(String text) {
        if (text.length() != 32 || !text.startsWith(PREFIX)) {
            throw new IllegalArgumentException("not a version id");
        }
        VersionId id = new VersionId(HexFormat.fromHexDigitsToLong(text, 16, 32));
        if (!id.toString().equals(text)) {
            throw new IllegalArgumentException("not a version id");
        }
        return id;
    }

    @Override
    public int compareTo(VersionId other) {
        return Long.compare(sequence, other.sequence);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VersionId id && id.sequence == sequence;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(sequence);
    }

    @Override
    public String toString() {
        return foreign.isEmpty() ? PREFIX + HexFormat.of().toHexDigits(sequence) : foreign;
    }
}
