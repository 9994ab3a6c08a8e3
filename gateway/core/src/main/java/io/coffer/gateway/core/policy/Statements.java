package io.coffer.gateway.core.policy;

import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements of one policy, sorted by their effect. Immutable. */
record Statements(List<Statement> denials, List<Statement> permissions) {
    static Statements of(List<Statement> all) {
        return new Statements(
                all.stream().filter(statement -> !statement.allows()).toList(),
                all.stream().filter(Statement::allows).toList());
    }

    /** In place of a stored policy that cannot be read: nobody knows what it was meant to deny. */
    static Statements unreadable() {
        return of(List.of(Statement.denyingEverything("the unreadable text")));
    }

    /** The first statement of a resource's policy that denies the request; null when none does. */
    @Nullable
    Match denial(Question question, Match.Source source, String policy) throws RequestException {
        for (Statement statement : denials) {
            if (statement.names(question.who()) != Naming.NONE && statement.covers(question)) {
                return new Match(source, policy, statement.name());
            }
        }
        return null;
    }

    /** All such statements. */
    List<Match> allDenials(Question question, Match.Source source, String policy) throws RequestException {
        List<Match> found = new ArrayList<>();
        for (Statement statement : denials) {
            if (statement.names(question.who()) != Naming.NONE && statement.covers(question)) {
                found.add(new Match(source, policy, statement.name()));
            }
        }
        return found;
    }

    /** Finds the first allowing statement of a resource's policy that names the principal most closely. */
    Grant grant(Question question, Match.Source source, String policy) throws RequestException {
        Grant best = Grant.NONE;
        for (Statement statement : permissions) {
            Naming naming = statement.grantsTo(question.who());
            if (naming.isCloserThan(best.naming()) && statement.covers(question)) {
                best = new Grant(naming, new Match(source, policy, statement.name()));
            }
        }
        return best;
    }

    long bytes() {
        return Stream.concat(denials.stream(), permissions.stream())
                .mapToLong(Statement::bytes)
                .sum();
    }

    Set<PrincipalName> principals() {
        Set<PrincipalName> named = new LinkedHashSet<>();
        denials.forEach(statement -> named.addAll(statement.principals()));
        permissions.forEach(statement -> named.addAll(statement.principals()));
        return named;
    }
}
