package io.coffer.gateway.api.admin.renewal;

import io.coffer.common.cluster.Host;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.renewal.RenewalProgress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answers about renewals. The command reads them as these records. */
public final class RenewalJson {
    private RenewalJson() {}

    public record SecretsStatus(
            @Meaning("The end of the last renewal of all secrets; empty if there was none.")
            String renewed,

            @Meaning("The last renewal; null if there was none.") @Nullable
            ListedRenewal renewal) {}

    public record ListedRenewal(
            String id,

            @Meaning("AUTHORITY is the automatic renewal of an expiring certificate authority.")
            Renewal.Scope scope,

            @Meaning("The step that is under way.") RenewalStep step,
            @Meaning("0 while the step is PREPARED.") int stepNumber,
            int steps,
            @Meaning("The work of the step, as a phrase.") String stepWords,

            @Meaning("Whether it has started and has not finished.")
            boolean running,

            List<RenewedHost> trusted,

            @Meaning("The hosts that take no part. After the end, only those that are down.")
            List<String> leftOut,

            @Meaning("The hosts for which the step waits.") List<String> awaited,

            @Meaning("The node that leads through the steps.")
            String driver,

            @Meaning("Whether an unfinished renewal waits for that node.")
            boolean driverDown,

            @Meaning("Whether it will never continue, and must be begun again.")
            boolean failed,

            @Meaning("The reason why the step cannot end; empty if it only takes time.")
            String problem,

            String begun,
            @Meaning("The start of the step.") String stepBegun) {

        public static ListedRenewal of(RenewalProgress progress) {
            Renewal renewal = progress.renewal();
            return new ListedRenewal(
                    renewal.id().toString(),
                    renewal.scope(),
                    renewal.step(),
                    progress.stepNumber(),
                    progress.steps(),
                    renewal.step().words(),
                    renewal.isRunning(),
                    progress.trusted().stream()
                            .map(host -> RenewedHost.of(host, progress))
                            .toList(),
                    progress.leftOut().stream().map(Host::name).toList(),
                    progress.awaited().stream().map(Host::name).toList(),
                    progress.map().label(renewal.driver()),
                    progress.isDriverDown(),
                    renewal.hasFailed(),
                    renewal.problem(),
                    Times.text(renewal.begunMillis()),
                    Times.text(renewal.stepMillis()));
        }
    }

    public record RenewedHost(
            String name,

            @Meaning("The name or address from which its nodes must call.")
            String address,

            boolean up,
            List<RenewedNode> nodes) {

        static RenewedHost of(Host host, RenewalProgress progress) {
            List<Renewal.Member> members = progress.membersOn(host);
            return new RenewedHost(
                    host.name(),
                    members.getFirst().from(),
                    RenewalProgress.isUp(host),
                    members.stream()
                            .map(member -> new RenewedNode(progress.map().label(member.node()), member.fingerprint()))
                            .toList());
        }
    }

    public record RenewedNode(
            String name,

            @Meaning("That of its new key, which the node also logs; empty before it has one.")
            String fingerprint) {}

    public record RenewalPlan(
            boolean singleNode,
            List<PlannedHost> trusted,

            @Meaning("Each needs a new join line afterwards, or must be removed.")
            List<PlannedHost> leftOut) {}

    public record PlannedHost(
            String name,

            @Meaning("For a trusted host, the name or address from which its nodes must call.")
            String address,

            List<String> nodes) {}

    public record PreparedRenewal(
            String id,
            String rootAccessKey,
            @Meaning("It is never shown again.") String rootSecretKey,

            @Meaning("It is never shown again. Empty if the store has no backup on its data disks.")
            String recoveryKey) {
        @Override
        public String toString() {
            return "PreparedRenewal[" + id + "]";
        }
    }
}
