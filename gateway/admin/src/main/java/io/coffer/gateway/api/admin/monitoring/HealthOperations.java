package io.coffer.gateway.api.admin.monitoring;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.acme.AcmeLedger;
import io.coffer.gateway.feature.acme.AcmeSettings;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.KnownCertificate;
import io.coffer.gateway.feature.health.Verdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Alarms, fault tolerance, capacity and certificates in the admin API. Thread-safe. */
public final class HealthOperations {
    private final AdminDependencies dependencies;
    private final ClusterHealth health;

    HealthOperations(AdminDependencies dependencies, ClusterHealth health) {
        this.dependencies = dependencies;
        this.health = health;
    }

    public record HealthReport(
            @Meaning("The most urgent come first.") List<ListedAlarm> alarms,

            @Meaning("Empty while the metadata cannot be reached.")
            List<ToleratedFailures> tolerance,

            @Meaning("Null while the metadata cannot be reached.") @Nullable
            CapacityReport capacity,

            @Meaning("The state of the store in a few sentences.")
            String summary,

            @Meaning("Whether one of the alarms keeps some writes from succeeding.")
            boolean writesMayFail,

            @Meaning("One entry for each fault, with its consequences. The most urgent come first.")
            List<ListedCause> causes,

            @Meaning("Conditions that are worth knowing but raise no alarm.")
            List<ListedCause> notices,

            @Meaning("Null while the metadata cannot be reached.") @Nullable
            DiskBackupReport diskBackup) {}

    public record ListedCertificate(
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
        Verdict verdict = checked.verdict();
        return new HealthReport(
                ListedAlarm.of(verdict, request.language()),
                ToleratedFailures.of(verdict, request.language()),
                checked.findings().map(CapacityReport::of).orElse(null),
                verdict.summary(),
                verdict.writesMayFail(),
                ListedCause.of(verdict.causes(), request.language()),
                ListedCause.of(verdict.notices(), request.language()),
                checked.findings().map(DiskBackupReport::of).orElse(null));
    }

    Page<ListedCertificate> certificates(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = dependencies.metadata().clusterMap();
        long now = dependencies.clock().millis();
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
        String name = AdminException.validated(() -> AcmeSettings.name(request.required("name")));
        if (!new AcmeLedger(dependencies.metadata())
                .renew(name, dependencies.clock().millis())) {
            throw new AdminException(404, "NoSuchCertificate", "no certificate for " + name + " is ordered by ACME");
        }
    }
}
