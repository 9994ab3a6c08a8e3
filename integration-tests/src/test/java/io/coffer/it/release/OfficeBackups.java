package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.services.s3.S3Client;

/** Backs up again and again with restic on the machine {@code office}, an {@link AwsJob} and a {@link VeeamJob}. No run may fail. */
final class OfficeBackups implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(12);

    /** Each run replaces one of three files, and keeps a copy of its state under the id of its snapshot. */
    private static final String RESTIC_RUN = """
            head -c 400K /dev/urandom > /srv/$((RANDOM % 3))
            snapshot=$(restic backup /srv | sed -n 's/^snapshot \\(.*\\) saved$/\\1/p')
            cp -r /srv "states/${snapshot:?}"
            """;

    private static final String RESTIC_RESTORE = """
            restic check --read-data --no-lock --no-cache
            for state in states/*; do
              rm -rf restored
              restic restore --quiet --no-lock "${state#*/}" --target restored
              diff -r "$state" restored/srv
            done
            """;

    final VeeamJob veeam = new VeeamJob();
    final AwsJob aws;

    private final Rack rack;
    private final AtomicInteger runs = new AtomicInteger();
    private CountDownLatch stopping = new CountDownLatch(0);
    private FutureTask<Void> loop;
    private TargetKey veeamKey;
    private S3Client veeamClient;

    OfficeBackups(Rack rack) {
        this.rack = rack;
        this.aws = new AwsJob(rack.office);
    }

    /** Takes the lines that were printed for the two targets, and for the key of the bucket {@code files}. */
    void use(String resticLines, String veeamLines, String awsLines, String authority) throws Exception {
        Rack.note(resticLines + veeamLines);
        rack.office.sh("cat > ca.pem <<< '" + authority + "'; cat > office.env <<'END'\n" + resticLines + "\nEND");
        rack.office.sh("""
                export RESTIC_PASSWORD=secret
                rm -rf .cache/restic
                mkdir -p states
                . ./office.env
                export -p | grep -E ' (RESTIC|AWS|SSL)_' > client.env
                """);
        aws.use(TargetKey.in(awsLines));
        veeamKey = TargetKey.in(veeamLines);
        connectVeeam(authority);
    }

    /** Gives the programs other certificates to trust, while they are stopped. */
    void trust(String authority) throws Exception {
        rack.office.sh(". ./client.env; tee ca.pem \"$RESTIC_CACERT\" <<< '" + authority + "'");
        connectVeeam(authority);
    }

    private void connectVeeam(String authority) throws Exception {
        closeClient();
        veeamClient = veeamKey.client(rack, authority);
    }

    /** Returns after the first run. */
    void start() throws Exception {
        CountDownLatch stopped = new CountDownLatch(1);
        stopping = stopped;
        loop = new FutureTask<>(() -> {
            do {
                rack.office.sh(". ./client.env\n" + RESTIC_RUN);
                aws.backUp();
                veeam.backUp(veeamClient);
                runs.incrementAndGet();
            } while (!stopped.await(PAUSE.toSeconds(), TimeUnit.SECONDS));
            return null;
        });
        Thread.ofVirtual().start(loop);
        awaitRun();
    }

    /** Waits for the end of a run, and fails with the failure of any. Does nothing while they are stopped. */
    void awaitRun() throws Exception {
        if (stopping.getCount() > 0) {
            int before = runs.get();
            Rack.await(() -> assertThat(loop.isDone() || runs.get() > before).isTrue());
            if (loop.isDone()) {
                loop.get();
            }
        }
    }

    void stop() throws Exception {
        stopping.countDown();
        loop.get();
    }

    /** Restores every backup so far, and compares its bytes. */
    void restoreAll() throws Exception {
        rack.office.sh(". ./client.env\n" + RESTIC_RESTORE);
        assertThat(rack.office.sh("ls states").lines()).hasSize(runs.get());
        aws.restoreAll();
        veeam.restoreAll(veeamClient);
        Rack.note(runs + " backups of each program are restored");
    }

    private void closeClient() {
        if (veeamClient != null) {
            veeamClient.close();
        }
    }

    @Override
    public void close() {
        stopping.countDown();
        closeClient();
    }
}
