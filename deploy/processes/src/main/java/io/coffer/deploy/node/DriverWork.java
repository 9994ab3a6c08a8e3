package io.coffer.deploy.node;

import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk.Prepared;
import io.coffer.common.renewal.RenewalFollower;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.deploy.role.RenewalWork;
import io.coffer.deploy.role.RoleContext;
import io.coffer.gateway.Gateway;
import io.coffer.metaserver.join.AuthorityDocument;
import io.coffer.metaserver.join.ClientCertificateIssuer;
import io.coffer.metaserver.renewal.DrivenRenewal;
import io.coffer.metaserver.renewal.ExpiringAuthority;
import io.coffer.metaserver.renewal.RenewalDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Makes a metaserver's process ready to drive a renewal, and does the driver's own part of each step. */
final class DriverWork implements RenewalDriver.Work {
    private static final Duration EXPIRY_CHECKS = Duration.ofHours(1);

    /** After this time, the reason why the backup is not yet complete is shown as a problem. */
    private static final Duration USUAL_BACKUP = Duration.ofMinutes(5);

    private final Dependencies dependencies;
    private final RoleContext context;
    private final RenewalWork work;
    private final TimedCalls<MetadataUnavailableException> calls;
    private final Set<NodeId> waking = ConcurrentHashMap.newKeySet();

    /** @param address the address at which other nodes call this metaserver */
    record Dependencies(
            JoinedNode node,
            String address,
            LiveClusterKey key,
            Gateway gateway,
            ClientCertificateIssuer forClients,
            RemoteChunkStores stores,
            Supplier<ClusterMap> map) {}

    DriverWork(Dependencies dependencies, RoleContext context) {
        this.dependencies = dependencies;
        this.context = context;
        this.work = new RenewalWork(dependencies.gateway);
        this.calls = TimedCalls.of(context.metadata(), context.clock(), context.random(), RenewalDuties.CALL_TIMEOUT);
    }

    /** @param leads whether this metaserver leads the system group, and therefore watches the authority's expiry */
    RenewalDriver start(BooleanSupplier leads) throws IOException {
        RenewalDriver driver = new RenewalDriver(
                new RenewalDriver.Dependencies(
                        dependencies.node.identity().self(),
                        dependencies.address,
                        dependencies.node.keys(),
                        dependencies.key,
                        calls,
                        dependencies.map,
                        context.clock(),
                        context.random()),
                this);
        Job expiry = Job.every(JobKind.AUTHORITY_EXPIRY, EXPIRY_CHECKS, () -> renewIfExpiring(driver))
                .forLeaderOf(() -> leads.getAsBoolean() ? List.of(GroupId.SYSTEM) : List.of())
                .firstAfter(Duration.ZERO)
                .wokenBy(dependencies.node.mapChanged());
        context.resources().add(context.scheduler().start(List.of(driver.job(), expiry)));
        new RenewalDuties(dependencies.node, Optional.of(dependencies.key), (step, renewal) -> {
                    if (step == RenewalStep.TRUST && !renewal.driver().equals(context.node())) {
                        // This server may still be working on a renewal that the present one has replaced.
                        driver.lead();
                    } else if (step == RenewalStep.USE_KEY) {
                        dependencies.gateway.rootPairs().noteOwn();
                    }
                })
                .start(context, dependencies.gateway.peers());
        return driver;
    }

    private void renewIfExpiring(RenewalDriver driver)
            throws IOException, MetadataUnavailableException, RefusedException {
        List<Renewal.Member> members = ExpiringAuthority.dueFor(
                dependencies.node.identity().authority().getNotAfter().toInstant(),
                Renewal.stored(calls).read().value(),
                dependencies.map.get(),
                context.clock().now());
        if (!members.isEmpty()) {
            var _ = driver.prepare(Renewal.Scope.AUTHORITY, members);
        }
    }

    @Override
    public Prepared prepare(Renewal renewal) throws IOException, MetadataUnavailableException, RefusedException {
        if (calls.query(new ClusterQuery.GetClusterId()).version() < KnownVersions.RELEASE_0_6) {
            throw new IOException("a renewal needs a finished upgrade: run 'coffer admin upgrade finish'");
        }
        return work.prepare(renewal, context.random());
    }

    @Override
    public boolean perform(DrivenRenewal driven) throws Exception {
        switch (driven.renewal().step()) {
            case TRUST -> dependencies.forClients.issue();
            case STORE_AUTHORITY -> {
                new AuthorityDocument(context.metadata(), dependencies.key, context.clock(), context.random())
                        .replace(
                                driven.authority(),
                                dependencies.key.sealer(context.random()).newestOnly());
                dependencies.forClients.issue();
            }
            case CREDENTIALS -> work.replaceCredentials(driven.prepared());
            case RESEAL -> {
                dependencies.forClients.reseal();
                work.reseal();
            }
            case BACKUP -> {
                return isBackedUp(driven.renewal());
            }
            default -> {}
        }
        return true;
    }

    private boolean isBackedUp(Renewal renewal) throws IOException {
        Optional<String> awaited = work.backups().awaited(dependencies.map.get(), dependencies.stores);
        if (awaited.isPresent() && context.clock().millis() - renewal.stepMillis() > USUAL_BACKUP.toMillis()) {
            throw new IOException(awaited.get());
        }
        return awaited.isEmpty();
    }

    @Override
    public void wake(NodeId node) {
        if (waking.add(node)) {
            Thread.startVirtualThread(() -> {
                var _ = dependencies.gateway.peers().ask(node, RenewalFollower.TOPIC, true, Boolean.class);
                waking.remove(node);
            });
        }
    }
}
