package io.coffer.gateway.feature.replication.link;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.replica.TrialReport;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Trial;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaBucket;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaQuestion;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tries the bucket of a remote for the rules that lead there. It is refused if its versioning could be enabled and is not, if it would not encrypt copies that must be encrypted, or if the first of the versions that they cover cannot arrive. Blocks. */
public record DestinationTrial(OwnSite site, Bucket bucket, ReplicationDestination destination) {
    public static final String NO_VERSIONING =
            "The bucket there has no versioning, so it takes one version of each key. Overwrites and deletions fail, because they would destroy that copy.";

    private static final int SAMPLES = 16;

    /** It leaves room in a key for the name of the trial's object. */
    private static final int MAX_PREFIX_CHARS = 240;

    public Trial run() throws IOException, RequestException {
        List<ReplicationRule> rules =
                destination.rules().stream().filter(ReplicationRule::enabled).toList();
        String prefix = rules.isEmpty()
                ? ""
                : Objects.requireNonNullElse(rules.getFirst().filter().prefix(), "");
        ObjectVersion sample = site.objects().versions().list(bucket, prefix, "", 0, SAMPLES).stream()
                .filter(version -> !version.deleteMarker() && destination.covers(version))
                .findFirst()
                .orElse(null);
        RemoteBucket to = destination.bucket();
        Trial trial = new Trial(
                site.remotes().client(to.remote()), to.bucket(), prefix.length() > MAX_PREFIX_CHARS ? "" : prefix);
        boolean markers = rules.stream()
                .anyMatch(rule -> Objects.requireNonNullElse(rule.selection().markers(), rule.prefixOfRule()));
        boolean locks = bucket.settings().partition().lock().enabled();
        if (destination.kind() == ReplicationDestination.Kind.COFFER) {
            askCoffer(trial, sample, markers, locks);
        } else {
            String storageClass =
                    rules.isEmpty() ? "" : rules.getFirst().replicas().storageClass();
            boolean versioned = isVersioned(trial);
            tryStore(trial, sample, new WriteTrial.Needs(versioned, markers && versioned, locks, storageClass));
        }
        tryEncryption(trial, sample);
        return trial;
    }

    /** In doubt it is, so that no delete marker stays behind. A store that cannot list versions has no versioning that could be enabled. */
    private static boolean isVersioned(Trial trial) throws RemoteException {
        ForeignBucket there = new ForeignBucket(trial.client(), trial.bucket());
        Versioning versioning =
                trial.require("s3:GetBucketVersioning", _ -> there.versioning()).orElse(Versioning.ENABLED);
        if (versioning == Versioning.ENABLED) {
            return true;
        }
        if (versioning == Versioning.SUSPENDED
                || trial.ask(s3 -> s3.listObjectVersions(b -> b.bucket(trial.bucket())
                                .prefix(trial.absentKey())
                                .maxKeys(1)))
                        .isPresent()) {
            trial.lacks("The bucket there must have versioning enabled, or each write would destroy a copy.");
            trial.refuse();
        } else {
            trial.lacks(NO_VERSIONING);
        }
        return versioning == Versioning.SUSPENDED;
    }

    private void tryStore(Trial trial, @Nullable ObjectVersion sample, WriteTrial.Needs needs) throws RequestException {
        WriteTrial writes = new WriteTrial(trial);
        if (writes.run(needs, Instant.ofEpochMilli(site.metadata().dateClock().millis())) && sample != null) {
            ForeignBucket there = new ForeignBucket(trial.client(), trial.bucket());
            if (writes.isDenied(
                    sample.key(),
                    new ForeignUpload(site, bucket, destination, there, sample, new Pace(null)).headers())) {
                trial.refuse();
            }
        }
    }

    private void tryEncryption(Trial trial, @Nullable ObjectVersion sample) throws RequestException {
        Encryption ofSample = sample == null ? null : sample.attributes().encryption();
        List<Encryption.Method> methods = Stream.concat(
                        site.encryption().of(bucket).map(BucketEncryption::method).stream(),
                        Stream.ofNullable(ofSample).map(Encryption::method))
                .filter(method -> method != Encryption.Method.CUSTOMER_KEY)
                .toList();
        if (methods.isEmpty() || mayEncrypt(trial)) {
            return;
        }
        UnencryptedCopies unencrypted = new UnencryptedCopies(site, bucket, destination);
        for (Encryption.Method method : methods) {
            if (!unencrypted.areAllowed(method)) {
                trial.lacks("The objects are encrypted, and the store does not encrypt them; " + unencrypted.remedies()
                        + ".");
                trial.refuse();
                return;
            }
        }
        trial.lacks(TrialReport.UNENCRYPTED);
    }

    /** A denial is among the other findings, and any other failure is left to the first transfer. */
    private boolean mayEncrypt(Trial trial) throws RequestException {
        if (destination.kind() == ReplicationDestination.Kind.COFFER) {
            return CofferEncryption.of(Peer.remote(trial.client(), trial.bucket()), bucket, trial.absentKey())
                    != CofferEncryption.LACKING;
        }
        ForeignEncryption there = new ForeignEncryption(new ForeignBucket(trial.client(), trial.bucket()));
        return trial.ask(_ -> there.headers(trial.absentKey(), Map.of()).isPresent())
                .orElse(true);
    }

    /** A Coffer asks its policies, so nothing needs to be written. */
    private static void askCoffer(Trial trial, @Nullable ObjectVersion sample, boolean markers, boolean locks)
            throws IOException, RequestException {
        List<String> writes = List.of(ReplicaChecks.REPLICATE_OBJECT, "s3:PutObject");
        List<String> actions = new ArrayList<>(writes);
        actions.addAll(markers ? List.of("s3:ReplicateDelete", "s3:DeleteObject") : List.of());
        actions.addAll(List.of("s3:PutObjectTagging", "s3:PutObjectVersionTagging"));
        actions.addAll(locks ? List.of("s3:PutObjectRetention", "s3:PutObjectLegalHold") : List.of());
        actions.addAll(List.of("s3:PutObjectAcl", "s3:PutObjectVersionAcl", "s3:GetObjectVersion"));
        ReplicaBucket answer = CofferLink.describe(
                Peer.remote(trial.client(), trial.bucket()),
                ReplicaQuestion.newBuilder()
                        .setTrialKey(sample == null ? trial.absentKey() : sample.key())
                        .addAllTrialActions(actions)
                        .build());
        if (!answer.getTried()) {
            trial.notChecked("the permissions of the key", "the other Coffer needs an upgrade to release 0.5.0");
        }
        actions.stream().filter(answer.getDeniedList()::contains).forEach(trial::denied);
        if (sample != null && writes.stream().anyMatch(answer.getDeniedList()::contains)) {
            trial.refuse();
        }
        trial.attempt(
                "s3:ListBucketVersions",
                s3 -> s3.listObjectVersions(
                        b -> b.bucket(trial.bucket()).prefix(trial.absentKey()).maxKeys(1)));
    }
}
