package io.coffer.common.metadata.split;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import java.time.Duration;

/**
 * Keeps renames between partitions from deleting their sources while a backup takes the images of the groups. Otherwise the image of the new key
 * could be older than the rename and that of the old key newer, and the backup would lack the object. Only cluster versions before 9 need it.
 *
 * <p>A rename checks the hold between its two steps. A backup whose hold begins after the check contains the new key,
 * and one whose hold ended before it contains the old key. No clocks are compared: a rename breaks a hold that is not
 * renewed, and the backup then notices that its images are void.
 *
 * @param <X> the exception for a failed call
 */
public final class RenameHold<X extends Exception> {

    /** A hold that is not renewed for this long belongs to a backup that has failed. */
    public static final Duration ABANDONED = Duration.ofSeconds(30);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);
    private static final String HELD = "held";

    private final NamedValue<String, X> value;

    /** The revision of the holder's last write. */
    private long revision;

    public RenameHold(SystemGroupCalls<X> group) {
        value = NamedValue.ofText(group, ValueNames.RENAME_HOLD);
    }

    public void begin() throws RefusedException, X {
        revision = value.rewrite(_ -> HELD).revision();
    }

    /** Does nothing to a hold that was broken. */
    public void renew() throws RefusedException, X {
        if (value.replace(revision, HELD)) {
            revision++;
        }
    }

    /** Returns whether the hold has lasted since {@link #begin}. */
    public boolean end() throws RefusedException, X {
        return value.replace(revision, "");
    }

    /** Returns once no backup holds renames back. Any thread may call it. */
    public void awaitEnd(Duration abandoned) throws RefusedException, InterruptedException, X {
        long seen = 0;
        Duration silence = Duration.ZERO;
        for (NamedValue.Stored<String> now = value.read(); !now.value().isEmpty(); now = value.read()) {
            silence = now.revision() == seen ? silence.plus(BETWEEN_LOOKS) : Duration.ZERO;
            seen = now.revision();
            if (silence.compareTo(abandoned) >= 0 && value.replace(seen, "")) {
                return;
            }
            Thread.sleep(BETWEEN_LOOKS);
        }
    }
}
