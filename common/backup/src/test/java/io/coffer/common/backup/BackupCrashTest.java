package io.coffer.common.backup;

import static io.coffer.common.backup.TestEnvironment.OWNER;
import static io.coffer.common.backup.TestEnvironment.backUp;
import static io.coffer.common.backup.TestEnvironment.restore;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.CrashPoints;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultRule;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups are made and deleted on a disk that fails at every step in turn: what was told to be there is, what lists is whole, and the next one works. */
@Tag(Suite.UPGRADE)
@Tag(Suite.QUICK)
final class BackupCrashTest {
    private static final long SEED = Seeds.one();

    /** The operations before the disk failed, and the backups that must survive. */
    private static final class Life {
        private final ManualTime time = new ManualTime(1_800_000_000_000L);
        private final Environment environment = TestEnvironment.of(new SplittableRandom(SEED), time);
        private final Map<String, Map<String, byte[]>> made = new TreeMap<>();
        private final Set<String> mayBeGone = new HashSet<>();

        private BackupRepository open(FileSystem files) throws IOException {
            return BackupRepository.open(new DirectoryTarget(files), BackupKey.NONE, OWNER, environment);
        }

        private void run(FileSystem files) throws IOException {
            BackupRepository repository = open(files);
            for (int i = 0; i < 2; i++) {
                make(repository, content(i));
            }
            String first = made.keySet().iterator().next();
            mayBeGone.add(first);
            repository.delete(first);
            made.remove(first);
            make(repository, content(0));
        }

        private void make(BackupRepository repository, Map<String, byte[]> content) throws IOException {
            time.advance(Duration.ofMinutes(1));
            made.put(backUp(repository, content).id(), content);
        }

        /** Neighbours have most in common. */
        private static Map<String, byte[]> content(int number) {
            Map<String, byte[]> content = new TreeMap<>();
            for (int file = number; file < number + 2; file++) {
                byte[] bytes = new byte[1_500];
                new SplittableRandom(file).nextBytes(bytes);
                content.put("file-" + file, bytes);
            }
            return content;
        }

        private void check(FileSystem files) throws IOException {
            BackupRepository repository = open(files);
            Set<String> listed = new HashSet<>();
            for (BackupSummary backup : repository.list().backups()) {
                repository.read(backup.id()).verify(read -> {});
                listed.add(backup.id());
            }
            assertThat(repository.list().unreadable()).isEmpty();
            for (Map.Entry<String, Map<String, byte[]>> backup : made.entrySet()) {
                if (!mayBeGone.contains(backup.getKey())) {
                    assertThat(listed).contains(backup.getKey());
                    requireSame(restore(repository, backup.getKey()), backup.getValue());
                }
            }
            make(repository, content(1));
            List<String> expired = new ArrayList<>(repository.expire(new ExpiryRule(1, 0)));
            assertThat(expired).containsExactlyInAnyOrderElementsOf(listed);
            String last = repository.list().backups().getFirst().id();
            requireSame(restore(repository, last), content(1));
            // Two pieces of each file, and the table: nothing was left behind.
            assertThat(new DirectoryTarget(files).list("pieces")).hasSize(5);
            assertThat(new DirectoryTarget(files).list("leases")).isEmpty();
            assertThat(new DirectoryTarget(files).list("withdrawn")).isEmpty();
        }

        private static void requireSame(Map<String, byte[]> found, Map<String, byte[]> expected) {
            assertThat(found.keySet()).isEqualTo(expected.keySet());
            expected.forEach((path, bytes) -> assertThat(found.get(path)).isEqualTo(bytes));
        }
    }

    @Test
    void thePowerGoesAtAnySync() {
        CrashPoints.atEverySync(SEED, 1, () -> new CrashPoints.Trial() {
            private final Life life = new Life();

            @Override
            public void run(CrashableFileSystem files) throws Exception {
                life.run(files);
            }

            @Override
            public void check(CrashableFileSystem files) throws Exception {
                life.check(files);
            }
        });
    }

    @Test
    void anyChangeFailsOnce() throws Exception {
        failAtEveryStep(new Fault.InputOutputError(), 1);
    }

    @Test
    void theDiskTurnsReadOnlyAtAnyPoint() throws Exception {
        failAtEveryStep(new Fault.ReadOnly(), Long.MAX_VALUE);
    }

    @Test
    void theDiskIsFullFromAnyPointOn() throws Exception {
        failAtEveryStep(new Fault.NoSpace(), 3);
    }

    private static void failAtEveryStep(Fault fault, long times) throws Exception {
        for (int step = 0; ; step++) {
            Life life = new Life();
            FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
            FaultRule rule = files.inject(attempt -> attempt.operation().changing(), fault)
                    .after(step)
                    .times(times);
            boolean through = false;
            try {
                life.run(files);
                through = true;
            } catch (IOException e) {
                // The caller is told.
            }
            rule.stop();
            try {
                life.check(files);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(fault + " at step " + step + ", -Dseed=" + SEED, e);
            }
            if (through && rule.fired() == 0) {
                assertThat(step).isGreaterThan(50);
                return;
            }
        }
    }
}
