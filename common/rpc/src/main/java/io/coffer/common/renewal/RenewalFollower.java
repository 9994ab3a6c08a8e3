package io.coffer.common.renewal;

import com.google.protobuf.ByteString;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.rpc.CertificateRenewal;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.rpc.Pem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.proto.rpc.RenewalMessages.FollowRequest;
import io.coffer.proto.rpc.RenewalMessages.FollowResponse;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part in a renewal. It asks the driver for the present step, carries it out, and reports that with its next call. Each step is durable
 * before it is reported, and can be repeated. One thread runs it.
 */
public final class RenewalFollower {
    /** The topic of the relay by which the driver wakes a node. */
    public static final String TOPIC = "renewal";

    private static final Logger LOG = LoggerFactory.getLogger(RenewalFollower.class);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(500);
    private static final Duration IDLE = Duration.ofHours(1);

    private final Dependencies dependencies;
    private final Duties duties;
    private final Signal woken = new Signal();

    /**
     * Whether a call of {@link #wake} is still to be handled. An idle node does not read the stored renewal, because a
     * metaserver of release 0.5.0 would refuse that query.
     */
    private volatile boolean isWanted;

    private Duration pause = IDLE;
    private @Nullable NewNodeKey newKey;
    private String finished = "";
    private String problem = "";

    /** @param keys the node's directory of keys */
    public record Dependencies(
            CertificateRenewal identity,
            FileSystem keys,
            SystemGroupCalls<MetadataUnavailableException> metadata,
            Driver driver,
            SecureRandom random) {}

    /** Calls the driver on a new connection, so that it sees the node's present certificate. */
    @FunctionalInterface
    public interface Driver {
        FollowResponse follow(String address, FollowRequest request) throws IOException;
    }

    /** The work that depends on the node's process and role. */
    public interface Duties {
        /** Runs in each step, after the node's certificates and keys have changed. */
        void perform(RenewalStep step, Renewal renewal) throws Exception;

        /** Stores the changed cluster key, and then uses it. */
        void changeKey(UnaryOperator<ClusterKey> change) throws IOException;
    }

    public RenewalFollower(Dependencies dependencies, Duties duties) {
        this.dependencies = dependencies;
        this.duties = duties;
    }

    public Job job() {
        return Job.every(JobKind.RENEWAL_STEPS, () -> pause, this::follow)
                .firstAfter(Duration.ZERO)
                .wokenBy(woken)
                .uninterrupted()
                .abandonedAfter(Duration.ofSeconds(1));
    }

    /** Makes this node check for a renewal step. Any thread may call it. */
    public void wake() {
        isWanted = true;
        woken.raise();
    }

    /** Makes one call to the driver, and carries out its answer. */
    public void follow() throws IOException, MetadataUnavailableException, InterruptedException {
        boolean isActive = isWanted || !pause.equals(IDLE) || NewNodeKey.existsIn(dependencies.keys);
        if (!isActive) {
            return;
        }
        isWanted = false;
        pause = AFTER_FAILURE;
        NodeIdentity self = dependencies.identity.get();
        Optional<Renewal> running = Renewal.stored(dependencies.metadata)
                .read()
                .value()
                .filter(one -> one.isRunning() && one.step() != RenewalStep.PREPARED)
                .filter(one -> one.trusts(self.node()) && !one.hasFailed());
        if (running.isEmpty()) {
            NewNodeKey.destroy(dependencies.keys);
            newKey = null;
            pause = IDLE;
            return;
        }
        Renewal renewal = running.get();
        NewNodeKey key = newKey;
        if (key == null || !key.isFor(renewal.id())) {
            key = NewNodeKey.findOrMake(dependencies.keys, renewal.id(), self.node(), dependencies.random);
            newKey = key;
            finished = "";
            problem = "";
            LOG.info("the {} takes part in a renewal of secrets with the key {}", self.self(), key.fingerprint());
        }
        FollowResponse answer = dependencies.driver.follow(
                renewal.driverAddress(),
                FollowRequest.newBuilder()
                        .setId(renewal.toMessage().getId())
                        .setCertificateRequest(key.request())
                        .addAllHosts(dependencies.identity.hosts())
                        .setFinished(finished)
                        .setProblem(problem)
                        .build());
        if (!answer.getStep().isEmpty()) {
            attempt(RenewalStep.valueOf(answer.getStep()), renewal, answer, key);
        }
    }

    private void attempt(RenewalStep step, Renewal renewal, FollowResponse answer, NewNodeKey key)
            throws InterruptedException {
        finished = "";
        try {
            changeSecrets(step, answer, key);
            duties.perform(step, renewal);
            finished = step.name();
            problem = "";
            pause = Duration.ZERO;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            String cause = String.valueOf(e.getMessage());
            if (!cause.equals(problem)) {
                LOG.warn("this node cannot {} yet: {}", step.words(), e.toString());
            }
            problem = cause;
        }
    }

    private void changeSecrets(RenewalStep step, FollowResponse answer, NewNodeKey key)
            throws IOException, GeneralSecurityException {
        switch (step) {
            case TRUST -> {
                X509Certificate next = certificate(answer.getAuthority());
                dependencies.identity.change(own -> own.trusting(
                        Stream.concat(own.trusted().stream(), Stream.of(next)).toList()));
            }
            case PRESENT -> {
                NodeIdentity next = NodeIdentity.of(
                        key.privateKey(),
                        List.of(certificate(answer.getCertificate())),
                        certificate(answer.getAuthority()));
                dependencies.identity.change(own -> next.trusting(own.trusted()));
            }
            case DISTRUST -> dependencies.identity.change(own -> own.trusting(List.of()));
            case SHARE_KEY, USE_KEY -> {
                if (!answer.getClusterKey().isEmpty()) {
                    ClusterKey given = ClusterKey.of(answer.getClusterKey().toByteArray());
                    duties.changeKey(
                            own -> step == RenewalStep.USE_KEY ? own.with(given).sealingWithNewest() : own.with(given));
                }
            }
            default -> {}
        }
    }

    private static X509Certificate certificate(ByteString encoded) throws GeneralSecurityException {
        return Pem.certificate(encoded.toByteArray());
    }
}
