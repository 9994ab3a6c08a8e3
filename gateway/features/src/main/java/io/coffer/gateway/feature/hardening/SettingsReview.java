package io.coffer.gateway.feature.hardening;

import io.coffer.gateway.feature.config.NodeSettings;
import io.coffer.gateway.feature.config.SettingsSurvey;
import io.coffer.gateway.feature.hardening.Check.Item;
import io.coffer.gateway.store.tier.LockSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The checks of the settings that the hosts have in effect. */
record SettingsReview(SettingsSurvey survey) {

    private static final Pattern LOOPBACK = Pattern.compile("(?i)\\w+://(localhost|127[.\\d]+|\\[::1])([:/].*)?");

    /** @param failing the nodes whose last message was not accepted */
    Check alarms(List<String> failing) {
        Item item = new Item(
                "alarms",
                "A destination for alarms",
                "Run 'coffer admin config set alarms.webhook --ask url', or set alarms.email. Then run 'coffer admin alarm test'.");
        return failing.isEmpty()
                ? item.judge(
                        hostsWhere(String::isEmpty, "alarms.webhook.url", "alarms.email.server"),
                        "These hosts announce neither alarms nor requests for approval.",
                        gap(),
                        "Every gateway has a destination.")
                : item.missing("The last message from these nodes has failed.", failing);
    }

    Check auditLog() {
        Item item = new Item(
                "audit-log",
                "An outside audit log",
                "Run 'coffer admin config set audit.syslog address=tls://HOST:6514', or set audit.webhook.");
        String[] keys = {"audit.syslog.address", "audit.webhook.url"};
        List<String> without = hostsWhere(String::isEmpty, keys);
        List<String> local =
                hostsWhere(value -> value.isEmpty() || LOOPBACK.matcher(value).matches(), keys);
        return without.isEmpty() && !local.isEmpty()
                ? item.notChecked(
                        "These hosts send their records to a local address. Check that they are passed on from there.",
                        local)
                : item.judge(
                        without,
                        "The audit records of these hosts have no copy elsewhere.",
                        gap(),
                        "Every gateway and metaserver has a destination.");
    }

    Check tls() {
        return new Item("tls", "TLS", "Set tls.enabled in the configuration of each host, and restart it.")
                .judge(
                        hostsWhere("false"::equals, "tls.enabled"),
                        "These hosts serve plain HTTP. A proxy in front of them was not checked.",
                        gap(),
                        "Every gateway serves HTTPS.");
    }

    /** Only a store that trusts a network has this line. */
    Optional<Check> trustedNetworks() {
        List<String> hosts = hostsWhere(value -> !value.isEmpty(), "node.trusted-networks");
        Item item = new Item(
                "trusted-networks",
                "Encryption between the hosts",
                "Make sure that no other machine can reach that network, or remove node.trusted-networks from the configuration of each host and restart it.");
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of(item.notChecked(
                        "These hosts may exchange large object data without encryption, and the isolation of their network was not checked. An attacker there can read and change those data unnoticed, even of locked objects. Encrypted objects stay secret, but can be destroyed while they are written or moved.",
                        hosts));
    }

    Check rescueKey() {
        return new Item(
                        "rescue-key",
                        "Safeguards for every key",
                        "Remove locks.rescue-key from the configuration of each host, and restart it.")
                .judge(
                        hostsWhere(value -> !value.isEmpty(), "locks.rescue-key"),
                        "These hosts exempt a key from the second factor and from approvals.",
                        gap(),
                        "No host exempts a key.");
    }

    /** A metaserver has this setting too, but stores no locks. */
    List<String> gatewaysWithoutLongestRetention() {
        List<SettingsSurvey.Report> gateways = survey.reports().stream()
                .filter(report -> !report.settings().role().equals("metaserver"))
                .toList();
        return new SettingsReview(new SettingsSurvey(gateways, List.of()))
                .hostsWhere(String::isEmpty, LockSettings.LONGEST_RETENTION);
    }

    /** The hosts with a node that knows these keys, and on which all their values meet the condition. */
    private List<String> hostsWhere(Predicate<String> condition, String... keys) {
        Set<String> wanted = Set.of(keys);
        return survey.reports().stream()
                .filter(report -> {
                    List<String> values = report.settings().values().stream()
                            .filter(value -> wanted.contains(value.key()))
                            .map(NodeSettings.Value::shown)
                            .toList();
                    return !values.isEmpty() && values.stream().allMatch(condition);
                })
                .map(SettingsSurvey.Report::host)
                .distinct()
                .sorted()
                .toList();
    }

    /** A sentence about the hosts whose settings are unknown; empty if there are none. */
    String gap() {
        if (!survey.silent().isEmpty()) {
            return survey.silent().stream()
                    .map(SettingsSurvey.SilentNode::host)
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(", ", "No answer came from ", "."));
        }
        return hostsWhere(_ -> true, "tls.enabled").isEmpty() ? "No gateway has reported its settings." : "";
    }
}
