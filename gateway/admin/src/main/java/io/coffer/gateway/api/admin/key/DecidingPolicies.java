package io.coffer.gateway.api.admin.key;

import io.coffer.common.metadata.account.Account;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.policy.Match;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds where the policies behind a decision are stored. Thread-safe. */
public final class DecidingPolicies {
    private final Identities identities;

    DecidingPolicies(Identities identities) {
        this.identities = identities;
    }

    public enum PolicyKind {
        MANAGED,
        INLINE,
        BUCKET,
        /** The policy of an access key. */
        KEY,
        /** All policies of a user or role, of which none allows the request. */
        ALL
    }

    public record DecidingPolicy(
            PolicyKind kind,

            @Meaning("The name of the policy, or of its bucket.")
            String name,

            @Meaning("The sender's account; empty for a bucket's policy.")
            String account,

            @Meaning("user, group or role; empty for an account's root, a managed policy and a bucket's policy.")
            String holderKind,

            String holder) {}

    /**
     * Omits the policies that are stored nowhere, such as those of a session.
     *
     * @param bucket its name for the caller; empty if the caller does not reach it
     * @param alone the decision of one policy by itself, which tells policies of the same name apart
     */
    List<DecidingPolicy> of(
            Verdict verdict, Subjects.Subject subject, String bucket, Function<IdentityPolicy, Verdict> alone)
            throws RequestException {
        List<DecidingPolicy> found = new ArrayList<>();
        Match.Source lacking = verdict.lacking();
        if (lacking == Match.Source.IDENTITY) {
            found.add(ofSender(PolicyKind.ALL, subject));
        } else if (lacking != null) {
            locate(lacking, subject.rights().policies(lacking).getFirst(), subject)
                    .ifPresent(found::add);
        } else if (verdict.outcome() == Verdict.Outcome.IMPLICIT_DENY && !bucket.isEmpty()) {
            found.add(ofBucket(bucket));
        }
        for (Match match : verdict.statements()) {
            if (match.source() == Match.Source.BUCKET) {
                found.add(ofBucket(bucket));
            }
            for (IdentityPolicy policy : subject.rights().policies(match.source())) {
                if (policy.name().equals(match.policy()) && decides(alone.apply(policy), verdict)) {
                    locate(match.source(), policy, subject).ifPresent(found::add);
                    break;
                }
            }
        }
        return found.stream().distinct().toList();
    }

    /** A policy that allows a request for another account's bucket lacks nothing, although it is not enough. */
    private static boolean decides(Verdict alone, Verdict together) {
        return together.isAllowed() ? alone.lacking() == null : alone.outcome() == together.outcome();
    }

    static DecidingPolicy ofBucket(String bucket) {
        return new DecidingPolicy(PolicyKind.BUCKET, bucket, "", "", "");
    }

    private Optional<DecidingPolicy> locate(Match.Source source, IdentityPolicy policy, Subjects.Subject subject)
            throws RequestException {
        return switch (source) {
            case IDENTITY -> {
                Optional<DecidingPolicy> inline = inline(policy, subject);
                yield inline.isPresent() ? inline : managed(policy, subject.account());
            }
            case BOUNDARY -> managed(policy, subject.account());
            case KEY -> Optional.of(ofSender(PolicyKind.KEY, subject));
            case SESSION, BUCKET, TRUST -> Optional.empty();
        };
    }

    private Optional<DecidingPolicy> inline(IdentityPolicy policy, Subjects.Subject subject) throws RequestException {
        List<String> ids = switch (subject.who()) {
            case Principal.User user -> List.of(user.id());
            case Principal.RoleSession session -> List.of(session.roleId());
            default -> List.of();
        };
        return identities
                .entities()
                .resolve(subject.account().id(), ids)
                .findInline(policy)
                .map(inline -> new DecidingPolicy(
                        PolicyKind.INLINE,
                        inline.name(),
                        subject.account().name(),
                        inline.holder().kind().word(),
                        inline.holder().name()));
    }

    private Optional<DecidingPolicy> managed(IdentityPolicy policy, Account account) throws RequestException {
        return identities
                .policies()
                .named(account.id(), policy.name())
                .filter(stored -> stored.document().equals(policy.text()))
                .map(stored -> new DecidingPolicy(PolicyKind.MANAGED, stored.name(), account.name(), "", ""));
    }

    private static DecidingPolicy ofSender(PolicyKind kind, Subjects.Subject subject) {
        String account = subject.account().name();
        return switch (subject.who()) {
            case Principal.User user -> new DecidingPolicy(kind, "", account, "user", user.name());
            case Principal.RoleSession session -> new DecidingPolicy(kind, "", account, "role", session.roleName());
            default -> new DecidingPolicy(kind, "", account, "", "");
        };
    }
}
