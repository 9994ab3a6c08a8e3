package io.coffer.gateway.api.admin.verify;

import io.coffer.common.id.VersionId;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.feature.verify.Cursor;
import io.coffer.gateway.feature.verify.Damage;
import io.coffer.gateway.feature.verify.ExtentHealth;
import io.coffer.gateway.feature.verify.Report;
import io.coffer.gateway.feature.verify.Subject;
import io.coffer.gateway.feature.verify.Verdict;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.feature.verify.VerifyScope;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/** Verification in the admin interface: each call answers one page, and a token with which the next call goes on. Thread-safe. */
public final class VerifyOperations {
    private static final int MAX_PREFIX_BYTES = 1024;

    private final Verifier verifier;

    VerifyOperations(Verifier verifier) {
        this.verifier = verifier;
    }

    public record VerifiedPage(
            Map<String, Long> counts,
            List<ListedObject> objects,
            List<Report.DiskFinding> disks,

            @Meaning("The bucket or disk at which the next page begins, for people.")
            String at,

            @Meaning("Empty after the last page.") String next) {}

    /** A version or part that is not whole. */
    public record ListedObject(
            Verdict verdict,
            String bucket,
            String key,
            @Meaning("Empty for a part.") String versionId,
            @Meaning("Empty for a version.") String uploadId,
            int partNumber,
            long size,

            @Meaning(
                    "The time at which it was deleted or overwritten, if only a recovery window keeps it. Otherwise empty.")
            String removed,

            long affectedRuns,
            long affectedBytes,

            @Meaning("The offset of the worst extent in the object.")
            long offset,

            ExtentHealth worstExtent) {
        static ListedObject of(Report.Affected affected) {
            Subject subject = affected.subject();
            Damage damage = affected.damage();
            VersionId version = subject.version();
            return new ListedObject(
                    damage.worst().verdict(),
                    affected.bucket(),
                    subject.key(),
                    version == null ? "" : VersionIds.text(version, subject.nullVersion()),
                    Objects.toString(subject.upload(), ""),
                    subject.part(),
                    subject.size(),
                    removalOf(subject),
                    damage.runs(),
                    damage.bytes(),
                    damage.offset(),
                    damage.worst());
        }
    }

    static String removalOf(Subject subject) {
        Long micros = subject.removedMicros();
        return micros == null ? "" : Times.text(TimeUnit.MICROSECONDS.toMillis(micros));
    }

    VerifiedPage verify(AdminRequest request) throws AdminException, RequestException {
        Verifier.Page page = verifier.page(cursor(request));
        Report report = page.report();

        Cursor next = page.next();
        return new VerifiedPage(
                counts(report::count),
                report.affected().stream().map(ListedObject::of).toList(),
                report.disks(),
                next == null ? "" : place(next),
                PageTokens.of(next));
    }

    static Map<String, Long> counts(ToLongFunction<Report.Count> value) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (Report.Count count : Report.Count.values()) {
            counts.put(name(count), value.applyAsLong(count));
        }
        return counts;
    }

    static VerifyScope scope(AdminRequest request) throws AdminException {
        VerifyScope scope = new VerifyScope(
                request.optional("bucket"),
                request.optional("prefix"),
                request.flag("quick"),
                request.flag("readTiers") ? true : null);
        if (scope.quick() && scope.readsTiers()) {
            throw AdminException.invalid("a quick verification cannot read remote tiers in full");
        }
        if (scope.bucket().isEmpty() && !scope.prefix().isEmpty()) {
            throw AdminException.invalid("'prefix' needs a 'bucket'");
        }
        if (scope.prefix().getBytes(StandardCharsets.UTF_8).length > MAX_PREFIX_BYTES) {
            throw AdminException.invalid("'prefix' has more than " + MAX_PREFIX_BYTES + " bytes, which no key has");
        }
        return scope;
    }

    private Cursor cursor(AdminRequest request) throws AdminException, RequestException {
        VerifyScope scope = scope(request);
        String token = request.optional("after");
        if (token.isEmpty()) {
            return begin(scope);
        }
        return PageTokens.parse(token, Cursor.class)
                .filter(cursor -> cursor.scope().equals(scope))
                .orElseThrow(() -> AdminException.invalid(
                        "'after' is not the 'next' of a page with the same bucket, prefix and mode"));
    }

    Cursor begin(VerifyScope scope) throws AdminException, RequestException {
        try {
            return verifier.begin(scope);
        } catch (RequestException e) {
            if (e.error() == RequestError.NO_SUCH_BUCKET) {
                throw new AdminException(404, "NoSuchBucket", "there is no bucket '" + scope.bucket() + "'");
            }
            throw e;
        }
    }

    private static String place(Cursor cursor) {
        Cursor.InBucket inBucket = cursor.inBucket();
        return inBucket != null
                ? "bucket " + inBucket.name()
                : "disk " + Objects.requireNonNull(cursor.onDisk()).disk();
    }

    /** The key of a count in an answer, such as {@code objectBytes}. */
    public static String name(Report.Count count) {
        return Pattern.compile("_(.)")
                .matcher(count.name().toLowerCase(Locale.ROOT))
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }
}
