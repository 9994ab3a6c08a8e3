package io.coffer.gateway.feature.health;

import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.Approval;
import io.coffer.gateway.access.safeguard.Approvals;
import io.coffer.gateway.access.safeguard.Weakenings;
import io.coffer.gateway.core.audit.Redaction;
import java.util.ArrayList;
import java.util.List;

/** The alarms about requests for approval and about protected acts. They do not depend on the rule, so switching it off hides none. */
final class SafeguardAlarms {
    /** Users choose the names, which must not push the rest out of a message. */
    private static final int MAX_NAME = 200;

    private static final String ACKNOWLEDGE =
            " If this was not intended, undo it and replace the sender's key or password. End the alarm with 'coffer admin alarm acknowledge --weakened'.";

    private SafeguardAlarms() {}

    static List<Alarm> of(List<Approvals.Listed> requests, Weakenings.Book weakenings) {
        List<Alarm> alarms = new ArrayList<>();
        requests.forEach(one -> alarms.add(waiting(one)));
        weakenings.acts().forEach(one -> alarms.add(weakened(one, weakenings)));
        weakenings.floods().forEach(one -> alarms.add(flood(one, weakenings)));
        return alarms;
    }

    private static Alarm waiting(Approvals.Listed listed) {
        Approval request = listed.request();
        Approval.Asked asked = request.asked();
        String outlook = switch (listed.state()) {
            case PENDING ->
                listed.dueMillis() == 0
                        ? "The call can run once it is approved."
                        : "Without a veto, the call can run from " + Wording.time(listed.dueMillis())
                                + ", or once it is approved.";
            case APPROVED -> "The call can run now.";
            case VETOED -> "The request was vetoed by " + request.vetoedBy() + ".";
            case EXPIRED -> "The request has expired.";
            case EXECUTED -> "The call has already run.";
        };
        return AlarmKind.APPROVAL_WAITING.of(
                "request " + request.id(),
                "%s has asked from %s to %s: %s. %s"
                        .formatted(
                                Redaction.forLog(asked.by().arn(), MAX_NAME),
                                asked.from(),
                                asked.act().words(),
                                Redaction.forLog(asked.subject(), MAX_NAME),
                                outlook),
                "See its arguments with 'coffer admin approval show %s'. If it was not intended, %sreplace %s."
                        .formatted(
                                request.id(),
                                listed.state().isOpen()
                                        ? "run 'coffer admin approval veto " + request.id() + "' and "
                                        : "",
                                asked.accessKey().isEmpty()
                                        ? "the requester's password"
                                        : "the key " + asked.accessKey()));
    }

    private static Alarm weakened(Weakenings.Weakening done, Weakenings.Book book) {
        String inquiry = "See the call with 'coffer admin audit search --request " + done.call() + "'.";
        Alarm alarm = done.act() == Act.CHANGE_SAFEGUARDS && done.subject().equals(Weakenings.APPROVALS_ON)
                ? AlarmKind.PROTECTION_WEAKENED.of(
                        "call " + done.call() + " to switch approvals on",
                        "This is expected if you have just hardened the store, and is announced in case somebody else did it. "
                                + describe(done),
                        "If it was you, end the alarm with 'coffer admin alarm acknowledge --weakened'. Otherwise undo it and replace the sender's key or password. "
                                + inquiry)
                : AlarmKind.PROTECTION_WEAKENED.of(
                        "call " + done.call() + " to " + done.act().words(), describe(done), inquiry + ACKNOWLEDGE);
        return book.hasAcknowledged(done) ? alarm.acknowledged(book.endMillis(done), inquiry) : alarm;
    }

    private static Alarm flood(Weakenings.Weakening first, Weakenings.Book book) {
        String inquiry = "See the calls with 'coffer admin audit search --series changes --since 1d'.";
        Alarm alarm = AlarmKind.PROTECTION_WEAKENED.of(
                "call " + first.call() + " and others to " + first.act().words(),
                describe(first)
                        + " There were more than %d such calls in %d minutes, so the next ones are not named."
                                .formatted(Weakenings.MAX_OF_AN_ACT, Approvals.ANNOUNCED_FOR.toMinutes()),
                inquiry + ACKNOWLEDGE);
        return book.hasAcknowledged(first) ? alarm.acknowledged(book.endMillis(first), inquiry) : alarm;
    }

    private static String describe(Weakenings.Weakening done) {
        return "At %s, %s made a call to %s: %s.%s"
                .formatted(
                        Wording.time(done.millis()),
                        done.by(),
                        done.act().words(),
                        done.subject(),
                        done.approval().isEmpty() ? "" : " Request " + done.approval() + " allowed it.");
    }
}
