package io.coffer.gateway.access.safeguard;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.metadata.LockTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request for the approval of one call.
 *
 * @param dueMillis the time of the lock clock from which the call may run; 0 while it needs an approver
 * @param expiryMillis the time of the lock clock at which the request ends
 * @param vetoedBy an ARN; empty without a veto
 * @param usedBy the id of the call that has used the approval; empty before that
 */
public record Approval(
        String id,
        Asked asked,
        long dueMillis,
        long expiryMillis,
        List<Actor> approvers,
        String vetoedBy,
        String usedBy) {

    /** The time that is left for the approval, and then again for the call. */
    static final Duration PATIENCE = Duration.ofDays(7);

    private static final int PEOPLE = 2;

    public enum State {
        PENDING,
        APPROVED,
        VETOED,
        EXPIRED,
        EXECUTED;

        public boolean isOpen() {
            return this == PENDING || this == APPROVED;
        }
    }

    /**
     * The call that was refused.
     *
     * @param fingerprint a keyed hash of the requester and the exact arguments
     * @param accessKey the permanent key behind the call or its session; empty after a login
     * @param from the client's address
     * @param millis the time of day
     * @param owner the id of the account whose bucket it concerns; null for other subjects, and in a request stored before cluster version 8
     * @param room the requester's tenant, or its account if it has none; null in a request stored before cluster version 8
     */
    public record Asked(
            Act act,
            String subject,
            String operation,
            Map<String, String> arguments,
            String fingerprint,
            Actor by,
            String accessKey,
            String from,
            long millis,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String owner,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String room) {}

    static Approval of(String id, Asked asked, SafeguardRule rule, long lockMillis) {
        long due = lockMillis + LockTime.atMostIn(rule.waitMillis());
        return new Approval(id, asked, rule.waitMillis() == 0 ? 0 : due, due + PATIENCE.toMillis(), List.of(), "", "");
    }

    public State stateAt(long lockMillis) {
        if (!usedBy.isEmpty()) {
            return State.EXECUTED;
        }
        if (!vetoedBy.isEmpty()) {
            return State.VETOED;
        }
        if (lockMillis >= expiryMillis) {
            return State.EXPIRED;
        }
        return missingApprovers() == 0 || (dueMillis != 0 && lockMillis >= dueMillis) ? State.APPROVED : State.PENDING;
    }

    public int missingApprovers() {
        return Math.max(0, PEOPLE - approvers.size() - (asked.by.counts() ? 1 : 0));
    }

    Approval approvedBy(Actor approver, long lockMillis) {
        if (missingApprovers() == 0 || approvers.stream().anyMatch(approver::is)) {
            return this;
        }
        List<Actor> all = Stream.concat(approvers.stream(), Stream.of(approver)).toList();
        return missingApprovers() > 1
                ? new Approval(id, asked, dueMillis, expiryMillis, all, vetoedBy, usedBy)
                : new Approval(id, asked, lockMillis, lockMillis + PATIENCE.toMillis(), all, vetoedBy, usedBy);
    }

    Approval withVeto(String arn) {
        return new Approval(id, asked, dueMillis, expiryMillis, approvers, arn, usedBy);
    }

    Approval withUse(String call) {
        return new Approval(id, asked, dueMillis, expiryMillis, approvers, vetoedBy, call);
    }
}
