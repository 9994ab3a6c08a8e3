package io.coffer.gateway.api.admin.inspect;

import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inspect.LiveRequests;
import io.coffer.gateway.feature.inspect.RecentRequest;
import io.coffer.gateway.store.peer.Omission;
import java.time.Duration;
import java.util.List;

/** Follows live requests. The start is a route of its own, so that the audit log has one record for a trace and not one for each poll. Thread-safe. */
public record TraceOperations(AdminDependencies dependencies, Inspection inspection) {
    public record TraceStart(
            @Meaning("The value of after for the first poll.")
            String next) {}

    public record TraceBatch(
            List<RecentRequest> items,

            @Meaning("The value of after for the next poll.")
            String next,

            @Meaning("The requests that gateways forgot before they could be examined.")
            long missed,

            @Meaning("Whether further requests are ready now.")
            boolean more,

            @Meaning("The gateways that have not answered. Their requests follow if they still have them.")
            List<Omission> omissions) {}

    TraceStart start(AdminRequest request) {
        return new TraceStart(LiveRequests.start(dependencies.clock().millis()));
    }

    TraceBatch next(AdminRequest request) throws AdminException {
        LiveRequests.Filter filter = new LiveRequests.Filter(
                InspectionOperations.text(request, "bucket"),
                request.switchedOn("errors"),
                Times.duration("slow", request.parameter("slow"), Duration.ZERO).toMillis(),
                InspectionOperations.text(request, "text"));
        try {
            LiveRequests.Batch batch = inspection.live().after(request.parameter("after"), filter);
            return new TraceBatch(batch.requests(), batch.next(), batch.missed(), batch.more(), batch.omissions());
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid("'after' must be the field next of the previous answer");
        }
    }
}
