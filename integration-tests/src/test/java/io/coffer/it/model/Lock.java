package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The Object Lock of a version. No retention ends during a run, because the clock of locks does not follow the steps of the time of day.
 *
 * @param mode empty without a retention
 */
record Lock(String mode, Instant until, boolean hasLegalHold) {
    static final Lock NONE = new Lock("", Instant.EPOCH, false);
    static final String GOVERNANCE = "GOVERNANCE";
    static final String COMPLIANCE = "COMPLIANCE";

    /** The header with which a request bypasses a retention in governance mode. */
    static final List<String> BYPASS = List.of("x-amz-bypass-governance-retention", "true");

    static Lock shownBy(RawResponse answer) {
        String until = answer.header("x-amz-object-lock-retain-until-date");
        return new Lock(
                Objects.requireNonNullElse(answer.header("x-amz-object-lock-mode"), ""),
                until == null ? Instant.EPOCH : Instant.parse(until),
                "ON".equals(answer.header("x-amz-object-lock-legal-hold")));
    }

    /** A retention that is stronger than this one. A new one gets the given mode. */
    Lock extended(String newMode) {
        return mode.isEmpty()
                ? new Lock(newMode, Instant.parse("2100-01-01T00:00:00Z"), hasLegalHold)
                : new Lock(mode, until.plus(Duration.ofDays(1)), hasLegalHold);
    }

    Lock withLegalHold(boolean isOn) {
        return new Lock(mode, until, isOn);
    }

    boolean forbidsDeletion(boolean bypassesGovernance) {
        return hasLegalHold || mode.equals(COMPLIANCE) || (mode.equals(GOVERNANCE) && !bypassesGovernance);
    }

    /** The headers of a request that creates a version with this lock. */
    List<String> headers() {
        List<String> headers = new ArrayList<>();
        if (!mode.isEmpty()) {
            headers.addAll(
                    List.of("x-amz-object-lock-mode", mode, "x-amz-object-lock-retain-until-date", until.toString()));
        }
        if (hasLegalHold) {
            headers.addAll(List.of("x-amz-object-lock-legal-hold", "ON"));
        }
        return headers;
    }

    String retentionDocument() {
        return "<Retention><Mode>%s</Mode><RetainUntilDate>%s</RetainUntilDate></Retention>".formatted(mode, until);
    }

    String legalHoldDocument() {
        return "<LegalHold><Status>%s</Status></LegalHold>".formatted(hasLegalHold ? "ON" : "OFF");
    }

    @Override
    public String toString() {
        return (mode.isEmpty() ? "" : " " + mode + " until " + until) + (hasLegalHold ? " on hold" : "");
    }
}
