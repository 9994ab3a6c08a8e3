package io.coffer.deploy.cli.admin.secrets;

import io.coffer.common.renewal.Renewal;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PlannedHost;
import io.coffer.gateway.api.admin.renewal.RenewalJson.RenewalPlan;
import io.coffer.gateway.api.admin.renewal.RenewalJson.RenewedHost;
import io.coffer.gateway.api.admin.renewal.RenewalJson.RenewedNode;
import io.coffer.gateway.api.admin.renewal.RenewalJson.SecretsStatus;
import io.coffer.gateway.api.admin.safeguard.ExposureRoutes.ExposedKind;
import java.util.List;
import java.util.stream.Collectors;

/** The plan and the progress of a renewal, for people. */
final class RenewalText {
    private static final String OF_CLUSTER = """
            Replaced:   the cluster key, the certificate authority and each node's certificate,
                        the built-in encryption key, the master keys, the root key,
                        the keys of the hosts, and the recovery key. All join lines end.
            """;

    private static final String OF_SINGLE_NODE = """
            Replaced:   the cluster key, the built-in encryption key, the master keys and the root key
            """;

    private static final String OF_BOTH = """
            Ended:      all sessions, the passwords and unlimited keys of the root
                        account and of operators, the key of a pair, the metrics token,
                        and the schedule of metadata backups to another location
            Unchanged:  other access keys and passwords, the secrets of remotes, your own encryption
                        key, and the data keys of existing objects. The command lists them at its end.

            The store serves meanwhile, but a client that uses one of the ended keys stops.""";

    private static final Columns<PlannedHost> HOSTS = Columns.of(PlannedHost.class)
            .add("host", PlannedHost::name)
            .add("address", PlannedHost::address)
            .add("nodes", host -> String.join(", ", host.nodes()));

    private static final Columns<NodeOfHost> FINGERPRINTS = Columns.of(NodeOfHost.class)
            .add("host", row -> row.host.name())
            .add("address", row -> row.host.address())
            .add("node", row -> row.node.name())
            .add("fingerprint", row -> row.node.fingerprint());

    private record NodeOfHost(RenewedHost host, RenewedNode node) {}

    private RenewalText() {}

    static String plan(RenewalPlan plan) {
        if (plan.singleNode()) {
            return OF_SINGLE_NODE + OF_BOTH;
        }
        String text = "Each machine that calls from one of these addresses gets the new secrets. Check them:\n"
                + hosts(plan.trusted());
        if (!plan.leftOut().isEmpty()) {
            text += "\nThese hosts are left out, and count as down until they get a new join line or are removed:\n"
                    + hosts(plan.leftOut());
        }
        return text + "\n" + OF_CLUSTER + OF_BOTH;
    }

    private static String hosts(List<PlannedHost> hosts) {
        return HOSTS.format(hosts).indent(2);
    }

    static String step(ListedRenewal renewal) {
        return "Step %d of %d: %s".formatted(renewal.stepNumber(), renewal.steps(), renewal.stepWords());
    }

    /** The reason why a renewal cannot continue; empty if there is none. */
    static String obstacle(ListedRenewal renewal) {
        return renewal.driverDown()
                ? plain(renewal.driver()) + " leads the renewal, and is down: start it, or begin again without its host"
                : plain(renewal.problem());
    }

    /** Names the hosts for which the step waits, and the way to leave them out; empty if there are none. */
    static String awaited(ListedRenewal renewal) {
        if (renewal.awaited().isEmpty()) {
            return "";
        }
        String others = renewal.trusted().stream()
                .filter(host -> !renewal.awaited().contains(host.name()))
                .map(host -> host.name() + "=" + host.address())
                .collect(Collectors.joining(","));
        return plain("the renewal waits for " + String.join(", ", renewal.awaited())
                + (renewal.scope() == Renewal.Scope.AUTHORITY
                        ? ". Each must run"
                        : ". Each must run, and call from the address in 'coffer admin secrets status'")
                + (others.isEmpty() || renewal.scope() == Renewal.Scope.AUTHORITY
                        ? ""
                        : ". To go on without them, run 'coffer admin secrets renew --trust " + others + "'"));
    }

    static String status(SecretsStatus status) {
        StringBuilder text = new StringBuilder(
                status.renewed().isEmpty()
                        ? "The secrets have never been renewed. After a break-in, run 'coffer admin secrets renew'.\n"
                        : "The secrets were last renewed at " + status.renewed() + ".\n");
        ListedRenewal renewal = status.renewal();
        if (renewal == null) {
            return text.toString();
        }
        String subject = renewal.scope() == Renewal.Scope.AUTHORITY ? "the certificate authority" : "all secrets";
        text.append(
                switch (renewal.step()) {
                    case PREPARED ->
                        "A renewal was prepared at " + renewal.begun()
                                + ", but not started. Run 'coffer admin secrets renew' again.\n";
                    case DONE ->
                        renewal.scope() == Renewal.Scope.AUTHORITY
                                ? "The certificate authority was renewed at " + renewal.stepBegun() + ".\n"
                                : "";
                    default ->
                        "A renewal of %s has run since %s.\n%s\n".formatted(subject, renewal.begun(), step(renewal));
                });
        for (String warning : List.of(obstacle(renewal), awaited(renewal))) {
            text.append(warning.isEmpty() ? "" : "Note: " + warning + "\n");
        }
        if (!renewal.leftOut().isEmpty()) {
            text.append(leftOut(renewal)).append('\n');
        }
        return renewal.trusted().isEmpty() ? text.toString() : text + "\n" + fingerprints(renewal.trusted());
    }

    static String exposed(List<ExposedKind> kinds) {
        StringBuilder text = new StringBuilder(kinds.isEmpty() ? "" : "\nAn intruder may still know these secrets:\n");
        for (ExposedKind kind : kinds) {
            String names = String.join(", ", kind.names())
                    + (kind.count() > kind.names().size() ? ", ..." : "");
            text.append("  %s (%d%s)\n    %s\n"
                    .formatted(
                            kind.description(),
                            kind.count(),
                            kind.names().isEmpty() ? "" : ": " + plain(names),
                            kind.remedy()));
        }
        return text.toString();
    }

    static String leftOut(ListedRenewal renewal) {
        return plain("Left out: " + String.join(", ", renewal.leftOut())
                + ". Each needs a new join line, or 'coffer admin host remove'.");
    }

    private static String fingerprints(List<RenewedHost> hosts) {
        return FINGERPRINTS.format(hosts.stream()
                .flatMap(host -> host.nodes().stream().map(node -> new NodeOfHost(host, node)))
                .toList());
    }

    /** Replaces control characters, because an intruder may have written the text. */
    private static String plain(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
