package io.coffer.it.model;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.it.LoopFileSystem;
import io.coffer.rules.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.apache.sshd.client.SshClient;
import org.jspecify.annotations.Nullable;

/**
 * The course of one run. The seed decides the choices of the clients, the operator and the faults, but not the order of their threads.
 *
 * <ol>
 *   <li>Rounds. Three clients, the operator and one fault work side by side. The fault then ends, and all promises are checked. Between rounds, an
 *       adoption starts, is given up or finishes. Each bucket with a recovery window also gets a view of that moment. After every second round a
 *       prefix is rolled back, and compared with the view. These rollbacks take turns in running on full disks and in being undone. If the previous
 *       release has founded the store, one round begins with the end of its {@link Upgrade}. During one round, {@link Renewals} replaces the
 *       secrets.
 *   <li>Background work. Every bucket is converted. Moves, conversions, drains, rewraps and repair must finish, and the promises are checked again.
 *   <li>Disaster. A cluster loses all system disks but that of one metaserver, and is recovered. Then, in three runs of four, all metadata are
 *       destroyed and the last backup is restored.
 *   <li>Emptying. Every object and view is deleted, and eight days pass. The short run on a single node restarts it instead of waiting for the job
 *       that releases data. A single node must then keep its {@link Reserve}.
 *   <li>Theft. One more round writes versions in compliance mode. A cluster then loses all system disks and a data disk, and is recovered with the
 *       other disks in other hosts. Then the {@link Thief} acts. The buckets with a window are recovered afterwards, and a further one is rolled back
 *       over {@link LostChunks}. Last come the {@link StolenKeys}.
 *   <li>Quiet checks. Without a fault, {@link Rights} are taken away, {@link Protocols} share objects, {@link Copies} are made, and a {@link Burst} comes.
 *   <li>Safeguards. Approvals are switched on, and the {@link Guards} race during five more faults. This needs {@code oathtool}. The short run on a single
 *       node leaves it out.
 *   <li>Wrong clock. The remote starts again after a {@link ClockJump}.
 * </ol>
 */
final class ModelRun {
    private static final int REQUESTS_OF_CLIENT = 40;
    private static final int ACTS_OF_OPERATOR = 7;

    private final Scene scene;
    private final Random random;
    private final Checks checks;
    private final Operator operator;
    private final Faults faults;
    private final Recoveries recoveries;
    private final Renewals renewals;
    private final List<Client> clients;

    private ModelRun(Scene scene, long seed, SshClient ssh) {
        this.scene = scene;
        this.random = new Random(new SplittableRandom(seed + scene.deployment.firstSeed).nextLong());
        this.checks = new Checks(scene);
        this.recoveries = new Recoveries(scene, checks);
        this.renewals = new Renewals(scene, recoveries, new SplittableRandom(seed).nextLong());
        this.operator = new Operator(scene, random.nextLong());
        this.faults = new Faults(scene, random.nextLong());
        this.clients = IntStream.range(0, Model.CLIENTS)
                .mapToObj(number -> new Client(scene, number, ssh, random.nextLong()))
                .toList();
    }

    /** A run that fails leaves its journal and the logs of its processes in {@code target/model}. */
    static void run(Deployment deployment, boolean isUpgraded, int rounds, long seed) throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        Path all = Files.createDirectories(Checkout.directory().resolve("integration-tests/target/model"));
        Path directory = Files.createTempDirectory(all, deployment.name().toLowerCase(Locale.ROOT) + "-" + seed + "-");
        System.out.println("The journal and the logs of this run are in " + directory);
        try (Scene scene = new Scene(deployment, isUpgraded, directory);
                SshClient ssh = SftpCalls.startSsh()) {
            ModelRun run = new ModelRun(scene, seed, ssh);
            try {
                run.play(rounds, ssh);
            } finally {
                run.clients.forEach(Client::close);
            }
        }
        if (!Seeds.isReplay()) {
            RealFileSystem.at(all).deleteRecursively(directory.getFileName().toString());
        }
    }

    private void play(int rounds, SshClient ssh) throws Exception {
        Random setup = new Random(random.nextLong());
        scene.start(setup);

        if (scene.store.isCluster()) {
            recoveries.storeKey();
        }
        scene.views.markPresent();
        clients.forEach(client -> setup.longs(REQUESTS_OF_CLIENT).forEach(client::act));
        int backupRound = random.nextInt(1, rounds);
        scene.upgrade.plan(random, rounds);
        int renewalRound = renewals.chooseRound(rounds, backupRound);
        for (int round = 0; round < rounds; round++) {
            scene.moves.beginNext(new Random(random.nextLong()));
            scene.upgrade.beforeRound(round);
            if (round == backupRound) {
                renewals.awaitReencryption();
            }
            playRound(round == backupRound, round == renewalRound);
            scene.views.markPresent();
            if (round % 2 == 1) {
                scene.rollbacks.play(setup, checks, faults, round % 4 == 3);
            }
            scene.views.deleteOldest();
            scene.moves.proceed(random, checks::afterMove);
        }
        operator.changeClass();
        operator.convertAll();
        scene.upgrade.complete();

        checks.backgroundWork();
        checks.afterRound();
        checks.usageRecords();
        if (scene.store.isCluster()) {
            recoveries.loseMostSystemDisks(setup);
        }

        Optional<Model.Backup> backup = scene.model.backup();
        boolean isBackupOld = random.nextBoolean();
        if (random.nextInt(4) > 0 && backup.isPresent()) {
            scene.upgrade.beforeRestore();
            Disaster.strike(scene, checks, backup.get(), isBackupOld);
        }
        Emptying.emptyEverything(scene, checks);
        scene.upgrade.complete();
        if (!scene.store.isCluster()) {
            new Reserve(scene).play(faults);
        }

        scene.lockMode = Lock.COMPLIANCE;
        scene.views.setWindows(Views.LONG_WINDOW);
        scene.views.markPresent();
        playRound(false, false);
        scene.views.markPresent();
        if (scene.store.isCluster()) {
            recoveries.loseAllSystemDisks(setup);
        }
        new Thief(scene).raid(random, checks, faults);
        new LostChunks(scene).play(random);
        new StolenKeys(scene, random).play();
        new Rights(scene).play();
        new Protocols(scene).play(ssh);
        new Copies(scene).play(setup);
        new Burst(scene).play(setup);
        if (Suite.isThorough() || scene.store.isCluster()) {
            new Guards(scene).play(random, faults);
        }
        ClockJump.play(scene);
        checks.processes();
        scene.journal.end();
    }

    /**
     * Clients, the operator and a fault work side by side, and then the promises are checked.
     *
     * @param beginsWithBackup whether the operator and the fault wait for a backup, which a step of the clock would fail
     */
    private void playRound(boolean beginsWithBackup, boolean renews) throws Exception {
        scene.journal.note("a round begins");
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<@Nullable Void>> actors = new ArrayList<>();
            for (Client client : clients) {
                actors.add(threads.submit(actor(REQUESTS_OF_CLIENT, 120, client::act)));
            }
            if (beginsWithBackup) {
                operator.backUp();
            }
            actors.add(threads.submit(actor(ACTS_OF_OPERATOR, 700, operator::act)));
            for (String route : Operator.LONG_ANSWERS) {
                actors.add(threads.submit(() -> operator.readLongAnswer(route), null));
            }
            if (renews) {
                actors.add(threads.submit(() -> {
                    renewals.play();
                    return null;
                }));
            }
            long faultSeed = random.nextLong();
            actors.add(threads.submit(() -> {
                faults.cause(faultSeed);
                return null;
            }));
            for (Future<@Nullable Void> actor : actors) {
                actor.get();
            }
        }
        if (renews) {
            renewals.finish();
        }
        faults.noteShortage();
        checks.afterRound();
    }

    private Callable<@Nullable Void> actor(int acts, int pauseMillis, LongConsumer act) {
        long[] seeds = random.longs(acts).toArray();
        return () -> {
            for (long seed : seeds) {
                Waits.pause(pauseMillis);
                act.accept(seed);
            }
            return null;
        };
    }
}
