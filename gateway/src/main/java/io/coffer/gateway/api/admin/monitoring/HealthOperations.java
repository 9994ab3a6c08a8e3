package io.coffer.gateway.api.admin.monitoring;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.acme.AcmeLedger;
import io.coffer.gateway.feature.acme.AcmeSettings;
import io.coffer.gateway.feature.health.Capacity;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.Findings;
import io.coffer.gateway.feature.health.KnownCertificate;
import io.coffer.gateway.feature.health.Wording;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Alarms, fault tolerance, capacity and certificates in the admin API. Thread-safe. */
final class HealthOperations {
    private final AdminParts parts;
    private final ClusterHealth health;

    HealthOperations(AdminParts parts, ClusterHealth health) {
        this.parts = parts;
        this.health = health;
    }

    record HealthReport(
            @Meaning("The most urgent come first.") List<ListedAlarm> alarms,

            @Meaning("Empty while the metadata cannot be reached.")
            List<ToleratedFailures> tolerance,

            @Meaning("Null while the metadata cannot be reached.") @Nullable
            CapacityReport capacity) {}

    record ToleratedFailures(
            @Meaning("disk, host, rack or site.") String domain,
            @Meaning("The domains that have working disks.") int present,

            @Meaning("How many more of them may fail now while everything stays readable.")
            int failures,

            @Meaning("Whether the volumes would tolerate more failures than the metadata do.")
            boolean limitedByMetadata) {}

    record CapacityReport(
            @Meaning("The size of the disks that have not failed.")
            long totalBytes,

            long freeBytes,

            @Meaning("The size of the large objects that still fit under the configured protection.")
            long usableBytes,

            @Meaning("Its path and host; empty without disks.")
            String fullestDisk,

            String fullestDiskId,
            long fullestDiskPercent,

            @Meaning("The growth of the used space; null during the first day.") @Nullable
            Long dailyGrowthBytes,

            @Meaning("When the disks will be full at that rate; empty if not within ten years.")
            String expectedFull) {
        static CapacityReport of(Findings found) {
            Capacity capacity = found.capacity();
            Optional<Disk> fullest = capacity.fullest();
            return new CapacityReport(
                    capacity.totalBytes(),
                    capacity.freeBytes(),
                    capacity.usableBytes(),
                    fullest.map(disk -> Wording.of(found.map(), disk)).orElse(""),
                    fullest.map(disk -> disk.id().toString()).orElse(""),
                    Math.round(100 * fullest.map(Capacity::fill).orElse(0.0)),
                    capacity.growthPerDay().isPresent()
                            ? capacity.growthPerDay().getAsLong()
                            : null,
                    Times.textOrNever(capacity.fullMillis()));
        }
    }

    record ListedCertificate(
            KnownCertificate.Kind kind,
            String name,

            @Meaning("The node that has it; empty if it belongs to the whole store.")
            String node,

            @Meaning("Empty until the first certificate from ACME has arrived.")
            String expires,

            KnownCertificate.State state,

            @Meaning("The time of the next order or retry; empty unless it comes from ACME.")
            String nextRenewal,

            @Meaning("The cause of the last failed order; empty after a success.")
            String lastError) {}

    HealthReport show(AdminRequest request) throws RefusedException {
        ClusterHealth.Checked checked = health.check();
        return new HealthReport(
                ListedAlarm.of(checked.alarms()),
                checked.findings().map(Findings::tolerance).orElse(List.of()).stream()
                        .map(one -> new ToleratedFailures(
                                one.level().toString(), one.present(), one.failures(), one.limitedByMetadata()))
                        .toList(),
                checked.findings().map(CapacityReport::of).orElse(null));
    }

    Page<ListedCertificate> certificates(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map =
                parts.metadata().query(new ClusterQuery.GetClusterMap()).map();
        long now = parts.clock().millis();
        return Page.all(health.certificates().all(map).stream()
                .map(one -> new ListedCertificate(
                        one.kind(),
                        one.name(),
                        one.node(),
                        Times.textOrNever(one.expiresMillis()),
                        one.stateAt(now),
                        one.acme() == null
                                ? ""
                                : Times.text(Math.max(now, one.acme().nextMillis())),
                        one.lastError()))
                .toList());
    }

    void renewCertificate(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name;
        try {
            name = AcmeSettings.name(request.required("name"));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
        if (!new AcmeLedger(parts.metadata()).renew(name, parts.clock().millis())) {
            throw new AdminException(404, "NoSuchCertificate", "no certificate for " + name + " is ordered by ACME");
        }
    }
}
