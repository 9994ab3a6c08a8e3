package io.coffer.deploy.single;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.role.RenewalWork;
import io.coffer.deploy.role.RoleContext;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the secrets of a single node while it serves. The only new secret that is stored in advance is a version of the cluster key. The
 * renewal's id and the root pair are derived from it, so every start that has the key can resume. See docs/internals/formats/key-shares.md.
 * Thread-safe.
 */
final class StoreRenewal implements RenewalDesk {
    private static final Logger LOG = LoggerFactory.getLogger(StoreRenewal.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final String REPLACED =
            "it has replaced an unfinished renewal, and waits for its command: run that again";
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** The wait for a running step at the stop. It is limited, because a step may wait for a disk that hangs. */
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

    private final RoleContext context;
    private final StoreKeys keys;
    private final MetadataCopies copies;
    private final RenewalWork work;
    private final NamedValue<Optional<Renewal>, MetadataUnavailableException> stored;
    private volatile boolean running;

    StoreRenewal(RoleContext context, StoreKeys keys, MetadataCopies copies, RenewalWork work) {
        this.context = context;
        this.keys = keys;
        this.copies = copies;
        this.work = work;
        this.stored = Renewal.stored(TimedCalls.of(context.metadata(), context.clock(), context.random(), TIMEOUT));
    }

    @Override
    public Prepared prepare(List<Renewal.Member> trusted) throws IOException {

        ClusterKey version = ClusterKey.make(context.random());
        copies.store(() -> keys.prepare(version));
        long now = context.clock().millis();
        try {
            Renewal renewal = stored.update(former -> Optional.of(new Renewal(
                            idOf(version),
                            Renewal.Scope.SINGLE_NODE,
                            context.node(),
                            "",
                            List.of(Renewal.Member.trusted(context.node(), "")),
                            RenewalStep.PREPARED,
                            former.filter(Renewal::isRunning).isPresent() ? REPLACED : "",
                            now,
                            now,
                            former.map(Renewal::secretsRenewedMillis).orElse(0L))))
                    .value()
                    .orElseThrow();
            return prepared(renewal, version);
        } catch (RefusedException | MetadataUnavailableException e) {
            throw new IOException("the renewal cannot be stored: " + e.getMessage(), e);
        }
    }

    private static Prepared prepared(Renewal renewal, ClusterKey version) {
        RootCredentials root = rootOf(version);
        return new Prepared(renewal, root.accessKey(), root.secretKey(), "");
    }

    private static UUID idOf(ClusterKey version) {
        return UUID.nameUUIDFromBytes(derive(version, "renewal id"));
    }

    private static RootCredentials rootOf(ClusterKey version) {
        return new RootCredentials(
                HexFormat.of().withUpperCase().formatHex(derive(version, "renewal root access key"), 0, 10),
                HexFormat.of().formatHex(derive(version, "renewal root secret key"), 0, 20),
                false);
    }

    private static byte[] derive(ClusterKey version, String purpose) {
        return version.sealer(new SecureRandom()).derive(purpose);
    }

    Job job() {
        return Job.of(JobKind.RENEWAL, this::step, Duration.ZERO, PERIOD)
                .watching(Changes.Kind.SETTINGS)
                .awakeWhile(() -> running)
                .abandonedAfter(CLOSE_PATIENCE);
    }

    private Step.Progress step() throws Exception {
        Optional<Renewal> current = stored.read()
                .value()
                .filter(one -> one.isRunning() && one.step() != RenewalStep.PREPARED && !one.hasFailed());
        running = current.isPresent();
        if (current.isEmpty()) {
            return Step.Progress.DONE;
        }
        Renewal renewal = current.get();
        Optional<ClusterKey> version = keys.clusterKey().versions().stream()
                .filter(one -> idOf(one).equals(renewal.id()))
                .findFirst();
        if (version.isEmpty()) {
            change(renewal, same -> same.failed("the new version of the cluster key is lost"));
            return Step.Progress.DONE;
        }
        try {
            carryOut(renewal, version.get());
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            change(renewal, same -> same.with(same.members(), String.valueOf(e.getMessage())));
            throw e;
        }
        change(renewal, same -> same.advanced(context.clock().millis()));
        LOG.info(
                "the renewal of the secrets has finished its step to {}",
                renewal.step().words());
        return Step.Progress.MORE;
    }

    private void carryOut(Renewal renewal, ClusterKey version) throws Exception {
        switch (renewal.step()) {
            case USE_KEY -> {
                // A drive may have returned or been added since the version was prepared.
                copies.store(() -> {});
                copies.store(() -> keys.promote(version));
                keys.usePromoted();
            }
            case CREDENTIALS -> {
                copies.store(() -> keys.replaceRoot(rootOf(version)));
                work.replaceCredentials(prepared(renewal, version));
            }
            case MASTER_KEYS -> work.rotateMasterKeys();
            case RESEAL -> work.reseal();
            default -> throw new IllegalStateException("a single node has no step " + renewal.step());
        }
    }

    /** Changes the stored renewal, unless it has reached another step or another renewal has replaced it. */
    private void change(Renewal seen, UnaryOperator<Renewal> change)
            throws RefusedException, MetadataUnavailableException {
        stored.update(now ->
                now.map(one -> one.id().equals(seen.id()) && one.step() == seen.step() ? change.apply(one) : one));
    }
}
