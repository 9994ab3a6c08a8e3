package io.coffer.common.rpc;

import io.coffer.common.time.WallClock;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Checks a certificate's validity period against a given clock, which may differ from the host's clock. */
final class Validity {
    private Validity() {}

    /**
     * @return the time at which the certificate was checked
     * @throws CertificateException if the certificate is not valid at that time; the message says by how much the clock
     *     would have to be wrong
     */
    static Instant check(X509Certificate certificate, WallClock clock) throws CertificateException {
        Instant now = clock.now();
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isBefore(from)) {
            throw new CertificateException("the certificate of " + subject(certificate) + " is valid from " + from
                    + " on, and the clock here shows " + shown(now) + ": it is behind by "
                    + atLeast(Duration.between(now, from)));
        }
        if (!now.isBefore(until)) {
            throw new CertificateException("the certificate of " + subject(certificate) + " was valid until " + until
                    + ", and the clock here shows " + shown(now) + ": unless that is right, it is ahead by "
                    + atLeast(Duration.between(until, now)));
        }
        return now;
    }

    private static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName().replaceFirst("^CN=", "");
    }

    private static Instant shown(Instant now) {
        return now.truncatedTo(ChronoUnit.SECONDS);
    }

    private static String atLeast(Duration apart) {
        long days = apart.toDays();
        return days > 0 ? "at least " + days + " days" : "at least " + Math.max(1, apart.toMinutes()) + " minutes";
    }
}
