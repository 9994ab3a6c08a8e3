package io.coffer.deploy.role;

import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.declared.AppliedItems;
import io.coffer.deploy.declared.Plan;
import io.coffer.deploy.declared.SafeguardException;
import io.coffer.deploy.declared.StateFile;
import io.coffer.deploy.declared.Store;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.server.HttpErrorRenderer;
import io.coffer.gateway.core.http.server.HttpLimits;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.switches.Switch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the file of the setting {@code declared-state} while a gateway starts. It calls the gateway's own APIs with the root key from the metadata,
 * on loopback ports that it opens for the purpose, because the configured ones may need certificates or the PROXY protocol.
 *
 * <p>Gateways that start together take no lock. One that loses the race for an item compares again and finds it done.
 */
public final class DeclaredStart {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredStart.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** A failure is final once this many attempts in a row have seen no progress by any gateway. */
    private static final int ATTEMPTS = 5;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private volatile @Nullable StateFile pending;

    private DeclaredStart(@Nullable StateFile file) {
        this.pending = file;
    }

    /** @param path empty for no file */
    public static DeclaredStart read(String path, Map<String, String> environment) throws StartException {
        try {
            StateFile file = path.isEmpty() ? null : StateFile.read(path, environment);
            if (file != null) {
                file.warning().ifPresent(warning -> LOG.warn("declared-state: {}", warning));
            }
            return new DeclaredStart(file);
        } catch (IOException e) {
            throw new StartException("declared-state: " + e.getMessage(), e);
        }
    }

    /** The reason for the readiness check; empty once the file is applied. */
    public Optional<String> notReady() {
        return pending == null ? Optional.empty() : Optional.of("the declared state is not applied yet");
    }

    public void apply(RoleContext context, Gateway gateway, ClusterKey key)
            throws StartException, InterruptedException {
        StateFile file = pending;
        if (file == null) {
            return;
        }
        TimedCalls<MetadataUnavailableException> calls =
                TimedCalls.of(context.metadata(), context.clock(), context.random(), TIMEOUT);
        NamedValue<AppliedItems, MetadataUnavailableException> record = new NamedValue<>(
                calls, ValueNames.DECLARED_STATE, AppliedItems.NONE, AppliedItems::decode, AppliedItems::encode);
        // With other hashes after a renewal, the file would bring back the secrets that have been replaced.
        AppliedItems.Hashes hashes = new AppliedItems.Hashes(key.first().bytes());
        long revision = -1;
        for (int attempt = 1; pending != null; attempt++) {
            try {
                NamedValue.Stored<AppliedItems> applied = record.read();
                attempt = applied.revision() == revision ? attempt : 1;
                revision = applied.revision();
                if (!file.isSettled(applied.value(), hashes)) {
                    RootCredentials root = KeyChecks.currentRoot(context.metadata(), key)
                            .orElseThrow(() -> new IOException("the root account has no key pair"));
                    withStore(
                            gateway,
                            root,
                            context.time(),
                            store -> run(file.plan(store, applied.value(), hashes), hashes, record));
                }
                pending = null;
            } catch (IOException | MetadataUnavailableException e) {
                if (e.getCause() instanceof SafeguardException) {
                    // Operators need a running gateway to approve the change.
                    LOG.warn(
                            "declared state: the rest of {} waits for 'coffer admin apply' or the next start: {}",
                            file,
                            e.getMessage());
                    pending = null;
                    return;
                }
                if (attempt >= ATTEMPTS) {
                    throw new StartException("declared-state: " + file + " cannot be applied: " + e.getMessage(), e);
                }
                LOG.debug("applying {} will be retried", file, e);
                Thread.sleep(PAUSE);
            }
        }
    }

    private static void run(
            Plan plan, AppliedItems.Hashes hashes, NamedValue<AppliedItems, MetadataUnavailableException> record)
            throws IOException {
        plan.apply(DeclaredStart::log, hashes, done -> {
            try {
                record.update(applied -> applied.plus(done));
            } catch (RefusedException | MetadataUnavailableException e) {
                throw new IOException("the applied items cannot be recorded: " + e.getMessage(), e);
            }
        });
        plan.changes().stream()
                .filter(change -> change.action() == Plan.Action.SKIP)
                .forEach(DeclaredStart::log);
    }

    private static void log(Plan.Change change) {
        if (change.action() == Plan.Action.SKIP) {
            LOG.warn("declared state: {}", change.text());
        } else {
            LOG.info("declared state: {}", change.text());
        }
    }

    @FunctionalInterface
    private interface Work {
        void with(Store store) throws IOException;
    }

    private static void withStore(Gateway gateway, RootCredentials root, InstantSource clock, Work work)
            throws IOException {
        try (HttpServer admin = listen(gateway.admin(), clock);
                HttpServer s3 = listen(gateway.s3(), clock);
                Store store = new Store(
                        new StoreClient.Target(
                                Endpoints.uri(admin),
                                gateway.clusterSwitches().get(Switch.REGION),
                                root.accessKey(),
                                root.secretKey(),
                                "",
                                Trust.SYSTEM,
                                clock),
                        Optional.of(Endpoints.uri(s3)))) {
            work.with(store);
        }
    }

    private static HttpServer listen(ExchangeHandler handler, InstantSource clock) throws IOException {
        return new HttpServer(
                new HttpServer.Settings(
                        "declared-state",
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Optional.empty(),
                        HttpLimits.DEFAULT),
                handler,
                HttpErrorRenderer.PLAIN_TEXT,
                clock);
    }
}
