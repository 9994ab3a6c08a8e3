package io.coffer.deploy.recovery;

import static com.google.common.base.Preconditions.checkState;
import static com.google.common.base.Verify.verify;

import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.ClusterRestore;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.join.AuthorityDocument;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One source, unpacked and fitted to the gathered hosts. Nothing takes effect before {@link #install}. Used by one thread.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>It is prepared once, its losses are shown, and only then is it installed.
 *   <li>The installed state has the new metaserver as the only member of every group, and every log continues beyond the end of the source.
 * </ol>
 */
final class RecoveredState {
    /** How long the join line stays valid, so that a host that returns after the recovery needs no approval either. */
    private static final Duration LINE_LIFE = Duration.ofDays(1);

    private final Source source;
    private final Sources sources;
    private final Gathering hosts;
    private final MetaserverConfig config;
    private final Consumer<String> out;
    private final RestoreSource backup;
    private final ClusterKey clusterKey;
    private final Node founder;
    private final SecureRandom random = new SecureRandom();
    private final List<String> steps = new ArrayList<>();
    private Optional<RootCredentials> root = Optional.empty();
    private Map<GroupId, LogPosition> positions = Map.of();
    private List<String> names = List.of();
    private Stage stage = Stage.OPENED;

    /** The stages, in their order. */
    private enum Stage {
        OPENED,
        PREPARED,
        LOSSES_SHOWN
    }

    RecoveredState(Source source, Sources sources, Gathering hosts, MetaserverConfig config, Consumer<String> out)
            throws IOException {
        this.source = source;
        this.sources = sources;
        this.hosts = hosts;
        this.config = config;
        this.out = out;
        this.backup = source.open(out);
        this.clusterKey = hosts.seed.openClusterKey();
        this.founder = ClusterRestore.founder(config, hosts.self);
    }

    /** Unpacks the source, adapts it to the disks, and prints the objects that are lost. */
    void prepare(MetadataRestore restore) throws IOException, RefusedException {
        checkState(stage == Stage.OPENED, "the state is prepared already");
        try (RestoredMetadata states = backup.unpack(restore)) {
            root = ClusterRestore.Secrets.of(backup, states, random).root();
            ClusterMap before = states.map();
            ByteBuffer notes = SourceSeed.value(states, ValueNames.BACKUP_NOTES);
            steps.addAll(RemainingSteps.of(states, backup, clusterKey, sources.hasSkipped()));
            names = names(before);
            hosts.dataservers.survey(states.survey(), hosts.present().keySet());
            positions = backup.renew(states, Optional.of(founder), clusterKey);
            keepAuthority(states);
            dismissMissing(states, new MissingHardware(before, hosts.present(), hosts.admitted()));
            long now = WallClock.SYSTEM.millis();
            keepLine(states, now);
            keepKey(states, now);
            if (!sources.isOutside(source)) {
                // The source is not an outside backup, so the time of the last outside backup stays as it was.
                long last = notes.hasRemaining() ? BackupNotes.decode(notes).lastMillis() : 0;
                states.replace(ValueNames.BACKUP_NOTES, new BackupNotes(UUID.randomUUID(), last).encode());
            }
            verifySoleMember(states.map());
        }
        stage = Stage.PREPARED;
    }

    private void dismissMissing(RestoredMetadata states, MissingHardware missing) throws RefusedException {
        if (!missing.gatewayHosts().isEmpty()) {
            steps.add(
                    "These hosts without disks are in no status until the line has run there, with --roles gateway if they are reinstalled: "
                            + String.join(", ", missing.gatewayHosts()));
        }
        int awaited = missing.dismiss(states, backup.lostVersions() == 0);
        if (awaited > 0) {
            if (backup.lostVersions() > 0) {
                out.accept("The lost objects may be on the disks that are missing. If you can bring those, answer no.");
            }
            steps.add("Disks that are still missing: " + awaited
                    + ". Bring them back, or declare each lost with 'coffer admin disk lost'.");
        }
    }

    private void keepLine(RestoredMetadata states, long nowMillis) throws RefusedException {
        Invitation token = hosts.line.token();
        states.apply(new ClusterCommand.CreateToken(
                token.id(),
                Node.Role.METASERVER,
                ByteBuffer.wrap(token.secretHash()),
                nowMillis + LINE_LIFE.toMillis(),
                true));
    }

    /** Stores the certificate authority of the seed, which has issued the hosts' certificates. A state from before a renewal has another one. */
    private void keepAuthority(RestoredMetadata states) throws IOException, RefusedException {
        LiveClusterKey key = new LiveClusterKey(clusterKey);
        try {
            new AuthorityDocument(states.systemClient(), key, WallClock.SYSTEM, random)
                    .replace(hosts.seed.openAuthority(), key.sealer(random).newestOnly());
        } catch (MetadataUnavailableException e) {
            throw new IOException("the certificate authority cannot be stored: " + e.getMessage(), e);
        }
    }

    /** The key that the operator has just used opens the next backups too, whichever one the restored state had. */
    private void keepKey(RestoredMetadata states, long nowMillis) throws RefusedException {
        Optional<RecoveryKey> key = sources.provenKey(clusterKey);
        if (key.isPresent()) {
            states.replace(
                    ValueNames.RECOVERY_KEYS,
                    RecoveryKeys.recovered(key.get(), sources.highestGeneration(), nowMillis)
                            .seal(clusterKey.sealer(random).newestOnly()));
        }
    }

    /** The names of this host and of the hosts whose disks are present. */
    private List<String> names(ClusterMap before) {
        Set<String> here = Stream.concat(hosts.present().keySet().stream(), Stream.of(founder))
                .map(Host::locationOf)
                .collect(Collectors.toSet());
        Map<String, String> known = Host.names(
                Stream.concat(here.stream(), before.nodes().values().stream().map(Host::locationOf))
                        .collect(Collectors.toSet()));
        return here.stream()
                .map(location -> known.getOrDefault(location, location))
                .sorted()
                .toList();
    }

    /** Checks that no former metaserver can compete: it is no member of any group, and its log is behind. */
    private void verifySoleMember(ClusterMap map) {
        map.groups().forEach((id, group) -> {
            LogPosition position = positions.get(id);
            verify(
                    group.members().equals(List.of(founder.id())),
                    "metadata group %s still has a former member",
                    id.value());
            verify(
                    position != null
                            && position.index() > source.log().end().positions().get(id),
                    "the log of metadata group %s does not continue beyond its source",
                    id.value());
        });
    }

    /** Prints the losses that the comparison with the disks cannot list. */
    void printLosses() {
        checkState(stage == Stage.PREPARED, "the losses are known only once the state is prepared");
        out.accept("Every change after " + source.time() + " will be lost.");
        if (source.log().leavesStopsOut()) {
            out.accept(
                    "Some metaservers have saved later changes when they stopped, which cannot be used without those of the others. If you can bring further disks, answer no.");
        }
        if (source.isSurvivor() && hosts.hasSplits()) {
            out.accept(
                    "WARNING: An object that was being renamed in a split bucket at that moment may be lost without being listed.");
        }
        if (backup.migration().isDue()) {
            backup.migration().lines().forEach(out);
        }
        stage = Stage.LOSSES_SHOWN;
    }

    /** Makes the prepared state that of this host's metaserver. */
    ClusterRecovery.Recovered install(MetadataRestore restore) throws IOException, StartException {
        checkState(stage == Stage.LOSSES_SHOWN, "the operator has not seen the losses");
        ClusterRestore.install(config, restore, hosts.self, clusterKey, root, positions);
        return new ClusterRecovery.Recovered(source.label(), backup.result(), steps, names);
    }
}
