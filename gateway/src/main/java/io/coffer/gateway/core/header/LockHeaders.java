package io.coffer.gateway.core.header;

import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Pattern;

/** The headers by which a write locks its version, and by which a read tells of the lock. */
public final class LockHeaders {
    public static final String MODE = "x-amz-object-lock-mode";
    public static final String UNTIL = "x-amz-object-lock-retain-until-date";
    public static final String HOLD = "x-amz-object-lock-legal-hold";

    /** Ends of retentions fit into four digits of a year. */
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

    /** PHP's spelling of ISO 8601 has no colon in the offset. */
    private static final Pattern BARE_OFFSET = Pattern.compile("([+-][0-9]{2})([0-9]{2})$");

    private LockHeaders() {}

    /** What a write asks for; {@link VersionLock#NONE} when it asks for nothing. */
    public static VersionLock parse(Headers headers) throws RequestException {
        String mode = headers.first(MODE);
        String until = headers.first(UNTIL);
        String hold = headers.first(HOLD);
        if (mode == null && until == null && hold == null) {
            return VersionLock.NONE;
        }
        if ((mode == null) != (until == null)) {
            throw RequestException.invalidArgument(
                    UNTIL + " and " + MODE + " must both be supplied", mode == null ? UNTIL : MODE, null);
        }
        VersionLock lock = VersionLock.NONE.withHold(hold != null && isOn(hold));
        return mode == null || until == null ? lock : lock.withRetention(mode(mode), time(until));
    }

    private static RetentionMode mode(String text) throws RequestException {
        return modeOf(text)
                .orElseThrow(() -> RequestException.invalidArgument("Unknown wormMode directive.", MODE, text));
    }

    /** As headers and documents spell it. */
    public static Optional<RetentionMode> modeOf(String text) {
        return switch (text) {
            case "GOVERNANCE" -> Optional.of(RetentionMode.GOVERNANCE);
            case "COMPLIANCE" -> Optional.of(RetentionMode.COMPLIANCE);
            default -> Optional.empty();
        };
    }

    private static long time(String text) throws RequestException {
        return timeOf(text)
                .orElseThrow(() -> RequestException.invalidArgument(
                        "The retain until date must be provided in ISO 8601 format", UNTIL, text));
    }

    /** Milliseconds since 1970; empty for what is no date, or one that nobody could ever write down. */
    public static Optional<Long> timeOf(String text) {
        try {
            Instant time = OffsetDateTime.parse(
                            BARE_OFFSET.matcher(text.strip()).replaceFirst("$1:$2"))
                    .toInstant();
            return time.isAfter(LATEST) || time.toEpochMilli() <= 0
                    ? Optional.empty()
                    : Optional.of(time.toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static boolean isOn(String text) throws RequestException {
        return switch (text) {
            case "ON" -> true;
            case "OFF" -> false;
            default -> throw RequestException.invalidArgument("Legal Hold must be either of 'ON' or 'OFF'", HOLD, text);
        };
    }

    /** Tells a reader of the lock. */
    static void write(VersionLock lock, Headers.Builder response) {
        RetentionMode mode = lock.mode();
        if (mode != null) {
            response.add(MODE, mode.name());
            response.add(UNTIL, Instant.ofEpochMilli(lock.untilMillis()).toString());
        }
        if (lock.hold()) {
            response.add(HOLD, "ON");
        } else if (lock.released()) {
            response.add(HOLD, "OFF");
        }
    }
}
