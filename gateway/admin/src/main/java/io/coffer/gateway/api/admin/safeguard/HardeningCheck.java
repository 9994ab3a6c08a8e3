package io.coffer.gateway.api.admin.safeguard;

import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.feature.hardening.Check;
import java.util.List;

/** A {@link Check} in the admin API. */
public record HardeningCheck(
        @Meaning(
                "alarms, audit-log, recovery-key, backups, recovery-windows, new-buckets, backup-targets, target-bounds, longest-retention, tls, operator-keys, key-rights, second-factor, factor-policies, approvals, rescue-key, trusted-networks or pair.")
        String id,

        String title,
        Check.Result state,
        String finding,

        @Meaning("The first 100 of the affected hosts, buckets, keys or operators.")
        List<String> names,

        @Meaning("The number of affected names that were found.")
        int affected,

        @Meaning("Empty if the check is met.") String remedy) {

    static HardeningCheck of(Check check) {
        return new HardeningCheck(
                check.id(),
                check.title(),
                check.state(),
                check.finding(),
                check.names(),
                check.affected(),
                check.remedy());
    }
}
