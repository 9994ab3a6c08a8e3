package io.coffer.gateway.api.admin.verify;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.verify.Cursor;
import io.coffer.gateway.feature.verify.Report;
import io.coffer.gateway.feature.verify.Verification;
import io.coffer.gateway.feature.verify.Verifications;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.feature.verify.VerifyScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The routes of the background verification. Thread-safe. */
public final class VerificationOperations {
    private static final int DEFAULT_PARALLEL = 8;
    private static final int DEFAULT_DAYS = 30;
    private static final int MAX_DAYS = 365;

    private final Verifier verifier;
    private final VerifyOperations pages;
    private final Verifications verifications;

    VerificationOperations(Verifier verifier) {
        this.verifier = verifier;
        this.pages = new VerifyOperations(verifier);
        this.verifications = verifier.background();
    }

    public record VerificationStatus(
            Verifications.State state,
            String bucket,
            String prefix,
            boolean quick,
            boolean readTiers,
            String started,
            String due,
            long lateSeconds,
            Map<String, Long> counts,
            List<VerifyOperations.ListedObject> objects,
            List<Report.DiskFinding> disks,

            @Meaning("Whether the two lists lack some findings. The counts are complete.")
            boolean truncated) {}

    List<Route> routes() {
        return List.of(
                route(
                                "StartVerification",
                                "POST verification",
                                OPERATIONS,
                                "Starts a verification on all gateways. 409 VerificationRunning while another one runs, 404 NoSuchKey if no objects match.")
                        .body(
                                Field.name("bucket", "Only this bucket."),
                                Field.text("prefix", "Only keys of that bucket that begin with this prefix."),
                                Field.flag("quick", "Checks that chunks exist, without reading them."),
                                Field.flag(
                                        "readTiers",
                                        "Reads the objects in remote tiers in full, instead of only the end of each."),
                                Field.count(
                                        "parallel",
                                        "The objects that each gateway checks at once, from 1 to 16. The default is 8."),
                                Field.count(
                                        "days", "The days after which it is late, from 1 to 365. The default is 30."))
                        .does(this::start),
                route(
                                "GetVerification",
                                "GET verification",
                                OPERATIONS,
                                "Shows the progress and the findings of the last background verification.")
                        .answers(VerificationStatus.class, _ -> status()),
                route(
                                "CancelVerification",
                                "DELETE verification",
                                OPERATIONS,
                                "Stops the background verification and keeps its findings.")
                        .does(_ -> verifications.cancel()));
    }

    private void start(AdminRequest request) throws AdminException, RequestException, RefusedException {
        int parallel = number(request, "parallel", DEFAULT_PARALLEL, Verification.MAX_PARALLEL);
        Duration within = Duration.ofDays(number(request, "days", DEFAULT_DAYS, MAX_DAYS));
        VerifyScope scope = VerifyOperations.scope(request);
        Cursor start = pages.begin(scope);
        if (verifier.findsNothing(start)) {
            throw new AdminException(
                    404,
                    "NoSuchKey",
                    "no objects match '" + scope.bucket() + "/" + scope.prefix()
                            + "', so no verification was started: check the spelling");
        }
        if (!verifications.start(start, parallel, within)) {
            throw new AdminException(
                    409,
                    "VerificationRunning",
                    "a verification is running: wait for it, or run 'coffer admin verification cancel'");
        }
    }

    private static int number(AdminRequest request, String name, int usual, int most) throws AdminException {
        int number = request.has(name) ? request.count(name) : usual;
        if (number < 1 || number > most) {
            throw AdminException.invalid("'" + name + "' must be from 1 to " + most);
        }
        return number;
    }

    private VerificationStatus status() throws AdminException, RequestException {
        Verifications.Status status = verifications
                .status()
                .orElseThrow(() -> new AdminException(404, "NoSuchVerification", "no verification has been started"));
        VerifyScope scope = status.run().start().scope();
        return new VerificationStatus(
                status.state(),
                scope.bucket(),
                scope.prefix(),
                scope.quick(),
                scope.readsTiers(),
                Times.text(status.run().startedMillis()),
                Times.text(status.run().dueMillis()),
                status.late().toSeconds(),
                VerifyOperations.counts(count -> status.counts().getOrDefault(count, 0L)),
                status.objects().stream().map(VerifyOperations.ListedObject::of).toList(),
                status.disks(),
                status.truncated());
    }
}
