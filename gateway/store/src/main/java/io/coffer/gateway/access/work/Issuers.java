package io.coffer.gateway.access.work;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.Credential;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Match;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Rights;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.sender.Standing;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Records the creator of a link as a text, and finds that creator's present rights, which it remembers for a second. Thread-safe; blocks. */
public final class Issuers {
    /** Only the claims and tags of a session make a text long, and a bucket stores up to a thousand texts. */
    private static final int MAX_CHARACTERS = 16_000;

    /** About the memory of an entry without its text and policies. */
    private static final int ENTRY_BYTES = 1000;

    private static final Pattern ARN = Pattern.compile(
            "arn:aws:(?:iam|sts)::(?<account>[0-9]{12}):(?:root|user/(?:.*/)?(?<user>[^/]+)|assumed-role/(?<role>[^/]+)/(?<session>.*))");

    private final MetadataService metadata;
    private final Identities identities;
    private final Authors authors;
    private final InstantSource clock;
    private final Recent<Stored, Optional<Identity.Signed>> recent;

    /**
     * A creator as a link or a signing key has it.
     *
     * @param createdMillis the creation time of the link or signing key
     */
    public record Stored(String text, long createdMillis) {
        public String arn() {
            Issuer issuer = Issuer.decode(text);
            return issuer == null ? text : issuer.author().arn();
        }

        /** Empty if it depends on no access key. */
        public String accessKey() {
            Issuer issuer = Issuer.decode(text);
            Issuer.Key key = issuer == null ? null : issuer.key();
            return key == null ? "" : key.id();
        }

        /** Whether it is known to come from another access key or login than a sender with this lineage. */
        public boolean isForeignTo(Lineage sender) {
            return Issuer.decode(text) != null && !accessKey().equals(sender.accessKey());
        }
    }

    public Issuers(MetadataService metadata, Identities identities, InstantSource clock) {
        this.metadata = metadata;
        this.identities = identities;
        this.authors = new Authors(identities.credentials(), identities.switches(), clock);
        this.clock = clock;
        this.recent = new Recent<>(
                clock,
                stored -> ENTRY_BYTES + 4 * stored.text().length(),
                found -> found.map(who -> (int) who.rights().bytes()).orElse(0));
    }

    /** The text that stands for the sender of a signed request. */
    public String record(Request request, Identity.Signed sender) throws RequestException {
        Principal who = sender.principal();
        if (!metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            return who.arn();
        }
        Author plain = Author.of(request, metadata);
        // Like a presigned URL, a link keeps all facts of its session, such as the second factor.
        Author author = new Author(
                plain.account(),
                plain.entity(),
                who.arn(),
                plain.session(),
                plain.tags(),
                who.context(),
                plain.cloudRole());
        String text = issuerOf(author, sender.standing().lineage()).encode();
        if (text.length() > MAX_CHARACTERS) {
            throw new RequestException(
                    RequestError.LIMIT_EXCEEDED, "The claims and tags of this session are too long for a link.");
        }
        return text;
    }

    private Issuer issuerOf(Author author, Lineage lineage) throws RequestException {
        boolean ofRoot = lineage.entity().isEmpty()
                && identities
                        .tenants()
                        .findAccount(lineage.account().value())
                        .filter(Account::root)
                        .isPresent();
        if (lineage.accessKey().isEmpty()) {
            Issuer.Login login = new Issuer.Login(lineage.account().value(), lineage.entity(), lineage.epoch());
            return new Issuer(author, null, login, ofRoot ? metadata.clusterId() : "");
        }
        AccessKey stored = ofRoot
                ? identities
                        .keys()
                        .find(lineage.accessKey())
                        .map(AccessKeys.Listed::key)
                        .orElse(null)
                : null;
        if (stored != null && stored.isHostKey() && !stored.isLimited()) {
            // The replacement of a host must not end the links that an operator made on it.
            return new Issuer(author, null, null, "");
        }
        Issuer.Key key =
                new Issuer.Key(lineage.accessKey(), signer(lineage).secret().hash());
        return new Issuer(author, key, null, stored != null && stored.isRootKey() ? metadata.clusterId() : "");
    }

    /** The time at which the secret behind a sender stops signing, and so ends its links; the largest number for never. */
    public long endOf(Identity.Signed sender) throws RequestException {
        Lineage lineage = sender.standing().lineage();
        return lineage.accessKey().isEmpty() ? Long.MAX_VALUE : signer(lineage).expiresMillis();
    }

    private Credential signer(Lineage lineage) throws RequestException {
        return signer(
                        lineage.accessKey(),
                        one -> one.identity().standing().lineage().secretMark() == lineage.secretMark())
                .orElseThrow(() -> new RequestException(RequestError.ACCESS_DENIED, "The key is no longer valid."));
    }

    private Optional<Credential> signer(String accessKey, Predicate<Credential> hasSecret) throws RequestException {
        return identities.credentials().find(accessKey).stream()
                .flatMap(key -> key.signing(clock.millis()).stream())
                .filter(one -> one.enabled() && one.account().enabled() && hasSecret.test(one))
                .findFirst();
    }

    /** The creator with its present rights; empty if it, its key or its login is gone or disabled. */
    public Optional<Identity.Signed> find(Stored stored) throws RequestException {
        // Only an ARN needs the time, so the other links of one creator share an entry.
        Stored name = stored.text().startsWith("arn:") ? stored : new Stored(stored.text(), 0);
        return recent.get(name, () -> {
            Issuer issuer = Issuer.decode(stored.text());
            if (issuer == null) {
                issuer = ofArn(stored);
            }
            return issuer == null ? Optional.empty() : load(issuer);
        });
    }

    /** An ARN means the user or role that has its name, unless that is newer than the link. */
    private @Nullable Issuer ofArn(Stored stored) throws RequestException {
        Matcher arn = ARN.matcher(stored.text());
        if (!arn.matches()) {
            return null;
        }
        AccountId account = new AccountId(arn.group("account"));
        String id = "";
        if (arn.group("user") != null || arn.group("role") != null) {
            Entity named = (arn.group("user") != null
                            ? identities.entities().find(User.class, account, arn.group("user"))
                            : identities.entities().find(Role.class, account, arn.group("role")))
                    .orElse(null);
            if (named == null || named.info().createdMillis() > stored.createdMillis()) {
                return null;
            }
            id = named.id();
        }
        String session = Objects.requireNonNullElse(arn.group("session"), "");
        return new Issuer(
                new Author(account.value(), id, stored.text(), session, Map.of(), Map.of(), ""), null, null, "");
    }

    private Optional<Identity.Signed> load(Issuer issuer) throws RequestException {
        Authors.Present author = authors.load(issuer.author());
        boolean known = issuer.cluster().isEmpty() || issuer.cluster().equals(metadata.clusterId());
        Issuer.Login login = known ? issuer.login() : null;
        if (author.account() == null || (login != null && !stands(login))) {
            return Optional.empty();
        }
        Rights rights = author.rights();
        OperatorRole operator = author.operator();
        Issuer.Key key = known ? issuer.key() : null;
        if (key != null) {
            Credential signer = signer(key.id(), one -> one.secret().hash().equals(key.secretHash()))
                    .orElse(null);
            if (signer == null) {
                return Optional.empty();
            }
            // The key of a role's session has only assumed the role.
            if (!(author.principal() instanceof Principal.RoleSession)) {
                rights = rights.withKeyPolicy(signer.identity().rights().policies(Match.Source.KEY).stream()
                        .findFirst()
                        .orElse(null));
                operator = signer.identity().standing().operator();
            }
        }
        Lineage lineage = new Lineage(author.account().id(), issuer.author().entity(), 0, "", 0);
        return Optional.of(new Identity.Signed(
                author.account(),
                "",
                author.principal(),
                rights,
                new Standing(Standing.Kind.SESSION, operator, lineage, false)));
    }

    private boolean stands(Issuer.Login login) throws RequestException {
        Lineage lineage = new Lineage(new AccountId(login.account()), login.entity(), login.epoch(), "", 0);
        return login.entity().isEmpty()
                ? identities.passwords().isCurrent(lineage)
                : identities.credentials().stands(lineage);
    }
}
