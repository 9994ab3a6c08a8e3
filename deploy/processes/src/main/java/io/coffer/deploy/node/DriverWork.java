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

    private final Parts parts;
    private final RoleContext context;
    private final RenewalWork work;
    private final TimedCalls<MetadataUnavailableException> calls;
    private final Set<NodeId> waking = ConcurrentHashMap.newKeySet();

    /** @param address the one at which other nodes call this metaserver */
    record Parts(
            JoinedNode node,
            String address,
            LiveClusterKey key,
            Gateway gateway,
            ClientCertificateIssuer forClients,
            RemoteChunkStores stores,
            Supplier<ClusterMap> map) {}

    DriverWork(Parts parts, RoleContext context) {
        this.parts = parts;
        this.context = context;
        this.work = new RenewalWork(parts.gateway);
        this.calls = TimedCalls.of(context.metadata(), context.clock(), context.random(), RenewalDuties.CALL_TIMEOUT);
    }

    /** @param leads whether this metaserver leads the system group, and therefore watches the authority's expiry */
    RenewalDriver start(BooleanSupplier leads) throws IOException {
        RenewalDriver driver = new RenewalDriver(
                new RenewalDriver.Parts(
                        parts.node.identity().self(),
                        parts.address,
                        parts.node.keys(),
                        parts.key,
                        calls,
                        parts.map,
                        context.clock(),
                        context.random()),
                this);
        Job expiry = Job.every(JobKind.AUTHORITY_EXPIRY, EXPIRY_CHECKS, () -> renewIfExpiring(driver))
                .forLeaderOf(() -> leads.getAsBoolean() ? List.of(GroupId.SYSTEM) : List.of())
                .firstAfter(Duration.ZERO)
                .wokenBy(parts.node.mapChanged());
        context.resources().add(context.scheduler().start(List.of(driver.job(), expiry)));
        new RenewalDuties(parts.node, Optional.of(parts.key), (step, renewal) -> {
                    if (step == RenewalStep.TRUST && !renewal.driver().equals(context.node())) {
                        // This server may still be working on a renewal that the present one has replaced.
                        driver.lead();
                    } else if (step == RenewalStep.USE_KEY) {
                        parts.gateway.rootPairs().noteOwn();
                    }
                })
                .start(context, parts.gateway.peers());
        return driver;
    }

    private void renewIfExpiring(RenewalDriver driver)
            throws IOException, MetadataUnavailableException, RefusedException {
        List<Renewal.Member> members = ExpiringAuthority.dueFor(
                parts.node.identity().authority().getNotAfter().toInstant(),
                Renewal.stored(calls).read().value(),
                parts.map.get(),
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
            case TRUST -> parts.forClients.issue();
            case STORE_AUTHORITY -> {
                new AuthorityDocument(context.metadata(), parts.key, context.clock(), context.random())
                        .replace(
                                driven.authority(),
                                parts.key.sealer(context.random()).newestOnly());
                parts.forClients.issue();
            }
            case CREDENTIALS -> work.replaceCredentials(driven.prepared());
            case RESEAL -> {
                parts.forClients.reseal();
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
        Optional<String> awaited = work.backups().awaited(parts.map.get(), parts.stores);
        if (awaited.isPresent() && context.clock().millis() - renewal.stepMillis() > USUAL_BACKUP.toMillis()) {
            throw new IOException(awaited.get());
        }
        return awaited.isEmpty();
    }

    @Override
    public void wake(NodeId node) {
        if (waking.add(node)) {
            Thread.startVirtualThread(() -> {
                var _ = parts.gateway.peers().ask(node, RenewalFollower.TOPIC, true, Boolean.class);
                waking.remove(node);
            });
        }
    }
}
