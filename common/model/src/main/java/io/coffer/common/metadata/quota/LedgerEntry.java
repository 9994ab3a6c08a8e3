package io.coffer.common.metadata.quota;

import io.coffer.common.id.GroupId;

/**
 * The system group's record of one bucket group's allowance.
 *
 * @param granted the total of all grants, which only rises. It may wrap around, so only differences of totals are used
 * @param recalled the allowance just after a recall
 * @param epoch the quota's epoch before that recall; 0 if there was none
 */
public record LedgerEntry(GroupId group, Quantity granted, Allowance recalled, long epoch) {
    /** The most that the group can use without another grant. */
    public Quantity committed() {
        return recalled.used().plus(granted.minus(recalled.received()));
    }
}
