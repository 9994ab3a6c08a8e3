package io.coffer.gateway.feature.acme;

import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.outbound.WebClient;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.feature.acme.AcmeCertificate.PendingOrder;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.challenge.TokenChallenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the order of one name one step further. A step follows from the stored state and the authority's view of the order, and stores its
 * result, so any gateway can take the next one. Keys and answers are stored before the authority hears of them. For one use.
 */
final class OrderStep {
    private static final Logger LOG = LoggerFactory.getLogger(OrderStep.class);

    /** Gateways cache the answers to challenges for a second. */
    private static final Duration PUBLICATION = Duration.ofSeconds(2);

    private static final Duration POLL = Duration.ofSeconds(1);

    /** The time that the authority gets for a validation or a signature. */
    private static final Duration PATIENCE = Duration.ofHours(1);

    /** Retry-After does not say whether it is about one name or all. The other names obey it up to this limit. */
    private static final Duration MAX_SHARED_WAIT = Duration.ofHours(1);

    private static final Duration MAX_WAIT = Duration.ofDays(7);
    private static final int MAX_ERROR_CHARS = 300;

    private final Dependencies dependencies;
    private final AcmeSettings settings;
    private final AcmeSession session;
    private final AcmeCertificate before;
    private final String name;
    private AcmeState.Account account;

    /** Whether the order can never succeed, so that the next attempt needs a new one. */
    private boolean spent;

    /** @param self the id of this gateway */
    record Dependencies(
            String self,
            AcmeSettings settings,
            AcmeLedger ledger,
            AcmeSecrets secrets,
            WebClient web,
            DnsHook hook,
            InstantSource clock,
            Counters counters) {}

    record Counters(LongAdder orders, LongAdder certificates, LongAdder failures) {}

    OrderStep(Dependencies dependencies, AcmeState.Account account, AcmeCertificate certificate) {
        this.dependencies = dependencies;
        this.settings = dependencies.settings();
        this.session = new AcmeSession(settings.directory(), dependencies.web());
        this.account = account;
        this.before = certificate;
        this.name = certificate.name();
    }

    /** Stores a failure of the authority or the hook with its waiting time. Only failures of the metadata are thrown. */
    void run() throws RefusedException, RequestException {
        try {
            Login login = login();
            PendingOrder pending = before.order();
            if (pending == null) {
                place(login);
            } else {
                follow(login.bindOrder(URI.create(pending.url()).toURL()), pending);
            }
        } catch (AcmeLazyLoadingException e) {
            fail(e.getCause() instanceof AcmeException cause ? cause : e);
        } catch (AcmeException | IOException | GeneralSecurityException | RuntimeException e) {
            // The library reports malformed responses with unchecked exceptions.
            fail(e);
        }
    }

    private Login login()
            throws AcmeException, IOException, GeneralSecurityException, RefusedException, RequestException {
        KeyPair key = dependencies.secrets().key(account.key());
        String email = settings.email();
        if (account.url().isEmpty()) {
            AccountBuilder builder = new AccountBuilder().useKeyPair(key).agreeToTermsOfService();
            if (!email.isEmpty()) {
                builder.addEmail(email);
            }
            if (!settings.eabKeyId().isEmpty()) {
                builder.withKeyIdentifier(settings.eabKeyId(), settings.eabSecret())
                        .withMacAlgorithm("HS256");
            }
            save(account.registered(
                    builder.createLogin(session).getAccountLocation().toString(), email));
        }
        Login login = session.login(URI.create(account.url()).toURL(), key);
        if (!email.isEmpty() && !email.equals(account.email())) {
            var change = login.getAccount().modify();
            change.getContacts().clear();
            change.addEmail(email).commit();
            save(account.registered(account.url(), email));
        }
        return login;
    }

    /** The attempt counts as failed until its order is stored, so a gateway that keeps crashing here backs off too. */
    private void place(Login login) throws AcmeException, GeneralSecurityException, RefusedException, RequestException {
        String key = dependencies.secrets().newKey();
        long retry = now() + before.backoffMillis();
        save(one -> one.withFailures(before.failures() + 1, one.error()).waitingUntil(retry));
        String url = login.newOrder().domain(name).create().getLocation().toString();
        dependencies.counters().orders().increment();
        PendingOrder pending = new PendingOrder(url, key, settings.usesDns(name), "", 0);
        save(one ->
                one.withFailures(before.failures(), one.error()).with(pending).waitingUntil(0));
        LOG.info("ordering a certificate for {} from {}", name, url);
    }

    private void follow(Order order, PendingOrder stored)
            throws AcmeException, IOException, GeneralSecurityException, RefusedException, RequestException {
        Status status = order.getStatus();
        if (status == Status.PENDING) {
            prove(order.getAuthorizations().getFirst(), stored);
            return;
        }
        PendingOrder pending = stored.answering("");
        dependencies.hook().withdraw(name, stored);
        save(one -> one.with(pending));
        if (status == Status.READY) {
            order.execute(dependencies.secrets().key(pending.key()));
            await(pending.askedAt(now()));
        } else if (status == Status.PROCESSING) {
            await(pending);
        } else if (status == Status.VALID) {
            collect(order, pending);
        } else {
            spent = true;
            throw new AcmeException(order.getAuthorizations().stream()
                    .flatMap(authorization -> authorization.getChallenges().stream())
                    .flatMap(challenge -> challenge.getError().stream())
                    .findFirst()
                    .or(order::getError)
                    .map(Problem::toString)
                    .orElse("the authority has ended the order without a certificate"));
        }
    }

    private void prove(Authorization authorization, PendingOrder pending)
            throws AcmeException, IOException, RefusedException, RequestException {
        if (pending.askedMillis() != 0 || authorization.getStatus() != Status.PENDING) {
            await(pending);
            return;
        }
        String type = pending.dns() ? Dns01Challenge.TYPE : Http01Challenge.TYPE;
        Optional<TokenChallenge> offered = authorization.findChallenge(type);
        if (offered.isEmpty() || pending.dns() != settings.usesDns(name)) {
            spent = true;
            throw new AcmeException(
                    offered.isEmpty()
                            ? "the authority does not offer the challenge " + type
                            : "the configured challenge has changed");
        }
        TokenChallenge challenge = offered.get();
        String answer = challenge instanceof Dns01Challenge dns ? dns.getDigest() : challenge.getAuthorization();
        if (!answer.equals(pending.answer())) {
            save(one -> one.with(pending.answering(answer)).waitingUntil(now() + PUBLICATION.toMillis()));
            return;
        }
        if (challenge.getStatus() == Status.PENDING) {
            dependencies.hook().publish(name, pending);
            // The hook may have run for minutes, in which another gateway may have taken over.
            save(UnaryOperator.identity());
            challenge.trigger();
        }
        await(pending.askedAt(now()));
    }

    /** Polls less often as time passes. */
    private void await(PendingOrder order) throws AcmeException, RefusedException, RequestException {
        PendingOrder pending = order.askedMillis() == 0 ? order.askedAt(now()) : order;
        long waited = now() - pending.askedMillis();
        if (waited > PATIENCE.toMillis()) {
            spent = true;
            throw new AcmeException("the authority has not completed the order within an hour");
        }
        long delay = Math.max(Math.max(POLL.toMillis(), waited / 4), retryAfter(MAX_SHARED_WAIT));
        save(one -> one.with(pending).waitingUntil(now() + delay));
    }

    private void collect(Order order, PendingOrder pending)
            throws AcmeException, IOException, GeneralSecurityException, RefusedException, RequestException {
        byte[] pem = AcmeSecrets.pem(
                order.getCertificate().getCertificateChain(),
                dependencies.secrets().key(pending.key()).getPrivate());
        TlsIdentity identity = new TlsIdentity(pem, pem);
        spent = true;
        identity.requireUsable();
        long end = identity.expires().toEpochMilli();
        if (!identity.isFor(name) || end <= now()) {
            throw new AcmeException("the authority has sent a certificate that has expired or is for another name");
        }
        long revision = dependencies.secrets().putCertificate(name, pem);
        save(one -> one.issued(revision, end, now()));
        dependencies.counters().certificates().increment();
        LOG.info("{} has a new certificate, which expires on {}", name, identity.expires());
    }

    private void fail(Exception failure) throws RefusedException, RequestException {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        int status = session.lastStatus();
        String problem = failure instanceof AcmeServerException refusal
                ? refusal.getType().toString()
                : "";
        if (problem.endsWith(":accountDoesNotExist")) {
            save(account.registered("", ""));
        }
        boolean refused = !problem.isEmpty() && !problem.endsWith(":badNonce") && status < 500 && status != 429;
        boolean drop = spent || refused || status == 404;
        PendingOrder current = dependencies
                .ledger()
                .read()
                .find(name)
                .map(AcmeCertificate::order)
                .orElse(null);
        if (drop && current != null) {
            dependencies.hook().withdraw(name, current);
        }
        String cause = describe(failure);
        long retry = now() + Math.max(before.backoffMillis(), retryAfter(MAX_WAIT));
        long others = status >= 400 && session.retryAfter().isPositive() ? now() + retryAfter(MAX_SHARED_WAIT) : 0;
        dependencies
                .ledger()
                .updateAs(
                        dependencies.self(),
                        state -> state.changeAll(one -> one.waitingUntil(Math.max(one.waitMillis(), others)))
                                .change(
                                        name,
                                        one -> one.with(drop ? null : one.order())
                                                .withFailures(before.failures() + 1, cause)
                                                .waitingUntil(retry)));
        dependencies.counters().failures().increment();
        LOG.warn("the order of a certificate for {} has failed: {}", name, cause);
    }

    /** The text comes from the authority or the hook, and is stored and shown in terminals. */
    private String describe(Exception failure) {
        String text;
        if (failure instanceof AcmeNetworkException && failure.getCause() != null) {
            text = "the authority cannot be reached: " + failure.getCause();
        } else if (session.lastStatus() >= 300) {
            text = "the authority answers: " + failure.getMessage();
        } else {
            text = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        }
        text = text.replace('"', '\'').replaceAll("[^!-\\[\\]-~]+", " ").strip();
        return text.substring(0, Math.min(text.length(), MAX_ERROR_CHARS));
    }

    private long retryAfter(Duration limit) {
        return (session.retryAfter().compareTo(limit) < 0 ? session.retryAfter() : limit).toMillis();
    }

    private void save(AcmeState.Account changed) throws RefusedException, RequestException {
        dependencies
                .ledger()
                .updateAs(dependencies.self(), state -> dependencies.secrets().resealed(state.with(changed)));
        account = changed;
    }

    private void save(UnaryOperator<AcmeCertificate> change) throws RefusedException, RequestException {
        dependencies
                .ledger()
                .updateAs(dependencies.self(), state -> dependencies.secrets().resealed(state.change(name, change)));
    }

    private long now() {
        return dependencies.clock().millis();
    }
}
