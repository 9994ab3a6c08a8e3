package io.coffer.gateway.feature.health.secrecy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobStore;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.ReencryptionProgress;
import io.coffer.common.metadata.rewrite.TierPlaintext;
import io.coffer.common.metadata.value.KeyCustody;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The only source of statements on what is encrypted, and on what a drive would give away. Thread-safe. */
public final class Secrecy {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** The job looks this often for a changed set of disks and nodes, because a drive may fail soon after it was added. */
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

    private final Dependencies dependencies;
    private final MetadataService metadata;
    private final DriveHistory history;
    private final NamedValue<HeldOrphans, RequestException> orphans;

    /** The disks and nodes at the last round. Used by the job's thread. */
    private Set<Object> recorded = Set.of();

    private volatile boolean isIncomplete;

    private long recordedMillis;

    /** Asks the bucket groups how far old objects are encrypted. */
    @FunctionalInterface
    public interface ProgressSource {
        EncryptionProgress ask() throws RequestException;
    }

    /** Asks the bucket groups how far old objects have got new data keys. */
    @FunctionalInterface
    public interface ReencryptionSource {
        ReencryptionProgress ask() throws RequestException;
    }

    /** Reads the stored serial numbers of the disks on a map. */
    @FunctionalInterface
    public interface Serials {
        Map<DiskId, String> of(ClusterMap map) throws RequestException;
    }

    /** @param reports asks a node for its drives; empty if it does not answer */
    public record Dependencies(
            MetadataService metadata,
            KeyStore keys,
            ClassCatalog classes,
            ProgressSource progress,
            ReencryptionSource reencryption,
            Function<NodeId, Optional<DriveReport>> reports,
            Serials serials,
            InstantSource clock) {}

    public Secrecy(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.metadata = dependencies.metadata();
        this.history = new DriveHistory(metadata, dependencies.reports());
        this.orphans = new NamedValue<>(
                metadata, ValueNames.HELD_ORPHANS, HeldOrphans.NONE, HeldOrphans::decode, HeldOrphans::encode);
    }

    public Job job(WorkAssignment.Source share) {
        return Job.every(JobKind.DRIVE_HISTORY, BETWEEN_LOOKS, () -> {
                    if (share.get().test(0)) {
                        recordIfDue();
                    }
                })
                .firstAfter(Duration.ofSeconds(1))
                .watching(Changes.Kind.SETTINGS)
                .awakeWhile(() -> isIncomplete)
                .abandonedAfter(Duration.ZERO);
    }

    private void recordIfDue() throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Set<Object> present = new HashSet<>(map.nodes().values());
        map.disks().values().forEach(disk -> present.add(List.of(disk.id(), disk.state())));
        long now = dependencies.clock().millis();
        if (isIncomplete || !present.equals(recorded) || Math.abs(now - recordedMillis) >= INTERVAL.toMillis()) {
            isIncomplete = !record();
            recorded = present;
            recordedMillis = now;
        }
    }

    /** Brings the records of the drives up to date. Returns false if a node or a bucket group has not answered. */
    public boolean record() throws RefusedException, RequestException {
        if (!metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            return true;
        }
        ClusterMap map = metadata.clusterMap();
        Plaintext plaintext = plaintext(map);
        return plaintext != null
                && history.record(
                        map,
                        plaintext,
                        dependencies.serials().of(map),
                        dependencies.clock().millis());
    }

    private @Nullable Plaintext plaintext(ClusterMap map) throws RequestException {
        return plaintext(metadata.silent(map.bucketGroups()).isEmpty());
    }

    /** Null if a bucket group does not answer. The traces are read first, so they are never ahead of the progress. */
    private @Nullable Plaintext plaintext(boolean groupsAnswer) throws RequestException {
        if (!groupsAnswer) {
            return null;
        }
        PlaintextTraces traces = PlaintextTraces.in(metadata).read().value();
        try {
            return new Plaintext(dependencies.progress().ask(), traces);
        } catch (RequestException _) {
            return null;
        }
    }

    /** @param groupsAnswer false if a bucket group is known to be silent, which is then not waited for */
    public EncryptionStatus status(ClusterMap map, boolean groupsAnswer) throws RequestException {
        Plaintext plaintext = plaintext(groupsAnswer);
        KeyCustody custody = KeyCustody.in(metadata).read().value();
        List<String> plaintextDrives = new ArrayList<>();
        List<String> keyDrives = new ArrayList<>();
        boolean isSingle = false;
        for (Map.Entry<Node, List<DriveUse>> uses : history.byNode(map).entrySet()) {
            Node node = uses.getKey();
            isSingle |= node.name().isEmpty();
            for (DriveUse use : uses.getValue()) {
                boolean isData = !use.disk().isEmpty();
                if (!DriveHistory.isPresent(map, node, use) || (!isData && node.role() != Node.Role.METASERVER)) {
                    continue;
                }
                if (plaintext == null ? use.plaintext() : plaintext.mayBeOn(use)) {
                    plaintextDrives.add(use.label());
                }
                if (isData
                        && (node.name().isEmpty()
                                ? custody.of(DiskId.parse(use.disk())).hadWholeKey()
                                : use.keys() == DriveUse.HeldKeys.CLUSTER)) {
                    keyDrives.add(use.label());
                }
            }
        }
        boolean converts = plaintext != null && plaintext.progress().state() == EncryptionProgress.State.RUNNING;
        return new EncryptionStatus(
                plaintext == null ? null : plaintext.progress(),
                converts && isPaused(),
                plaintext == null ? null : reencryptionIfKnown(),
                key(),
                tiers(plaintext == null ? List.of() : plaintext.progress().inTiers()),
                plaintext == null ? PlaintextTraces.Stage.OBJECTS : plaintext.stage(),
                plaintext == null || plaintext.spreads()
                        ? 0
                        : plaintext.traces().goneMillis(),
                plaintextDrives.stream().sorted().toList(),
                keyDrives.stream().sorted().toList(),
                custody.isShared(),
                keyDrives.isEmpty() ? "" : keyReason(isSingle, custody, plaintext == null || plaintext.spreads()));
    }

    /** @throws RequestException ServiceUnavailable if a bucket group does not answer */
    public ReencryptionStatus reencryption() throws RequestException {
        ReencryptionProgress progress = dependencies.reencryption().ask();
        return new ReencryptionStatus(
                progress, progress.renewalMillis() != 0 && progress.finishedMillis() == 0 && isPaused());
    }

    private @Nullable ReencryptionStatus reencryptionIfKnown() {
        try {
            return reencryption();
        } catch (RequestException _) {
            return null;
        }
    }

    private boolean isPaused() throws RequestException {
        return new JobStore<>(metadata).paused().contains(JobKind.ENCRYPTION.label());
    }

    private SortedMap<String, Long> tiers(List<TierPlaintext> found) throws RequestException {
        SortedMap<String, Long> named = new TreeMap<>();
        for (TierPlaintext plaintext : found) {
            dependencies.classes().recent().stream()
                    .filter(defined -> defined.id().equals(plaintext.tier()))
                    .forEach(defined -> named.put(defined.name(), plaintext.bytes()));
        }
        return named;
    }

    private EncryptionStatus.Key key() throws RequestException {
        KeyStore keys = dependencies.keys();
        if (!keys.hasGivenKey()) {
            return keys.hasRootKey() ? EncryptionStatus.Key.BUILT_IN : EncryptionStatus.Key.UNKNOWN;
        }
        return keys.keys().stream().anyMatch(keys.takeover()::needsRewrap)
                ? EncryptionStatus.Key.CHANGING
                : EncryptionStatus.Key.OPERATOR;
    }

    /** @param spreads whether a new drive could still get plaintext, so that a replacement would be in vain */
    private static String keyReason(boolean isSingle, KeyCustody custody, boolean spreads) {
        if (!isSingle) {
            return "the directory of a gateway or metaserver is or was on the same drive: give the data their own drives";
        }
        if (custody.isShared()) {
            return "the key was stored whole before it was shared: "
                    + (spreads
                            ? "wait until plaintext reaches no new drive before you replace them"
                            : "replace such a drive, or drain and erase it and add it again");
        }
        return custody.whyWhole().isEmpty()
                ? "it is shared among the drives only after the upgrade is finished"
                : custody.whyWhole();
    }

    /** @param name the id, path or serial number of a present or former disk, or the serial number of a system disk */
    public DriveVerdict verdict(String name) throws AmbiguousDriveException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Map<DiskId, String> serials = dependencies.serials().of(map);
        List<DriveUse> uses = history.all(map).stream()
                .map(use -> DriveHistory.withSerial(use, serials))
                .toList();
        return new DriveJudgement(
                        map,
                        uses,
                        plaintext(map),
                        KeyCustody.in(metadata).read().value(),
                        orphans.read().value().restoredMillis())
                .of(name);
    }
}
