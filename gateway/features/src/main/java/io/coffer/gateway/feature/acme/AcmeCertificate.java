package io.coffer.gateway.feature.acme;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The certificate of one name, and the progress towards its successor.
 *
 * @param retired whether the name is no longer wanted; it is kept until its expiry, so that adding it again costs no order
 * @param revision the revision of the named value with the chain and the key; 0 before the first certificate
 * @param renewMillis the time from which a new certificate is due
 * @param waitMillis the time before which the authority is not asked about this name
 * @param failures since the last certificate
 * @param error the cause of the last of them
 */
public record AcmeCertificate(
        String name,
        boolean retired,
        long revision,
        long expiresMillis,
        long renewMillis,
        long waitMillis,
        int failures,
        String error,
        @Nullable PendingOrder order) {
    private static final Duration FIRST_BACKOFF = Duration.ofMinutes(1);
    private static final Duration MAX_BACKOFF = Duration.ofHours(6);

    /** This gives five attempts in the first hour, which is the limit of Let's Encrypt for failed validations. */
    private static final int BACKOFF_FACTOR = 3;

    /**
     * An order that the authority has accepted.
     *
     * @param key the sealed key pair of the coming certificate
     * @param answer the response to the challenge while it is published; otherwise empty
     * @param askedMillis when the authority was asked to validate or to sign; 0 before that
     */
    public record PendingOrder(String url, String key, boolean dns, String answer, long askedMillis) {
        PendingOrder answering(String text) {
            return new PendingOrder(url, key, dns, text, askedMillis);
        }

        PendingOrder withKey(String resealed) {
            return new PendingOrder(url, resealed, dns, answer, askedMillis);
        }

        PendingOrder askedAt(long millis) {
            return new PendingOrder(url, key, dns, answer, millis);
        }
    }

    static AcmeCertificate wanted(String name, long nowMillis) {
        return new AcmeCertificate(name, false, 0, 0, nowMillis, 0, 0, "", null);
    }

    /** The time of the next request to the authority. */
    public long nextMillis() {
        return order == null ? Math.max(renewMillis, waitMillis) : waitMillis;
    }

    /** The delay after one more failure. A short-lived certificate gets at least four attempts before it expires. */
    long backoffMillis() {
        long delay = (long) Math.min(
                FIRST_BACKOFF.toMillis() * Math.pow(BACKOFF_FACTOR, failures), (double) MAX_BACKOFF.toMillis());
        return expiresMillis > renewMillis ? Math.min(delay, Math.max(1000, (expiresMillis - renewMillis) / 4)) : delay;
    }

    /** The next renewal comes after two thirds of the time that is left. */
    AcmeCertificate issued(long newRevision, long endMillis, long nowMillis) {
        long renewal = nowMillis + (endMillis - nowMillis) * 2 / 3;
        return new AcmeCertificate(name, retired, newRevision, endMillis, renewal, 0, 0, "", null);
    }

    AcmeCertificate dueAt(long nowMillis) {
        long renewal = Math.min(renewMillis, nowMillis);
        return new AcmeCertificate(name, retired, revision, expiresMillis, renewal, 0, failures, error, order);
    }

    AcmeCertificate withRetired(boolean now) {
        return new AcmeCertificate(name, now, revision, expiresMillis, renewMillis, waitMillis, failures, error, order);
    }

    AcmeCertificate waitingUntil(long millis) {
        return new AcmeCertificate(name, retired, revision, expiresMillis, renewMillis, millis, failures, error, order);
    }

    AcmeCertificate withFailures(int count, String cause) {
        return new AcmeCertificate(
                name, retired, revision, expiresMillis, renewMillis, waitMillis, count, cause, order);
    }

    AcmeCertificate with(@Nullable PendingOrder other) {
        return new AcmeCertificate(
                name, retired, revision, expiresMillis, renewMillis, waitMillis, failures, error, other);
    }
}
