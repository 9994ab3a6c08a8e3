package io.coffer.gateway.api.admin.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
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
public record LossRoutes(AdminDependencies dependencies, Incidents incidents, KnownTargets targets) {
    public record ListedLosses(
            @Meaning("Its name before any deletion.") String bucket,

            @Meaning("The name that means this bucket before and after its deletion.")
            String exactName,

            String ownerId,

            @Meaning(
                    "The moment before the earliest losses with an open alarm, or else before the latest ones, to the microsecond.")
            String before,

            @Meaning("Whether all its alarms about losses are acknowledged.")
            boolean acknowledged,

            @Meaning(
                    "needs-rollback, restored, or needs-moment if a rollback or other losses put 'before' in doubt. With 'to' it is one of the first two.")
            String state,

            @Meaning(
                    "The moments before all its remembered losses, except for those of rollbacks, in the order of time.")
            List<String> moments,

            @Meaning("Describes the logins that have caused the losses with an open alarm, or those since the moment.")
            List<String> logins,

            @Meaning("The enabled keys that have caused them, and the bucket's other backup keys.")
            List<String> enabledKeys,

            @Meaning("The further causes of losses since the moment, named as in the timeline.")
            List<String> otherSenders,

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
                        "Lists the buckets with an open alarm about unusual losses, or an acknowledged one from the last seven days.")
                .query(Field.name("to", "The moment to return to, in RFC 3339. The default is each bucket's 'before'."))
                .lists(ListedLosses.class, this::list));
    }

    private Page<ListedLosses> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String to = request.parameter("to");
        List<Incidents.Attacked> all = incidents.lossesByBucket(to.isEmpty() ? null : Times.moment("to", to));
        int attacked = (int)
                all.stream().filter(one -> !one.named().response().isRestored()).count();
        List<ListedLosses> listed = new ArrayList<>();
        for (Incidents.Attacked entry : all) {
            Incidents.Named one = entry.named();
            Bucket bucket = one.bucket();
            Incident.Losses losses = Objects.requireNonNull(one.incident().losses());
            AttackedTarget target =
                    AttackedTarget.read(targets, dependencies.identities().keys(), bucket, Math.max(1, attacked));
            List<String> keys = Stream.concat(one.response().enabledKeys().stream(), target.enabledKeys().stream())
                    .distinct()
                    .toList();
            listed.add(new ListedLosses(
                    RecoverableBuckets.liveName(bucket),
                    RecoverableBuckets.exactName(bucket),
                    bucket.owner().value(),
                    Times.moment(losses.beforeMicros()),
                    one.incident().acknowledgedMicros() != 0,
                    RollbackRoutes.label(one.response().state()),
                    entry.moments().stream().map(Times::moment).toList(),
                    losses.logins(),
                    keys,
                    entry.otherSenders().stream()
                            .filter(sender -> !keys.contains(sender))
                            .toList(),
                    target.program(),
                    target.quotaBytes(),
                    target.raisedQuotaBytes()));
        }
        return Page.all(listed);
    }
}
