package io.coffer.gateway.core.audit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects audit records. Each text is read as a {@link SearchText}, and an empty one selects all.
 *
 * @param tenant restricts the result to the records of this tenant's senders, {@linkplain AuditRecord#forTenant as it may see them}
 * @param sinceMillis inclusive
 * @param untilMillis exclusive
 * @param principal a part of it or the sender's short name. {@code target} and {@code text} are parts too, and the other texts must be equal
 */
public record AuditFilter(
        String tenant,
        long sinceMillis,
        long untilMillis,
        String account,
        String principal,
        String operation,
        String target,
        String outcome,
        String request,
        String text) {
    /** The end of the year 9999. Until then, the texts of times sort like the times. */
    private static final long LAST_MILLIS = 253_402_300_799_999L;

    /** A record has the time of its request's arrival, but is written after the response. */
    private static final Duration USUAL_DISORDER = Duration.ofHours(1);

    public AuditFilter {
        sinceMillis = Math.clamp(sinceMillis, 0, LAST_MILLIS);
        untilMillis = Math.clamp(untilMillis, 0, LAST_MILLIS);
    }

    /** A long run of records before this time ends a search. */
    String longAgo() {
        return AuditLines.time(sinceMillis - USUAL_DISORDER.toMillis());
    }

    /** Returns a function from a line to its record, if that is selected. It parses only the lines that have all the words. */
    Function<String, Optional<AuditRecord>> selector() {
        String since = AuditLines.time(sinceMillis);
        String until = AuditLines.time(untilMillis);
        List<String> words = Stream.of(tenant, account, principal, operation, target, outcome, request, text)
                .flatMap(value -> new SearchText(value).words())
                .toList();
        Predicate<AuditRecord> conditions = conditions();
        return line -> {
            String time = AuditLines.timeOf(line);
            if (time.compareTo(since) < 0 || time.compareTo(until) >= 0 || !hasAll(line, words)) {
                return Optional.empty();
            }
            return AuditRecord.parse(line).flatMap(this::visible).filter(conditions);
        };
    }

    private static boolean hasAll(String line, List<String> words) {
        return words.isEmpty() || words.stream().allMatch(SearchText.fold(line)::contains);
    }

    /** Comes before all comparisons, so that no filter can probe a hidden field. */
    private Optional<AuditRecord> visible(AuditRecord found) {
        if (tenant.isEmpty()) {
            return Optional.of(found);
        }
        return found.tenant().equals(tenant) ? Optional.of(found.forTenant()) : Optional.empty();
    }

    private Predicate<AuditRecord> conditions() {
        SearchText ofAccount = new SearchText(account);
        SearchText ofOperation = new SearchText(operation);
        SearchText ofOutcome = new SearchText(outcome);
        SearchText ofRequest = new SearchText(request);
        SearchText ofPrincipal = new SearchText(principal);
        SearchText ofTarget = new SearchText(target);
        SearchText free = new SearchText(text);
        return found -> ofAccount.is(found.account())
                && ofOperation.is(found.operation())
                && ofOutcome.is(found.outcome())
                && ofRequest.is(found.request())
                && (ofPrincipal.isPartOf(Stream.of(found.principal())) || ofPrincipal.is(found.sender()))
                && ofTarget.isPartOf(found.targets())
                && found.mentions(free);
    }
}
