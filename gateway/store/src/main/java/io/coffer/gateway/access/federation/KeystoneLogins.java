package io.coffer.gateway.access.federation;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.access.auth.Credential;
import io.coffer.gateway.access.auth.CredentialSource;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.policy.Match;
import io.coffer.gateway.core.policy.Rights;
import io.coffer.gateway.core.sender.Identity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns the tokens and EC2 credentials of a cloud's Keystone into identities. A project is the account that has its id as the name, and a user is a
 * federated user of that account. Both are created at their first request. Roles are not stored, because two tokens of one user can differ in them.
 * Thread-safe.
 */
public final class KeystoneLogins implements Measured {
    /** The form of the ids of projects, and of the access keys that Keystone makes. */
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7e]{1,2048}");

    /** The kinds of roles, as they are stored with the authors of configurations. */
    private static final String MEMBER = "member";

    private static final String READER = "reader";
    private static final String GUEST = "guest";

    private final MetricSet metrics = new MetricSet();
    private final Outbound outbound;
    private final Identities identities;
    private final FederatedUsers users;
    private final AccountKeys accounts;
    private final AuditLog audit;
    private final InstantSource clock;
    private final Turns questions =
            new Turns("questions to Keystone", new Turns.Limits(16, 8, 256, Duration.ofSeconds(20)));

    private volatile Cloud cloud;

    /**
     * One Keystone with its remembered answers, which a change of the settings discards.
     *
     * @param recent keeps refusals apart and briefly, so that they cannot evict valid entries
     */
    private record Cloud(
            KeystoneSettings settings,
            KeystoneClient client,
            Map<Topic, Vouched> known,
            Recent<Topic, Optional<Vouched>> recent) {}

    /** The purposes for which Keystone is asked. An answer for one never serves another. */
    private enum Use {
        USER,
        /** A user's token that comes with a valid one of a service, and so may have expired. */
        USER_OF_SERVICE,
        /** A service's token, whose project and user get no account here. */
        SERVICE
    }

    /** @param name the digest of a token, or an access key */
    private record Topic(Use use, String name) {}

    private interface Question {
        Optional<KeystoneClient.Subject> ask(KeystoneClient client) throws RequestException;
    }

    /** @param user null for a service */
    private record Vouched(
            KeystoneClient.Subject subject, @Nullable Lineage user, long askedMillis) {}

    /** The policies that stand for roles. They are parsed when they are first needed. */
    private static final class Granted {
        static final IdentityPolicy MEMBER = allowing("of a project's members", "\"s3:*\"");
        static final IdentityPolicy READER =
                allowing("of a project's readers", "[\"s3:GetObject\",\"s3:GetBucketLocation\",\"s3:List*\"]");

        /** Lets every user accept what other accounts grant. */
        static final IdentityPolicy GUEST = allowing(
                "of a cloud's users",
                "\"s3:*\",\"Condition\":{\"StringNotEquals\":{\"aws:ResourceAccount\":\"${aws:PrincipalAccount}\"}}");

        private static IdentityPolicy allowing(String name, String actions) {
            return IdentityPolicy.parseStored(
                    "{\"Version\":\"2012-10-17\",\"Statement\":{\"Effect\":\"Allow\",\"Resource\":\"*\",\"Action\":"
                            + actions + "}}",
                    name);
        }
    }

    public KeystoneLogins(
            Sources sources,
            Outbound outbound,
            Identities identities,
            AccountKeys accounts,
            AuditLog audit,
            InstantSource clock) {
        this.outbound = outbound;
        this.identities = identities;
        this.users = new FederatedUsers(identities);
        this.accounts = accounts;
        this.audit = audit;
        this.clock = clock;
        this.cloud = wire(sources);
        metrics.onScrape(now -> now.include(cloud.client()));
    }

    private Cloud wire(Sources sources) {
        return new Cloud(
                sources.settings().keystone(),
                new KeystoneClient(sources, outbound, clock),
                Caches.of(HeapShare.KEYSTONE_LOGINS.bytes(), 600),
                new Recent<>(clock));
    }

    /** Uses the Keystone of these settings from now on. */
    public void configure(Sources sources) {
        if (!sources.settings().keystone().equals(cloud.settings())) {
            cloud = wire(sources);
        }
    }

    /** Logs the service user in at the Keystone of these settings. */
    public void test(Sources sources) throws IOException {
        new KeystoneClient(sources, outbound, clock).logIn();
    }

    private boolean isConfigured() {
        return !cloud.settings().url().isEmpty();
    }

    /** Whether a name has the form of a project's id, and a Keystone is configured. */
    public boolean isProject(String name) {
        return isProject(cloud.settings(), name);
    }

    static boolean isProject(KeystoneSettings settings, String name) {
        return !settings.url().isEmpty() && ID.matcher(name).matches();
    }

    /**
     * Whom a token stands for. Empty if it is not valid or not scoped to a project, and ServiceUnavailable if Keystone does not say.
     *
     * @param serviceToken if it is valid and has a service's role, the other token may have expired. It gives no rights, and is otherwise ignored
     */
    public Optional<Identity.Signed> withToken(String token, String serviceToken, Party sender)
            throws RequestException {
        if (!isConfigured() || !TOKEN.matcher(token).matches()) {
            return Optional.empty();
        }
        Optional<Vouched> vouched =
                ofToken(isService(serviceToken, sender) ? Use.USER_OF_SERVICE : Use.USER, token, sender);
        return vouched.isEmpty() ? Optional.empty() : identity(vouched.get(), "");
    }

    private boolean isService(String token, Party sender) throws RequestException {
        List<String> roles = cloud.settings().serviceRoles();
        return !roles.isEmpty()
                && TOKEN.matcher(token).matches()
                && ofToken(Use.SERVICE, token, sender)
                        .filter(found -> hasAny(found, roles))
                        .isPresent();
    }

    private Optional<Vouched> ofToken(Use use, String token, Party sender) throws RequestException {
        return vouched(
                new Topic(use, KeystoneClient.digest(token)),
                sender,
                client -> client.ofToken(token, use == Use.USER_OF_SERVICE));
    }

    /** Adds Keystone's EC2 credentials to the cluster's own keys, which come first. */
    public CredentialSource behind(CredentialSource own) {
        return new CredentialSource() {
            @Override
            public Optional<Credential> find(String accessKey) throws RequestException {
                Optional<Credential> found = own.find(accessKey);
                return found.isPresent()
                                || !isConfigured()
                                || !ID.matcher(accessKey).matches()
                        ? found
                        : credential(accessKey);
            }

            @Override
            public Optional<Credential> findSession(String token, SessionTokens.Use use) throws RequestException {
                return own.findSession(token, use);
            }

            @Override
            public Optional<Session> readSession(String token, SessionTokens.Use use) {
                return own.readSession(token, use);
            }
        };
    }

    /** All access keys are one party, because their senders are unknown here. So wrong keys leave places to tokens. */
    private Optional<Credential> credential(String accessKey) throws RequestException {
        Optional<Vouched> vouched = vouched(
                new Topic(Use.USER, accessKey),
                new Party("access keys", accessKey),
                client -> client.ofAccessKey(accessKey));
        return vouched.isEmpty()
                ? Optional.empty()
                : identity(vouched.get(), accessKey)
                        .map(holder -> new Credential(
                                holder, vouched.get().subject().secret(), "", Long.MAX_VALUE, Long.MAX_VALUE, null));
    }

    private Optional<Vouched> vouched(Topic topic, Party sender, Question question) throws RequestException {
        Cloud at = cloud;
        Vouched last = at.known().get(topic);
        long now = clock.millis();
        if (last != null && now >= last.askedMillis()) {
            long expiry = topic.use() == Use.USER_OF_SERVICE
                    ? Long.MAX_VALUE
                    : last.subject().expiresMillis();
            if (now < expiry && now - last.askedMillis() < at.settings().cache().toMillis()) {
                return Optional.of(last);
            }
            if (now >= expiry && last.askedMillis() < expiry) {
                // Not even the answer of the last second counts if the token has expired since.
                at.recent().forget(topic);
            }
        }
        return at.recent().get(topic, () -> {
            try (Turns.Turn _ = questions.enter(sender)) {
                long asked = clock.millis();
                boolean ofService = topic.use() == Use.SERVICE;
                KeystoneClient.Subject subject = question.ask(at.client())
                        .filter(found -> ofService
                                || (isProject(found.project()) && !found.user().isEmpty()))
                        .orElse(null);
                if (subject == null) {
                    at.known().remove(topic);
                    return Optional.empty();
                }
                Vouched vouched = new Vouched(subject, ofService ? null : admit(subject), asked);
                at.known().put(topic, vouched);
                return Optional.of(vouched);
            }
        });
    }

    private Lineage admit(KeystoneClient.Subject subject) throws RequestException {
        Person person =
                new Person(Origins.ofKeystone(subject.user()), subject.user(), List.of(), Optional.empty(), Map.of());
        return Lineage.of(users.admit(account(subject.project()), person));
    }

    private Optional<Identity.Signed> identity(Vouched vouched, String accessKey) throws RequestException {
        return identities
                .credentials()
                .holderOf(Objects.requireNonNull(vouched.user()))
                .map(holder -> {
                    String role = hasAny(vouched, cloud.settings().roles())
                            ? MEMBER
                            : hasAny(vouched, cloud.settings().readerRoles()) ? READER : GUEST;
                    Rights rights = withRole(holder.rights(), role);
                    return new Identity.Signed(
                            holder.account(), accessKey, holder.principal(), rights, holder.standing());
                });
    }

    /** The kind of role that Keystone has given a sender; empty for a sender who is not from the cloud. */
    public static String roleOf(Identity sender) {
        List<IdentityPolicy> policies = sender.rights().policies(Match.Source.IDENTITY);
        if (!policies.contains(Granted.GUEST)) {
            return "";
        }
        return isMember(sender) ? MEMBER : policies.contains(Granted.READER) ? READER : GUEST;
    }

    /** Adds the rights of a kind of role to those of a user. */
    public static Rights withRole(Rights own, String role) {
        Rights rights = own.withGranted(Granted.GUEST);
        return switch (role) {
            case MEMBER -> rights.withGranted(Granted.MEMBER);
            case READER -> rights.withGranted(Granted.READER);
            default -> rights;
        };
    }

    private static boolean hasAny(Vouched vouched, List<String> roles) {
        return roles.stream().anyMatch(role -> vouched.subject().roles().contains(role.toLowerCase(Locale.ROOT)));
    }

    /** Whether Keystone has given this sender a role with all rights in its project. */
    public static boolean isMember(Identity sender) {
        return sender.rights().policies(Match.Source.IDENTITY).contains(Granted.MEMBER);
    }

    /** Whether it is a member to which no policy or boundary of this cluster applies, so that no other member may do more in the project. */
    public static boolean isUnlimitedMember(Identity sender) {
        return isMember(sender)
                && sender.rights().policies(Match.Source.BOUNDARY).isEmpty()
                && List.of(Granted.MEMBER, Granted.GUEST)
                        .containsAll(sender.rights().policies(Match.Source.IDENTITY));
    }

    /** Whether it is a user of the cloud, whose rights come from its roles and never from a profile. */
    public boolean isUser(Identity.Signed sender) {
        return isProject(sender.account().name()) && sender.principal().arn().contains(":user" + FederatedUsers.PATH);
    }

    /** The same user with the rights of a member. */
    public static Identity.Signed asMember(Identity.Signed user) {
        return user.withRights(user.rights().withGranted(Granted.MEMBER));
    }

    /** The account of a project to which something is granted. It is created if Keystone has such a project. */
    public Optional<Account> accountOf(String project, Party sender) throws RequestException {
        if (identities.tenants().findAccount(project).isEmpty()) {
            try (Turns.Turn _ = questions.enter(sender)) {
                if (!cloud.client().hasProject(project)) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(account(project));
    }

    /** The administrator of another tenant could give the name of a project to an account of its own, and would then get the project's data. */
    public boolean mayHaveItsName(Account account) {
        return !isProject(account.name())
                || (!account.root()
                        && account.tenant().equalsIgnoreCase(cloud.settings().tenant()));
    }

    private Account account(String project) throws RequestException {
        Account account = identities.tenants().findAccount(project).orElse(null);
        if (account == null) {
            account = create(project);
        }
        if (!mayHaveItsName(account)) {
            throw new RequestException(
                            RequestError.ACCESS_DENIED, "This project is not admitted. The audit log says why.")
                    .because("the account " + project + " is not in the tenant that federation.keystone.tenant names");
        }
        return account;
    }

    private Account create(String project) throws RequestException {
        try {
            Account account = accounts.createAccount(
                    project, "", EntityInfo.fold(cloud.settings().tenant()));
            audit.record(AuditEvent.begin(
                            AuditEvent.Api.KEYSTONE, "", clock.millis(), InetSocketAddress.createUnresolved("", 0))
                    .operation("CreateProjectAccount")
                    .target(project)
                    .detail("account", account.id())
                    .succeeded(200));
            return account;
        } catch (RefusedException e) {
            // Another request may have created it at the same moment.
            return identities
                    .tenants()
                    .findAccount(project)
                    .orElseThrow(() -> new RequestException(RequestError.SERVICE_UNAVAILABLE)
                            .because("the account " + project + " cannot be created: " + e.getMessage()));
        }
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
