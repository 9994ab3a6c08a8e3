package io.coffer.metaserver.state.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.object.VersionPlace;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import java.util.HashMap;
import java.util.Map;

/** The lists of versions that share bytes, in a group with one partition. */
final class SharingVersionsInvariants {
    private SharingVersionsInvariants() {}

    static void check(Reader reader, PartitionRef partition) {
        Map<VersionPlace, StoredVersion> all = new HashMap<>();
        try (Rows<StoredVersion> rows = reader.scanPrefix(ObjectRows.OBJECTS, new byte[0])) {
            for (; rows.valid(); rows.next()) {
                all.put(
                        new VersionPlace(
                                Keys.text(ObjectRows.objectKey(rows.key()), 0),
                                rows.value().sequence(),
                                0),
                        rows.value());
            }
        }
        try (Rows<StoredVersion> rows = reader.scanPrefix(ObjectRows.VERSIONS, new byte[0])) {
            for (; rows.valid(); rows.next()) {
                long removed = HistoryRows.isKept(rows.key()) ? HistoryRows.microsOf(rows.key()) : 0;
                all.put(
                        new VersionPlace(
                                Keys.text(Keys.escapedKey(rows.key()), 0),
                                rows.value().sequence(),
                                removed),
                        rows.value());
            }
        }
        long liveBytes = 0;
        for (Map.Entry<VersionPlace, StoredVersion> entry : all.entrySet()) {
            VersionPlace place = entry.getKey();
            StoredVersion version = entry.getValue();
            if (version.mark().previous() != null) {
                assertThat(all.get(version.mark().previous()).mark().next()).isEqualTo(place);
            }
            if (version.mark().next() != null) {
                StoredVersion next = all.get(version.mark().next());
                assertThat(next.mark().previous()).isEqualTo(place);
                assertThat(next.size()).isGreaterThanOrEqualTo(version.size());
            } else if (place.removedMicros() == 0) {
                assertThat(version.countedBytes())
                        .as("the last live version of a list counts")
                        .isEqualTo(version.size());
            }
            liveBytes += place.removedMicros() == 0 ? version.countedBytes() : 0;
        }
        assertThat(Usage.of(reader, partition.partition()).versionBytes()).isEqualTo(liveBytes);
    }
}
