package io.coffer.gateway.feature.alert;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * One message to a destination. A message without alarms is a test.
 *
 * @param store the name that the operator has given to the store
 * @param node the name of the sending gateway
 * @param began the most urgent first
 * @param omitted the number of further alarms, for which the ledger has no room
 */
record Message(String store, String node, long millis, List<Notice> began, List<Notice> ended, int omitted) {
    boolean isEmpty() {
        return began.isEmpty() && ended.isEmpty();
    }

    String title() {
        if (isEmpty()) {
            return "[" + store + "] Test message";
        }
        Notice first = began.isEmpty() ? ended.getFirst() : began.getFirst();
        int others = began.size() + ended.size() - 1;
        return "[%s] %s %s: %s%s"
                .formatted(
                        store,
                        began.isEmpty() ? "ENDED" : first.severity(),
                        first.kind(),
                        first.subject(),
                        others == 0 ? "" : " (and " + others + " more)");
    }

    String text() {
        StringBuilder text =
                new StringBuilder(isEmpty() ? "This is a test. Alarms will arrive in the same way.\n\n" : "");
        for (Notice one : began) {
            text.append("%s %s: %s\nSince %s. %s\n%s\n\n"
                    .formatted(
                            one.severity(),
                            one.kind(),
                            one.subject(),
                            time(one.sinceMillis()),
                            one.problem(),
                            one.remedy()));
        }
        for (Notice one : ended) {
            text.append(
                    "ENDED %s: %s\nIt began at %s.\n\n".formatted(one.kind(), one.subject(), time(one.sinceMillis())));
        }
        if (omitted > 0) {
            text.append("Further alarms of the same kinds: ").append(omitted).append("\n\n");
        }
        return text.append("Sent by %s of %s at %s. 'coffer admin health' shows all alarms.\n"
                        .formatted(node, store, time(millis)))
                .toString();
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
