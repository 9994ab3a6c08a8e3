package io.coffer.gateway.api.swift;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.api.bridge.Variation;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.Resealer;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handler of Swift's address. It finds the sender and the account, and runs the operation. Thread-safe; each request has a virtual thread. */
public final class SwiftService implements ExchangeHandler, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(SwiftService.class);
    private static final Set<String> SIGN_IN = Set.of("/auth", "/auth/", "/auth/v1.0", "/auth/v1.0/", "/v1.0");
    private static final int MAX_ACCOUNT_NAME = 64;

    private final MetricSet metrics = new MetricSet();
    private final List<LongAdder> answers = Stream.of("2xx", "3xx", "4xx", "5xx")
            .map(status -> metrics.labelled("status", status)
                    .counter(
                            "coffer.swift.requests",
                            "Requests to Swift's API. The S3 metrics count the operations that they cause"))
            .toList();
    private final SwiftDependencies dependencies;
    private final Recent<String, Optional<Account>> knownAccounts;
    private final ContainerNames names;
    private final Tokens tokens;
    private final TemporaryLinks links;
    private final AccountOperations accounts;
    private final ContainerOperations containers;
    private final ObjectReads reads;
    private final ObjectWrites writes;
    private final Deletions deletions;

    public SwiftService(SwiftDependencies dependencies) {
        this.dependencies = dependencies;
        this.knownAccounts = new Recent<>(dependencies.clock());
        this.names = new ContainerNames(dependencies.buckets(), dependencies.bucketService());
        StoredMetadata stored = new StoredMetadata(dependencies);
        StaticManifests manifests = new StaticManifests(names);
        LargeObjects large = new LargeObjects(dependencies, names, manifests);
        this.tokens = new Tokens(dependencies);
        this.links = new TemporaryLinks(names, stored, tokens);
        this.accounts = new AccountOperations(dependencies, stored);
        this.containers = new ContainerOperations(dependencies, names, stored);
        this.reads = new ObjectReads(names, manifests, large);
        this.writes = new ObjectWrites(dependencies, names, manifests, large);
        this.deletions = new Deletions(names, containers, writes, manifests);
    }

    /** The URL of an account for the sender of a request to any address of this process; empty if it does not serve Swift's API. */
    public String urlOf(AccountId account, Headers request) {
        String base = dependencies.addresses().swift(request);
        return base.isEmpty() ? "" : base + Address.VERSION + Address.PREFIX + account.value();
    }

    @Override
    public void handle(Exchange exchange) {
        try (Call call = new Call(dependencies, exchange)) {
            try {
                route(call);
            } catch (RequestException e) {
                Failures.send(call, e);
            } catch (IOException e) {
                LOG.debug("a request to Swift's API was interrupted", e);
                Failures.send(call, new RequestException(RequestError.INCOMPLETE_BODY));
            } catch (RuntimeException e) {
                LOG.error("a request to Swift's API failed", e);
                Failures.send(call, new RequestException(RequestError.INTERNAL_ERROR));
            }
            answers.get(Math.clamp(call.status() / 100 - 2, 0, answers.size() - 1))
                    .increment();
        }
    }

    /** Passes each key for temporary links, with the name of its account or container. */
    public void forEachLinkKey(BiConsumer<String, String> action) throws RequestException {
        new StoredMetadata(dependencies).forEachLinkKey(action);
    }

    private void route(Call call) throws RequestException, IOException {
        String path = call.parse();
        boolean read = call.method().equals("GET") || call.method().equals("HEAD");
        if (read && path.equals("/healthcheck")) {
            call.reply(200, Headers.of("Content-Type", "text/plain"), "OK");
            return;
        }
        dependencies
                .identities()
                .switches()
                .ofCluster()
                .requireTransport(call.exchange.peer().secure());
        if (read && path.equals("/info")) {
            call.reply(200, Headers.of("Content-Type", Listing.Format.JSON.contentType()), Capabilities.info());
            return;
        }
        if (read && SIGN_IN.contains(path)) {
            tokens.signIn(call, account -> urlOf(account, call.headers()));
        } else if (path.startsWith(Address.VERSION)) {
            if (!read) {
                Capabilities.refuseUnoffered(call);
            }
            serve(call, Address.ofPath(path));
        } else {
            throw new RequestException(RequestError.NO_SUCH_KEY);
        }
    }

    private void serve(Call call, Address address) throws RequestException, IOException {
        String level =
                address.container().isEmpty() ? "Account" : address.object().isEmpty() ? "Container" : "Object";
        call.event.operation(Headers.capitalized(call.method().toLowerCase(Locale.ROOT)) + level);
        String token = call.header("X-Auth-Token", "X-Storage-Token");
        boolean link = TemporaryLinks.isIn(call) && !call.method().equals("OPTIONS");
        if (!token.isEmpty() && !link) {
            call.sentBy(Client.of(tokens.holder(call, token)));
        }
        Account account = account(call, address.account());
        if (link) {
            call.sentBy(links.check(call, account, address));
        }
        if (address.container().isEmpty()) {
            serveAccount(call, account, address);
        } else if (call.method().equals("OPTIONS")) {
            S3Call.of(call, "OPTIONS", names.require(call, account, address.container(), false), address.object())
                    .passing("Access-Control-Request-Method", "Access-Control-Request-Headers")
                    .relay(Variation.Step.UNCHANGED);
        } else if (address.object().isEmpty()) {
            serveContainer(call, account, address);
        } else {
            serveObject(call, account, address);
        }
    }

    /** An account that does not exist is refused like one that is closed to the sender. */
    private Account account(Call call, String inPath) throws RequestException {
        String name = inPath.startsWith(Address.PREFIX) ? inPath.substring(Address.PREFIX.length()) : "";
        if (call.client().identity() instanceof Identity.Signed signed
                && (signed.account().name().equals(name)
                        || signed.accountId().value().equals(name))) {
            return signed.account();
        }
        Optional<Account> found = name.isEmpty() || name.length() > MAX_ACCOUNT_NAME
                ? Optional.empty()
                : knownAccounts.get(
                        name,
                        () -> dependencies
                                .identities()
                                .tenants()
                                .findAccount(name)
                                .filter(dependencies.cloud()::mayHaveItsName));
        return found.orElseThrow(
                () -> new RequestException(RequestError.ACCESS_DENIED).because("there is no such account"));
    }

    private void serveAccount(Call call, Account account, Address address) throws RequestException, IOException {
        if (call.hasParameter("bulk-delete")
                && (call.method().equals("POST") || call.method().equals("DELETE"))) {
            deletions.bulk(call, account, address);
            return;
        }
        switch (call.method()) {
            case "GET", "HEAD" -> accounts.read(call, account, address);
            case "POST" -> accounts.change(call, account);
            default -> throw notAllowed("GET, HEAD, POST");
        }
    }

    private void serveContainer(Call call, Account account, Address address) throws RequestException {
        switch (call.method()) {
            case "GET", "HEAD" -> containers.read(call, account, address);
            case "PUT", "POST" -> containers.change(call, account, address);
            case "DELETE" -> {
                containers.delete(call, account, address.container());
                call.reply(204, Headers.EMPTY);
            }
            default -> throw notAllowed("GET, HEAD, PUT, POST, DELETE, OPTIONS");
        }
    }

    private void serveObject(Call call, Account account, Address address) throws RequestException, IOException {
        switch (call.method()) {
            case "GET", "HEAD" -> reads.read(call, account, address);
            case "PUT" -> {
                if (call.headers().contains("X-Copy-From")) {
                    Address source = named(call, address, "X-Copy-From");
                    writes.copy(call, account(call, source.account()), source, account, address);
                } else {
                    writes.put(call, account, address);
                }
            }
            case "COPY" -> {
                Address destination = named(call, address, "Destination");
                writes.copy(call, account, address, account(call, destination.account()), destination);
            }
            case "POST" -> writes.post(call, account, address);
            case "DELETE" -> {
                if (call.parameter(Manifest.PARAMETER).equals("delete")) {
                    deletions.withSegments(call, account, address);
                } else {
                    writes.delete(call, account, address);
                    call.reply(204, Headers.EMPTY);
                }
            }
            default -> throw notAllowed("GET, HEAD, PUT, POST, COPY, DELETE, OPTIONS");
        }
    }

    /** The other end of a copy. */
    private static Address named(Call call, Address own, String header) throws RequestException {
        String account = Texts.decodePath(call.header(header + "-Account"));
        return new Address(account.isEmpty() ? own.account() : account, "", "")
                .sibling(Texts.decodePath(call.header(header)));
    }

    private static RequestException notAllowed(String methods) {
        return new RequestException(RequestError.METHOD_NOT_ALLOWED).withHeader("Allow", methods);
    }

    public void resealLinkKeys(Resealer resealer) throws RefusedException, RequestException {
        new StoredMetadata(dependencies).reseal(resealer);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
