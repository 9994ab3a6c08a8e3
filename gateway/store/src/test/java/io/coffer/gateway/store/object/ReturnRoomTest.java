package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.placement.BackgroundRoom.Work;
import io.coffer.gateway.store.tier.ReturnRoom;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Background work writes only while the disks have room for clients too. */
final class ReturnRoomTest extends LockFixture {
    private static final long DISK = 1 << 30;

    private void leave(long free) throws Exception {
        for (Disk disk : group.map().disks().values()) {
            group.execute(new NodeCommand.ReportDisk(disk.id(), Disk.State.HEALTHY, DISK, free, 0));
        }
        maps.refresh();
    }

    @Test
    void ordersThatDoNotFitAreRefusedAndAcceptedOnesWait() throws Exception {
        StorageClass cold = tier(false);
        put(bucket, "k", LARGE);
        transition("k", cold);
        finish(mover);
        ReturnRoom room = new ReturnRoom(metadata, tiers.classes());
        assertThat(room.requireForWindow("replica-3", bucket, LARGE)).isEqualTo(LARGE);

        leave(DISK / 20);
        assertThatThrownBy(() -> room.requireForWindow("replica-3", bucket, LARGE))
                .hasMessageContaining("back from a remote tier");
        assertThatThrownBy(() -> room.requireFor("replica-3", head("k"), true))
                .hasMessageContaining("back from a remote tier");
        change(head("k"), RETENTION);
        assertThatThrownBy(() -> finish(locker)).hasMessageContaining("free space");
        assertThat(volumes(head("k"))).containsExactly(cold.id());
        put(bucket, "of a client", LARGE);

        leave(DISK / 2);
        finish(locker);
        assertThat(volumes(head("k"))).containsExactly(COPIES);
    }

    @Test
    void manyLocksFetchNoMoreThanFitsBeforeTheDisksReportAgain() throws Exception {
        StorageClass cold = tier(false);
        List<String> keys = List.of("a", "b", "c", "d", "e", "f");
        for (String key : keys) {
            put(bucket, key, LARGE);
            transition(key, cold);
        }
        finish(mover);
        // Six disks hold three copies, so this is room for two objects and a half.
        leave(DISK / 10 + LARGE * 5 / 4);

        keys.forEach(key -> change(head(key), RETENTION));
        assertThatThrownBy(() -> finish(locker)).hasMessageContaining("waits for free space");
        assertThat(keys).filteredOn(key -> volumes(head(key)).contains(COPIES)).hasSize(2);

        leave(DISK / 2);
        finish(locker);
        assertThat(keys).allMatch(key -> volumes(head(key)).equals(List.of(COPIES)));
    }

    @Test
    void onlyAConversionThatSavesSpaceUsesTheRoomOfClients() throws Exception {
        byte[] bytes = put(bucket, "k", LARGE);
        leave(DISK / 20);
        convert("replica-1", converter);
        assertThat(volumes(head("k"))).containsExactly(ONE_COPY);

        assertThatThrownBy(() -> convert("replica-3", converter)).hasMessageContaining("waits for free space");
        assertThat(progress().problem()).contains("free space");
        assertThat(volumes(head("k"))).containsExactly(ONE_COPY);
        assertHas(bucket, "k", bytes);
    }

    @Test
    void aFullDiskMakesWorkWaitAndOneThatIsMountedReadOnlyDoesNot() throws Exception {
        leave(DISK / 2);
        ClusterMap map = maps.get();
        Disk disk = map.disks().values().iterator().next();

        // The scheme needs all six disks, and can write without one.
        assertThat(Work.GROWING.freeBytes(map.with(disk.withReport(Disk.State.READ_ONLY, DISK, 0)), "ec-4+2"))
                .isZero();
        assertThat(Work.GROWING.freeBytes(map.with(disk.withReport(Disk.State.READ_ONLY, DISK, DISK / 2)), "ec-4+2"))
                .isEqualTo(Work.GROWING.freeBytes(map, "ec-4+2"))
                .isBetween(DISK, 2 * DISK);
    }

    @Test
    void aClaimCountsUntilTheDisksHaveReportedItsBytes() throws Exception {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        BackgroundRoom room = new BackgroundRoom(now::get);
        leave(DISK / 2);
        long all = Work.GROWING.freeBytes(maps.get(), "replica-3");

        BackgroundRoom.Claim claim = room.claim(maps.get(), "replica-3", Work.GROWING, all);
        now.set(now.get().plusSeconds(3600));
        assertThatThrownBy(() -> room.claim(maps.get(), "replica-3", Work.GROWING, 1))
                .hasMessageContaining("waits");
        claim.close();
        now.set(now.get().plus(BackgroundRoom.REPORT_DELAY));
        assertThatThrownBy(() -> room.claim(maps.get(), "replica-3", Work.GROWING, 1))
                .hasMessageContaining("waits");
        now.set(now.get().plus(BackgroundRoom.REPORT_DELAY));
        room.claim(maps.get(), "replica-3", Work.GROWING, all).close();
    }
}
