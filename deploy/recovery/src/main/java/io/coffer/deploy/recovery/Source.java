package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupListing;
import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.id.GroupId;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.metaserver.backup.BackupSource;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A state of the metadata that a recovery can begin with.
 *
 * @param label its location, for people
 * @param log continues the backup
 * @param isSurvivor whether it is the state of one metaserver, whose groups may have been behind by different amounts
 */
record Source(String label, BackupTarget target, BackupReader backup, LogChain log, boolean isSurvivor) {
    private static final Duration RECENT = Duration.ofMinutes(1);

    /** Orders states by their log positions. A restore raises all positions, so a state from after it sorts later than any from before. */
    private static final Comparator<Source> AGE = Comparator.comparingLong(
                    (Source source) -> source.positions().getOrDefault(GroupId.SYSTEM, 0L))
            .thenComparingLong(source -> source.positions().values().stream()
                    .mapToLong(Long::longValue)
                    .sum());

    /**
     * All readable backups in a location. One that a log continues is also listed without it, in case that the log cannot be applied.
     *
     * @param stops the locations whose stops may continue its log
     */
    static List<Source> in(BackupRepository repository, List<BackupLog> stops, String label, Consumer<String> trouble)
            throws IOException {
        BackupTarget target = repository.target();
        BackupListing listing = repository.list();
        listing.unreadable().values().forEach(trouble);
        List<Source> found = new ArrayList<>();
        for (BackupSummary summary : listing.backups()) {
            try {
                BackupReader backup = repository.read(summary.id());
                boolean isSurvivor =
                        backup.entries().stream().anyMatch(file -> file.path().equals(FormerMetaserver.MARK));
                LogChain images = LogChain.none(summary);
                LogChain log = isSurvivor ? images : LogChain.find(summary, BackupLog.of(repository), stops);
                found.add(new Source(
                        isSurvivor ? "the metaserver " + nameIn(backup) : label, target, backup, log, isSurvivor));
                if (log.length() > 0) {
                    found.add(new Source(label + ", without its log", target, backup, images, false));
                }
            } catch (DamagedException e) {
                trouble.accept(String.valueOf(e.getMessage()));
            }
        }
        return found;
    }

    RestoreSource open(Consumer<String> out) throws IOException {
        return new RestoreSource(target, backup, log, out);
    }

    private static String nameIn(BackupReader backup) throws IOException {
        try (InputStream name = backup.open(FormerMetaserver.MARK)) {
            return new String(name.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /**
     * Orders sources from the newest on. A metaserver's state counts only if no backup is ahead of it in any group.
     *
     * @param hasSplits whether renames may span two groups. A metaserver may have only the deletion of such a rename, so it then yields to a recent backup
     */
    static List<Source> newestFirst(Collection<Source> all, boolean hasSplits, Instant now) {
        return all.stream()
                .sorted(Comparator.comparing((Source source) -> source.isSurvivor
                                && all.stream()
                                        .anyMatch(other ->
                                                source.isBehind(other) || hasSplits && other.isRecentFor(source, now)))
                        .thenComparing(AGE.reversed()))
                .toList();
    }

    /**
     * Whether this is a backup that is at most a minute older than a metaserver's state. One that is dated in the future does not count,
     * because its real age is unknown.
     */
    private boolean isRecentFor(Source survivor, Instant now) {
        return !isSurvivor && time().plus(RECENT).isAfter(survivor.time()) && time().isBefore(now.plus(RECENT));
    }

    private boolean isBehind(Source other) {
        return !other.isSurvivor
                && log.summary().point().isBehind(other.log.summary().point());
    }

    /** The cluster key in the backup. Empty if the key is damaged, which a restore of this source then reports. */
    Optional<ClusterKey> clusterKey() throws IOException {
        try (InputStream key = backup.open(BackupSource.CLUSTER_KEY)) {
            return ClusterKey.parse(key.readAllBytes());
        } catch (BackupException | FileNotFoundException e) {
            return Optional.empty();
        }
    }

    private Map<GroupId, Long> positions() {
        return log.end().positions().indexes();
    }

    Instant time() {
        return log.summary().time().truncatedTo(ChronoUnit.SECONDS);
    }
}
