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
 * @param until the epoch if the duration of an event hold decides it
 * @param eventHold ON, OFF, or empty if it has never had one
 */
record Lock(String mode, Instant until, boolean hasLegalHold, String eventHold) {
    static final Lock NONE = new Lock("", Instant.EPOCH, false);
    static final String GOVERNANCE = "GOVERNANCE";
    static final String COMPLIANCE = "COMPLIANCE";

    /** The header with which a request bypasses a retention in governance mode. */
    static final List<String> BYPASS = List.of("x-amz-bypass-governance-retention", "true");

    /** The duration of every event hold that a client sets. */
    private static final int HOLD_DAYS = 3650;

    /** No hold's date is earlier, because the clock of a run is never behind the real one. */
    private static final Instant FIRST_HOLD_DATE = Instant.now().plus(Duration.ofDays(HOLD_DAYS - 1));

    private static final Instant FIRST_FIXED_DATE = Instant.parse("2100-01-01T00:00:00Z");

    Lock(String mode, Instant until, boolean hasLegalHold) {
        this(mode, until, hasLegalHold, "");
    }

    static Lock shownBy(RawResponse answer) {
        String date = answer.header("x-amz-object-lock-retain-until-date");
        Instant until = date == null ? Instant.EPOCH : Instant.parse(date);
        String eventHold = Objects.requireNonNullElse(answer.header("x-amz-object-lock-event-hold"), "");
        boolean isOfHold = !eventHold.isEmpty() && until.isAfter(FIRST_HOLD_DATE) && until.isBefore(FIRST_FIXED_DATE);
        return new Lock(
                Objects.requireNonNullElse(answer.header("x-amz-object-lock-mode"), ""),
                isOfHold ? Instant.EPOCH : until,
                "ON".equals(answer.header("x-amz-object-lock-legal-hold")),
                eventHold);
    }

    /** A retention that is stronger than this one. A new one gets the given mode. */
    Lock extended(String newMode) {
        return new Lock(
                mode.isEmpty() ? newMode : mode,
                until.equals(Instant.EPOCH) ? FIRST_FIXED_DATE : until.plus(Duration.ofDays(1)),
                hasLegalHold,
                eventHold);
    }

    boolean isUnderEventHold() {
        return eventHold.equals("ON");
    }

    /** A new retention gets the given mode. */
    Lock withEventHold(String newMode) {
        return new Lock(mode.isEmpty() ? newMode : mode, until, hasLegalHold, "ON");
    }

    Lock withoutEventHold() {
        return isUnderEventHold() ? new Lock(mode, until, hasLegalHold, "OFF") : this;
    }

    Lock withLegalHold(boolean isOn) {
        return new Lock(mode, until, isOn, eventHold);
    }

    boolean forbidsDeletion(boolean bypassesGovernance) {
        return hasLegalHold || mode.equals(COMPLIANCE) || (mode.equals(GOVERNANCE) && !bypassesGovernance);
    }

    /** The headers of a request that creates a version with this lock. */
    List<String> headers() {
        List<String> headers = new ArrayList<>();
        if (!mode.isEmpty()) {
            headers.addAll(List.of("x-amz-object-lock-mode", mode));
        }
        if (!until.equals(Instant.EPOCH)) {
            headers.addAll(List.of("x-amz-object-lock-retain-until-date", until.toString()));
        }
        if (isUnderEventHold()) {
            headers.addAll(List.of(
                    "x-amz-object-lock-event-hold",
                    "ON",
                    "x-amz-object-lock-event-hold-duration-days",
                    Integer.toString(HOLD_DAYS)));
        }
        if (hasLegalHold) {
            headers.addAll(List.of("x-amz-object-lock-legal-hold", "ON"));
        }
        return headers;
    }

    String retentionDocument() {
        return "<Retention><Mode>%s</Mode><RetainUntilDate>%s</RetainUntilDate></Retention>".formatted(mode, until);
    }

    String eventHoldDocument() {
        return eventHoldDocument(mode, isUnderEventHold() ? HOLD_DAYS : 0);
    }

    /** @param days 0 for a release */
    static String eventHoldDocument(String mode, int days) {
        String duration = days == 0 ? "" : "<EventHoldDuration><Days>" + days + "</Days></EventHoldDuration>";
        return "<Retention><Mode>%s</Mode><EventHold>%s</EventHold>%s</Retention>"
                .formatted(mode, days == 0 ? "OFF" : "ON", duration);
    }

    String legalHoldDocument() {
        return "<LegalHold><Status>%s</Status></LegalHold>".formatted(hasLegalHold ? "ON" : "OFF");
    }

    @Override
    public String toString() {
        return (mode.isEmpty() ? "" : " " + mode + " until " + until)
                + (hasLegalHold ? " on hold" : "")
                + (eventHold.isEmpty() ? "" : " event hold " + eventHold);
    }
}
