package io.coffer.common.backup;

import static io.coffer.common.backup.TestEnvironment.OWNER;
import static io.coffer.common.backup.TestEnvironment.backUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Somebody who writes or deletes is taken for dead at any point, another one does so in his place, perhaps not to the end, and then the first goes on. Whatever
 * lists afterwards is whole.
 */
@Tag(Suite.UPGRADE)
@Tag(Suite.QUICK)
final class BackupRivalsSeededTest {
    private static final long SEED = Seeds.one();

    private interface Deed {
        /** Returns the backup that it made, or nothing. */
        List<String> in(BackupRepository repository) throws IOException;
    }

    private static final Map<String, Deed> DEEDS = Map.of(
            "write",
            repository -> List.of(backUp(repository, content(1, 2, 3)).id()),
            "delete",
            repository -> {
                repository.delete(repository.list().backups().getLast().id());
                return List.of();
            },
            "expire",
            repository -> {
                repository.expire(new ExpiryRule(1, 0));
                return List.of();
            });

    private static Map<String, byte[]> content(int... numbers) {
        Map<String, byte[]> content = new TreeMap<>();
        for (int number : numbers) {
            byte[] bytes = new byte[1_500];
            new SplittableRandom(number).nextBytes(bytes);
            content.put("file-" + number, bytes);
        }
        return content;
    }

    /** A target at one of whose calls something else happens first; or that isn't reached from then on. */
    private static final class Interrupted implements BackupTarget {
        private final BackupTarget real;
        private final Before before;
        private long callsLeft;
        private boolean reached;

        private interface Before {
            void run() throws IOException;
        }

        Interrupted(BackupTarget real, long callsLeft, Before before) {
            this.real = real;
            this.callsLeft = callsLeft;
            this.before = before;
        }

        private BackupTarget next() throws IOException {
            if (callsLeft-- <= 0) {
                reached = true;
                before.run();
            }
            return real;
        }

        @Override
        public void put(String name, byte[] content) throws IOException {
            next().put(name, content);
        }

        @Override
        public byte[] get(String name) throws IOException {
            return next().get(name);
        }

        @Override
        public List<String> list(String directory) throws IOException {
            return next().list(directory);
        }

        @Override
        public void delete(Collection<String> names) throws IOException {
            // One after the other, as elsewhere than on a disk.
            for (String name : names) {
                next().delete(List.of(name));
            }
        }

        @Override
        public void close() {}
    }

    @Test
    void whatListsIsWholeWhoeverWentOnForTooLong() throws Exception {
        SplittableRandom random = new SplittableRandom(SEED);
        for (Map.Entry<String, Deed> first : DEEDS.entrySet()) {
            for (Map.Entry<String, Deed> second : DEEDS.entrySet()) {
                int call = 0;
                while (meet(
                        first.getValue(),
                        second.getValue(),
                        call,
                        random.split(),
                        first.getKey() + " interrupted at call " + call + " by " + second.getKey() + ", -Dseed="
                                + SEED)) {
                    call++;
                }
                assertThat(call).isGreaterThan(10);
            }
        }
    }

    /** Returns whether the first was still at it. */
    private static boolean meet(Deed first, Deed second, int call, SplittableRandom random, String what)
            throws IOException {
        ManualTime time = new ManualTime(1_800_000_000_000L);
        Environment environment = TestEnvironment.of(random, time);
        BackupTarget target = new DirectoryTarget(new CrashableFileSystem());
        BackupRepository repository = BackupRepository.open(target, BackupKey.NONE, OWNER, environment);
        backUp(repository, content(0, 1));
        time.advance(Duration.ofMinutes(1));
        backUp(repository, content(0, 4));
        time.advance(Duration.ofMinutes(1));
        try (BackupWriter abandoned = repository.write()) {
            byte[] bytes = content(2).get("file-2");
            abandoned.add("a", bytes.length, new ByteArrayInputStream(bytes));
        }
        TreeMap<String, Boolean> made = new TreeMap<>();
        int rivalCalls = random.nextBoolean() ? Integer.MAX_VALUE : random.nextInt(40);
        Interrupted interrupted = new Interrupted(target, call, new Interrupted.Before() {
            private boolean done;

            @Override
            public void run() throws IOException {
                if (!done) {
                    done = true;
                    target.delete(target.list("leases").stream()
                            .map(lease -> "leases/" + lease)
                            .toList());
                    Interrupted rival = new Interrupted(target, rivalCalls, () -> {
                        throw new IOException("the rival crashes");
                    });
                    attempt(second, rival, environment, made);
                }
            }
        });
        attempt(first, interrupted, environment, made);
        try {
            for (BackupSummary backup : repository.list().backups()) {
                repository.read(backup.id()).verify(read -> {});
                made.remove(backup.id());
            }
            assertThat(made).isEmpty();
            time.advance(Duration.ofMinutes(1));
            String last = backUp(repository, content(0, 1, 2, 3, 4)).id();
            repository.expire(new ExpiryRule(1, 0));
            repository.read(last).verify(read -> {});
            assertThat(target.list("pieces")).hasSize(11);
        } catch (IOException | AssertionError e) {
            throw new AssertionError(what, e);
        }
        return interrupted.reached;
    }

    private static void attempt(Deed deed, BackupTarget target, Environment environment, Map<String, Boolean> made) {
        try {
            deed.in(BackupRepository.open(target, BackupKey.NONE, OWNER, environment))
                    .forEach(id -> made.put(id, true));
        } catch (IOException e) {
            // It is told, and may try again.
        }
    }
}
