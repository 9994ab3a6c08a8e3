package io.coffer.gateway.api.admin.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.backuptarget.AttackedTarget;
import io.coffer.gateway.feature.backuptarget.KnownTargets;
import io.coffer.gateway.feature.health.window.Incident;
import io.coffer.gateway.feature.health.window.Incidents;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The route that lists unusual losses with the facts that a response needs. Thread-safe. */
public record LossRoutes(AdminParts parts, Incidents incidents, KnownTargets targets) {
    record ListedLosses(
            @Meaning("Its name before any deletion.") String bucket,

            @Meaning("The name that means this bucket before and after its deletion.")
            String exactName,

            String ownerId,

            @Meaning("The moment before the losses began, to the microsecond.")
            String before,

            boolean acknowledged,
            @Meaning("Whether a rollback has undone them.") boolean restored,

            @Meaning(
                    "The moment of a complete rollback that has followed or caused them; empty for none, and after further losses.")
            String rolledBackTo,

            @Meaning("Whether a return to the moment before them would undo a rollback.")
            boolean undoesRollback,

            @Meaning("Describes the logins that have caused them.")
            List<String> logins,

            @Meaning("The enabled keys that have caused them, and the bucket's other backup keys.")
            List<String> enabledKeys,

            @Meaning("The backup program; empty for an ordinary bucket.")
            String program,

            @Meaning("The bucket's own quota; 0 without one.")
            long quotaBytes,

            @Meaning("A quota with room for new backups; 0 if the present one has room, or if the disks have none.")
            long raisedQuotaBytes) {}

    public List<Route> routes() {
        return List.of(Route.route(
                        "ListUnusualLosses",
                        "GET unusual-losses",
                        Access.READ_ONLY,
                        "Lists the unusual losses that have an alarm, and the acknowledged ones of the last seven days.")
                .lists(ListedLosses.class, this::list));
    }

    private Page<ListedLosses> list(AdminRequest request) throws RefusedException, RequestException {
        List<Incidents.Named> all = incidents.losses();
        int attacked = (int) all.stream()
                .filter(one -> !one.response().isRestored())
                .map(one -> one.bucket().id())
                .distinct()
                .count();
        List<ListedLosses> listed = new ArrayList<>();
        for (Incidents.Named one : all) {
            Bucket bucket = one.bucket();
            Incident.Losses losses = Objects.requireNonNull(one.incident().losses());
            AttackedTarget target =
                    AttackedTarget.read(targets, parts.identities().keys(), bucket, Math.max(1, attacked));
            listed.add(new ListedLosses(
                    RecoverableBuckets.liveName(bucket),
                    RecoverableBuckets.exactName(bucket),
                    bucket.owner().value(),
                    Times.moment(losses.beforeMicros()),
                    one.incident().acknowledgedMicros() != 0,
                    one.response().isRestored(),
                    one.response().rolledBackMicros() == 0
                            ? ""
                            : Times.moment(one.response().rolledBackMicros()),
                    one.response().undoesRollback(),
                    losses.logins(),
                    Stream.concat(one.response().enabledKeys().stream(), target.enabledKeys().stream())
                            .distinct()
                            .toList(),
                    target.program(),
                    target.quotaBytes(),
                    target.raisedQuotaBytes()));
        }
        return Page.all(listed);
    }
}
