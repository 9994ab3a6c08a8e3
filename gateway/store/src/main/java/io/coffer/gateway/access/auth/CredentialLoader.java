package io.coffer.gateway.access.auth;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.ResolvedReply;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.rights.Holders;
import io.coffer.gateway.access.share.Computation;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.FactorFacts;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Rights;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.sender.Standing;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a credential from all the records in the system group that a key or session depends on. Thread-safe. */
final class CredentialLoader {
    /** About what a credential takes in memory without its policies, subjects, tags and context. */
    private static final int BASE_BYTES = 800;

    /** The same for a text in a set or map, without its characters. */
    private static final int ENTRY_BYTES = 60;

    /** Shorter policies are parsed within a few milliseconds. */
    private static final int UNCOUNTED_CHARACTERS = 64 << 10;

    /** Replies wait here with their places among the loads of keys, so the queue is shorter than the number of those places. */
    final Turns parses = new Turns("keys with long policies", new Turns.Limits(2, 1, 32, Duration.ofSeconds(10)));

    private final MetadataService metadata;
    private final SecretSealer sealer;

    /**
     * A credential and what it was made from.
     *
     * @param credential null if there is no such key, or if the session has ended
     * @param revision the revision of the identity change log; -1 if there is no credential
     * @param subjects whose change outdates it
     * @param bytes about how much memory it takes without its policies, which it may share with others
     */
    record Loaded(@Nullable Credential credential, long revision, Set<String> subjects, long bytes) {
        static final Loaded NOTHING = new Loaded(null, -1, Set.of(), 0);
    }

    CredentialLoader(MetadataService metadata, SecretSealer sealer) {
        this.metadata = metadata;
        this.sealer = sealer;
    }

    Loaded key(String accessKey) throws RequestException {
        try {
            ResolvedReply resolved = metadata.query(new IdentityQuery.ResolveKey(accessKey));
            return parse(List.of(resolved), () -> ofKey(resolved));
        } catch (RefusedException e) {
            return nothingOr(e);
        }
    }

    /** Long policies are parsed in a turn of the tenant that the first reply names, and beside the threads of requests. */
    <T> T parse(List<ResolvedReply> replies, Supplier<T> parser) throws RequestException {
        long characters = replies.stream()
                .flatMap(reply -> reply.entities().stream())
                .flatMap(CredentialLoader::policies)
                .mapToLong(String::length)
                .sum();
        if (characters <= UNCOUNTED_CHARACTERS) {
            return parser.get();
        }
        try (Turns.Turn _ = parses.enter(Party.of(replies.getFirst().account()))) {
            return Computation.run("policies", parser);
        }
    }

    private static Stream<String> policies(Entity entity) {
        return switch (entity) {
            case ManagedPolicy policy -> Stream.of(policy.document());
            case PolicyHolder holder -> holder.permissions().inline().values().stream();
            case OpenIdProvider _ -> Stream.empty();
        };
    }

    private static Loaded nothingOr(RefusedException e) throws RequestException {
        return switch (e.refusal()) {
            case NO_SUCH_ACCESS_KEY, NO_SUCH_ACCOUNT -> Loaded.NOTHING;
            case ENTITY_TOO_LARGE ->
                throw new RequestException(RequestError.ACCESS_DENIED).because("the key cannot be used: " + e.detail());
            default -> throw Refusals.toS3(e);
        };
    }

    private Loaded ofKey(ResolvedReply resolved) {
        AccessKey key = Objects.requireNonNull(resolved.key());
        Holders holders = new Holders(resolved);
        User user = holders.entity(key.user()) instanceof User found ? found : null;
        if (user == null && !key.user().isEmpty()) {
            return Loaded.NOTHING;
        }
        Rights rights = holders.rights(user).withKeyPolicy(keyPolicy(key));
        Standing.Kind kind = key.isLimited() ? Standing.Kind.SERVICE_ACCOUNT : Standing.Kind.KEY;
        Function<ByteBuffer, Identity.Signed> signer = secret -> new Identity.Signed(
                account(resolved),
                key.accessKey(),
                holders.principal(user, Map.of()),
                rights,
                standing(
                        kind,
                        role(resolved, user),
                        new Lineage(
                                key.account(),
                                key.user(),
                                user == null ? 0 : user.sessionEpoch(),
                                key.accessKey(),
                                Sealer.markOf(secret))));
        String barred = !key.enabled()
                ? "is disabled"
                : user != null && !user.enabled() ? "belongs to a user who is disabled" : "";
        long expires = key.expiresMillis() == 0 ? Long.MAX_VALUE : key.expiresMillis();
        ByteBuffer before = key.rotation().previousSealedSecret();
        Credential previous = before.hasRemaining()
                ? new Credential(
                        signer.apply(before),
                        open(key, before),
                        barred,
                        key.createdMillis(),
                        Math.min(expires, key.rotation().previousUntilMillis()),
                        null)
                : null;
        return loaded(
                new Credential(
                        signer.apply(key.sealedSecret()),
                        open(key, key.sealedSecret()),
                        barred,
                        key.createdMillis(),
                        expires,
                        previous),
                List.of(resolved));
    }

    Loaded session(Session session) throws RequestException {
        Lineage lineage = session.lineage();
        try {
            ResolvedReply source = metadata.query(
                    lineage.accessKey().isEmpty()
                            ? new IdentityQuery.ResolveEntities(lineage.account(), List.of(lineage.entity()))
                            : new IdentityQuery.ResolveKey(lineage.accessKey()));
            List<String> ids = new ArrayList<>(session.terms().policyIds());
            if (!session.role().isEmpty()) {
                ids.add(session.role());
            }
            ResolvedReply target =
                    ids.isEmpty() ? source : metadata.query(new IdentityQuery.ResolveEntities(session.account(), ids));
            List<ResolvedReply> replies = ids.isEmpty() ? List.of(source) : List.of(source, target);
            return parse(replies, () -> {
                Credential credential = ofSession(session, source, target);
                return credential == null ? Loaded.NOTHING : loaded(credential, replies);
            });
        } catch (RefusedException e) {
            return nothingOr(e);
        }
    }

    /** Null if something that the session depends on has ended. */
    private static @Nullable Credential ofSession(Session session, ResolvedReply source, ResolvedReply target) {
        Lineage lineage = session.lineage();
        Holders sources = new Holders(source);
        Entity origin = sources.entity(lineage.entity());
        User user = origin instanceof User found ? found : null;
        boolean stands = account(source).enabled()
                && source.account().id().equals(lineage.account())
                && (origin != null || lineage.entity().isEmpty())
                && (user == null || user.enabled() && lineage.holdsFor(user));
        long expires = Math.min(session.expiresMillis(), signsUntil(source.key(), lineage));
        if (!stands || expires == 0) {
            return null;
        }
        Session.Terms terms = session.terms();
        Holders targets = new Holders(target);
        List<IdentityPolicy> limits =
                new ArrayList<>(terms.policyIds().stream().map(targets::managed).toList());
        if (!terms.policy().isEmpty()) {
            limits.add(IdentityPolicy.parseStored(terms.policy(), "of the session"));
        }
        Map<String, List<String>> context = new HashMap<>(terms.context());
        context.put(
                "aws:TokenIssueTime",
                List.of(Instant.ofEpochMilli(session.issuedMillis()).toString()));
        context.putIfAbsent(FactorFacts.PRESENT, List.of("false"));
        OperatorRole operator = role(source, origin);
        Identity.Signed identity;
        if (session.role().isEmpty()) {
            boolean proven = session.login() || (context.containsKey(FactorFacts.TIME) && !isLimited(source.key()));
            Standing.Kind kind = proven && limits.isEmpty() ? Standing.Kind.LOGIN : Standing.Kind.SESSION;
            identity = new Identity.Signed(
                    source.account(),
                    session.accessKey(),
                    sources.principal(user, context),
                    sources.rights(user).withKeyPolicy(keyPolicy(source.key())).withSessionPolicies(limits),
                    standing(kind, operator, lineage));
        } else if (targets.entity(session.role()) instanceof Role role && role.sessionEpoch() == session.roleEpoch()) {
            identity = new Identity.Signed(
                    account(target),
                    session.accessKey(),
                    targets.principal(role, terms.name(), terms.tags(), context),
                    targets.rights(role).withSessionPolicies(limits),
                    standing(Standing.Kind.ROLE_SESSION, operator, lineage));
        } else {
            return null;
        }
        return new Credential(identity, Secret.of(session.secret()), "", Long.MAX_VALUE, expires, null);
    }

    /** Until when the secret that began a session signs; 0 if it does no more. */
    private static long signsUntil(@Nullable AccessKey key, Lineage lineage) {
        if (key == null) {
            return Long.MAX_VALUE;
        }
        long expires = key.expiresMillis() == 0 ? Long.MAX_VALUE : key.expiresMillis();
        if (!key.enabled() || !key.user().equals(lineage.entity())) {
            return 0;
        }
        if (Sealer.markOf(key.sealedSecret()) == lineage.secretMark()) {
            return expires;
        }
        return Sealer.markOf(key.rotation().previousSealedSecret()) == lineage.secretMark()
                ? Math.min(expires, key.rotation().previousUntilMillis())
                : 0;
    }

    private static Standing standing(Standing.Kind kind, OperatorRole role, Lineage lineage) {
        Standing plain = new Standing(kind, OperatorRole.NONE, lineage, role.isOfCluster());
        return plain.isHolder() ? new Standing(kind, role, lineage, role.isOfCluster()) : plain;
    }

    /** The role of the key or login at the origin of a credential. */
    private static OperatorRole role(ResolvedReply source, @Nullable Entity origin) {
        if (isLimited(source.key())) {
            return OperatorRole.NONE;
        }
        return origin instanceof User user
                ? user.operator()
                : origin == null && source.account().root() ? OperatorRole.FULL : OperatorRole.NONE;
    }

    private static boolean isLimited(@Nullable AccessKey key) {
        return key != null && key.isLimited();
    }

    /** The account of a disabled tenant counts as disabled. */
    private static Account account(ResolvedReply resolved) {
        return resolved.tenantEnabled()
                ? resolved.account()
                : resolved.account().withEnabled(false);
    }

    private static @Nullable IdentityPolicy keyPolicy(@Nullable AccessKey key) {
        return key == null || key.policy().isEmpty() ? null : IdentityPolicy.parseStored(key.policy(), "of the key");
    }

    private Secret open(AccessKey key, ByteBuffer sealed) {
        try {
            return sealer.open(key.accessKey(), sealed);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "the secret of access key " + key.accessKey()
                            + " doesn't open: it was sealed with another cluster key",
                    e);
        }
    }

    private static Loaded loaded(Credential credential, List<ResolvedReply> replies) {
        Set<String> subjects = new HashSet<>();
        long revision = Long.MAX_VALUE;
        for (ResolvedReply reply : replies) {
            revision = Math.min(revision, reply.revision());
            subjects.add(Subjects.ofAccount(reply.account().id()));
            subjects.add(Subjects.ofTenant(reply.account().tenant()));
            AccessKey key = reply.key();
            if (key != null) {
                subjects.add(Subjects.ofKey(key.accessKey()));
            }
            reply.entities().forEach(entity -> subjects.add(Subjects.ofEntity(entity.id())));
        }
        return new Loaded(credential, revision, Set.copyOf(subjects), bytes(credential, subjects));
    }

    private static long bytes(Credential credential, Set<String> subjects) {
        long bytes = BASE_BYTES
                + bytes(subjects.stream())
                + bytes(credential.identity().principal());
        Credential previous = credential.previous();
        if (previous != null) {
            bytes += BASE_BYTES + bytes(previous.identity().principal());
        }
        return bytes;
    }

    private static long bytes(Principal who) {
        return bytes(Stream.of(who.arn()))
                + bytes(who.tags().keySet().stream())
                + bytes(who.tags().values().stream())
                + bytes(who.context().values().stream().flatMap(List::stream));
    }

    private static long bytes(Stream<String> texts) {
        return texts.mapToLong(text -> ENTRY_BYTES + 2L * text.length()).sum();
    }
}
