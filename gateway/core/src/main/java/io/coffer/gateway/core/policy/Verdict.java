package io.coffer.gateway.core.policy;

import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@link Evaluator}'s decision on a question, with its reason. Immutable. */
public final class Verdict {
    private final Outcome outcome;
    private final String action;
    private final List<Match> statements;
    private final Supplier<String> reason;
    private final Match.@Nullable Source lacking;

    /** The three answers of Amazon's simulator. */
    public enum Outcome {
        ALLOWED,
        /** A statement denies it. */
        EXPLICIT_DENY,
        /** Nothing denies it, but something that has to allow it does not. */
        IMPLICIT_DENY
    }

    private Verdict(
            Outcome outcome,
            String action,
            List<Match> statements,
            Supplier<String> reason,
            Match.@Nullable Source lacking) {
        this.outcome = outcome;
        this.action = action;
        this.statements = statements;
        this.reason = reason;
        this.lacking = lacking;
    }

    static Verdict allowed(String action, List<Match> statements) {
        return new Verdict(Outcome.ALLOWED, action, statements, () -> "", null);
    }

    static Verdict denied(String action, Match statement) {
        return new Verdict(Outcome.EXPLICIT_DENY, action, List.of(statement), () -> "", null);
    }

    static Verdict notAllowed(String action, Supplier<String> reason) {
        return new Verdict(Outcome.IMPLICIT_DENY, action, List.of(), reason, null);
    }

    static Verdict notAllowedBy(Match.Source lacking, String action, Supplier<String> reason) {
        return new Verdict(Outcome.IMPLICIT_DENY, action, List.of(), reason, lacking);
    }

    public Outcome outcome() {
        return outcome;
    }

    public boolean isAllowed() {
        return outcome == Outcome.ALLOWED;
    }

    /** The statement that denies, or the first that allows of each kind of policy that was needed; empty for an implicit deny. */
    public List<Match> statements() {
        return Collections.unmodifiableList(statements);
    }

    /** The kind of the principal's policies that has to allow the request and does not; null if the decision has another reason. */
    public Match.@Nullable Source lacking() {
        return lacking;
    }

    /** One sentence for people, which names the policy and the statement. It is put together only when somebody asks. */
    public String why() {
        return switch (outcome) {
            case ALLOWED ->
                statements.isEmpty()
                        ? action + " needs no policy to allow it"
                        : action + " is allowed by "
                                + statements.stream().map(Match::describe).collect(Collectors.joining(" and by "));
            case EXPLICIT_DENY -> {
                Match denial = statements.getFirst();
                yield denial.source() == Match.Source.BUCKET
                        ? "the bucket's policy denies " + action + ": " + denial.statement()
                        : denial.describe() + " denies " + action;
            }
            case IMPLICIT_DENY -> reason.get();
        };
    }

    @Override
    public String toString() {
        return outcome + ": " + why();
    }
}
