package io.coffer.gateway.access.federation;

import io.coffer.common.id.AccountId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ways to log in with what others vouch for. Each checks the proof first, and only then touches a user. Thread-safe. */
public final class Federation {
    private static final Logger LOG = LoggerFactory.getLogger(Federation.class);

    private final Outbound outbound;
    private final AuditLog audit;
    private final InstantSource clock;
    private final Entities entities;
    private final FederatedUsers users;
    private final IdTokens accountTokens;
    private final ClientCertificates certificates;
    private volatile Configured configured;

    /** The parts that a change of the settings replaces. A login reads them once, so it never mixes two configurations. */
    private record Configured(
            Sources sources,
            DirectorySettings ldap,
            Directory.Opener opener,
            DirectoryLogins directory,
            DirectoryWatch watch,
            List<ConfiguredProvider> providers) {
        boolean hasDirectory() {
            return !ldap.urls().isEmpty();
        }
    }

    /** A person who has logged in, and the user that the person is here. */
    public record Login(Person person, Account account, User user) {}

    /** A token, and the account's provider that has signed it. */
    public record Vouched(IdToken token, OpenIdProvider provider) {}

    public Federation(Sources sources, Outbound outbound, Identities identities, AuditLog audit, InstantSource clock) {
        this.outbound = outbound;
        this.audit = audit;
        this.clock = clock;
        this.entities = identities.entities();
        this.users = new FederatedUsers(identities);
        this.accountTokens = new IdTokens(
                outbound.tenants(), sources.trust("", sources.settings().accountProvidersCaFile()), clock);
        this.certificates = new ClientCertificates(sources.clientAuthorities(), clock);
        this.configured = wire(sources);
    }

    private Configured wire(Sources sources) {
        DirectorySettings ldap = sources.settings().ldap();
        DirectoryServers servers =
                new DirectoryServers(ldap, outbound.configured(), sources.trust(ldap.ca(), ldap.caFile()));
        Directory.Opener opener = () -> new Directory(ldap, servers, sources.bindPassword(), clock);
        return new Configured(
                sources,
                ldap,
                opener,
                new DirectoryLogins(opener, clock),
                new DirectoryWatch(opener, users, entities, audit, clock),
                sources.settings().openid().stream()
                        .map(one -> new ConfiguredProvider(
                                one, new IdTokens(outbound.configured(), sources.trust(one.ca(), one.caFile()), clock)))
                        .toList());
    }

    /** Replaces the directory and the providers. The caller must then recreate the {@link #job}. */
    public void configure(Sources sources) {
        configured = wire(sources);
    }

    /** Binds to the directory of these settings, and searches it for people and groups. */
    public void testDirectory(Sources sources) throws IOException {
        requireAccount(sources.settings().ldap().account());
        try (Directory directory = wire(sources).opener().open()) {
            directory.test();
        }
    }

    /** Fetches the discovery document and the keys of one provider of these settings. */
    public void testProvider(Sources sources, ProviderSettings provider) throws IOException {
        requireAccount(provider.account());
        new IdTokens(outbound.configured(), sources.trust(provider.ca(), provider.caFile()), clock)
                .keysOf(IdTokens.issuer(provider.issuer()))
                .renewed();
    }

    private void requireAccount(String name) throws IOException {
        try {
            users.account(name);
        } catch (RequestException e) {
            throw new IOException(e.reason(), e);
        }
    }

    private FederationSettings settings() {
        return configured.sources().settings();
    }

    /** Logs a person of the directory in. */
    public Login withPassword(String name, String password) throws RequestException {
        Configured now = requireDirectory();
        return admit(now.ldap().account(), now.directory().verify(name, password));
    }

    /** Logs a person of Active Directory in, on the word of a key of the directory's account. The caller has checked that key's permission. */
    public Login vouchedFor(AccountId voucher, Sid sid) throws RequestException {
        Configured now = requireDirectory();
        Account account = users.account(now.ldap().account());
        if (!account.id().equals(voucher)) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED, "The key does not belong to the account of the directory's users.");
        }
        Person person = now.directory().find(sid);
        return new Login(person, account, users.admit(account, person));
    }

    private Configured requireDirectory() throws RequestException {
        Configured now = configured;
        if (!now.hasDirectory()) {
            throw new RequestException(RequestError.ACCESS_DENIED, "No directory is configured.");
        }
        return now;
    }

    /** Logs a person of a provider in the configuration in. */
    public Login withToken(String token) throws RequestException {
        IdTokens.Claimed claimed = IdTokens.claimed(token);
        ConfiguredProvider provider = configured.providers().stream()
                .filter(one -> one.isMeantBy(claimed))
                .findFirst()
                .orElseThrow(() -> new RequestException(
                                RequestError.INVALID_IDENTITY_TOKEN,
                                "No provider is configured for the issuer and the audience of the token.")
                        .because("no provider is configured for " + claimed));
        return admit(provider.settings().account(), provider.verify(token));
    }

    public boolean hasDirectory() {
        return configured.hasDirectory();
    }

    /** Whether a person of the directory logs in under this name. During an outage, only those who have logged in before are known. */
    public boolean isInDirectory(String name) throws RequestException {
        Configured now = configured;
        if (!now.hasDirectory()) {
            return false;
        }
        Optional<Boolean> known = now.directory().knows(name);
        return known.isPresent() ? known.get() : users.hasOfDirectory(now.ldap().account(), name);
    }

    /** Whether an account of this name, in this tenant, would receive the logins of an identity provider or block those of a project. */
    public boolean reserves(String account, String tenant) {
        FederationSettings all = settings();
        return (!all.ldap().urls().isEmpty() && all.ldap().account().equals(account))
                || all.openid().stream().anyMatch(one -> one.account().equals(account))
                || all.certificates().account().equals(account)
                || (KeystoneLogins.isProject(all.keystone(), account)
                        && !all.keystone().tenant().equalsIgnoreCase(tenant));
    }

    /** The providers at which browsers can sign in. */
    public List<ProviderSettings> providersOfConsole() {
        return settings().openid().stream()
                .filter(one -> !one.console().clientId().isEmpty())
                .toList();
    }

    /** The provider's page at which a browser signs in. With {@code fresh}, the provider asks again even if it remembers the person. */
    public String signInPage(CodeRequest request, boolean fresh) throws RequestException {
        return flow(request).address(request, fresh);
    }

    /**
     * Logs the person in whose browser has come back from that page.
     *
     * @param issuer the parameter {@code iss} that came with the code; empty if there was none
     */
    public Login withCode(CodeRequest request, String code, String issuer) throws RequestException {
        CodeFlow flow = flow(request);
        return admit(flow.provider().settings().account(), flow.redeem(request, code, issuer));
    }

    private CodeFlow flow(CodeRequest request) throws RequestException {
        Configured now = configured;
        return now.providers().stream()
                .filter(one -> one.settings().name().equals(request.provider())
                        && !one.settings().console().clientId().isEmpty())
                .findFirst()
                .map(one -> new CodeFlow(one, now.sources()))
                .orElseThrow(() -> new RequestException(
                        RequestError.INVALID_ARGUMENT, "No provider of this name is configured for the console."));
    }

    /** Logs the holder of a client certificate in. */
    public Login withCertificate(List<X509Certificate> chain) throws RequestException {
        if (settings().certificates().caFile().isEmpty()) {
            throw new RequestException(RequestError.ACCESS_DENIED, "Logins with certificates are not configured.");
        }
        Person holder = certificates.holder(chain);
        Account account = users.account(settings().certificates().account());
        if (users.policyIds(account.id(), holder).orElse(List.of()).isEmpty()) {
            throw new RequestException(RequestError.ACCESS_DENIED, "No policy has the common name of the certificate.")
                    .because("the account " + account.name() + " has no policy " + holder.name());
        }
        return new Login(holder, account, users.admit(account, holder));
    }

    private Login admit(String accountName, Person person) throws RequestException {
        Account account = users.account(accountName);
        return new Login(person, account, users.admit(account, person));
    }

    /** Verifies a token against the providers that one account has created. Those of other accounts and of the configuration do not count. */
    public Vouched verify(AccountId account, String token) throws RequestException {
        IdTokens.Claimed claimed = IdTokens.claimed(token);
        String name = claimed.issuer().replaceFirst("^https?://", "");
        for (String spelling : List.of(name, name + "/")) {
            Optional<OpenIdProvider> found = entities.find(OpenIdProvider.class, account, spelling);
            if (found.isPresent()) {
                OpenIdProvider provider = found.get();
                return new Vouched(accountTokens.verify(token, provider.url(), provider.clientIds()), provider);
            }
        }
        throw new RequestException(
                        RequestError.INVALID_IDENTITY_TOKEN,
                        "No OpenIDConnect provider found in your account for the issuer of the token.")
                .because("the account " + account + " has no provider for " + claimed);
    }

    /**
     * Binds users whose entries are gone to the directory's entries of the same names, and returns those that it has changed.
     *
     * @param name the name of one user; empty for all enabled users
     */
    public List<User> rebind(Caller caller, String name) throws RequestException {
        Configured now = configured;
        if (!now.hasDirectory()) {
            throw new RequestException(
                    RequestError.INVALID_INPUT,
                    "This process has no directory in its configuration. In a cluster, ask a gateway.");
        }
        AccountId account = users.account(now.ldap().account()).id();
        try {
            if (name.isEmpty()) {
                return now.watch().rebindAll(caller, account);
            }
            User user = entities.require(User.class, account, name);
            if (Origins.directoryEntry(user.origin()).isEmpty()) {
                throw new RequestException(
                        RequestError.INVALID_INPUT, "The user " + name + " is not from the directory.");
            }
            return now.watch().rebind(caller, user).stream().toList();
        } catch (IOException e) {
            throw new RequestException(
                    RequestError.IDP_COMMUNICATION_ERROR, "The directory can't be asked: " + e.getMessage());
        }
    }

    /** The job that compares this gateway's share of the users with the directory; empty if no directory is configured. */
    public Optional<Job> job(WorkAssignment.Source share) {
        if (!hasDirectory()) {
            return Optional.empty();
        }
        Job.Pass pass = () -> {
            Optional<String> problem = look(share);
            if (problem.isPresent()) {
                throw new JobException(problem.get());
            }
        };
        return Optional.of(Job.every(JobKind.DIRECTORY_SYNC, configured.ldap().look(), pass)
                .abandonedAfter(Duration.ZERO));
    }

    /** Returns the reason if the comparison was not possible. */
    Optional<String> look(WorkAssignment.Source share) {
        Configured now = configured;
        try {
            now.watch().look(users.account(now.ldap().account()).id(), share.get());
            return Optional.empty();
        } catch (IOException | RequestException e) {
            String why = e instanceof RequestException refused && !refused.why().isEmpty()
                    ? refused.why()
                    : String.valueOf(e.getMessage());
            LOG.warn("users can't be compared with the directory now: {}", why);
            return Optional.of(why);
        }
    }
}
