package io.coffer.gateway.api.admin.safeguard;

import io.coffer.gateway.api.admin.route.Meaning;
import java.util.List;

/** One line of the review of a store. */
record HardeningCheck(
        @Meaning(
                "alarms, audit-log, recovery-key, backups, recovery-windows, new-buckets, backup-targets, target-bounds, tls, operator-keys, key-rights, second-factor, factor-policies, approvals, rescue-key, trusted-networks or pair.")
        String id,

        String title,
        Result state,
        String finding,

        @Meaning("The first 100 of the affected hosts, buckets, keys or operators.")
        List<String> names,

        @Meaning("The number of affected names that were found.")
        int affected,

        @Meaning("Empty if the check is met.") String remedy) {

    private static final int MAX_NAMES = 100;

    enum Result {
        MET,
        MISSING,
        NOT_CHECKED
    }

    /** A check before its result is known. */
    record Item(String id, String title, String remedy) {
        HardeningCheck met(String finding) {
            return new HardeningCheck(id, title, Result.MET, finding, List.of(), 0, "");
        }

        HardeningCheck missing(String finding, List<String> names) {
            return unmet(Result.MISSING, finding, names);
        }

        HardeningCheck notChecked(String finding, List<String> names) {
            return unmet(Result.NOT_CHECKED, finding, names);
        }

        /**
         * The result of a search for faults.
         *
         * @param gap a sentence about the part that was not searched; empty if there is none
         */
        HardeningCheck judge(List<String> faulty, String fault, String gap, String otherwise) {
            if (!faulty.isEmpty()) {
                return missing((fault + ' ' + gap).strip(), faulty);
            }
            return gap.isEmpty() ? met(otherwise) : notChecked(gap, List.of());
        }

        private HardeningCheck unmet(Result state, String finding, List<String> names) {
            return new HardeningCheck(
                    id, title, state, finding, names.stream().limit(MAX_NAMES).toList(), names.size(), remedy);
        }
    }
}
