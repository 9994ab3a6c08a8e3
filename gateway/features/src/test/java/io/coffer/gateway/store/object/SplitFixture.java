package io.coffer.gateway.store.object;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.ExpectedDigests;
import io.coffer.gateway.store.tier.LockSettings;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Requests to buckets that are split before or while they are served. The caller keeps the bucket as it was before all splits. */
abstract class SplitFixture extends RewriteFixture {
    static final ObjectAttributes ATTRIBUTES =
            new ObjectAttributes(Map.of("content-type", "text/plain"), Map.of("a", "1")).withTags(Map.of("t", "1"));

    final SecureRandom secure = new SecureRandom();
    final KeyStore keyStore = new KeyStore(
            metadata,
            new RootKeys(List.of(new LocalRootKey(ClusterKey.make(secure), secure)), RootKeys.Origin.SINGLE_NODE),
            "us-east-1",
            InstantSource.system(),
            secure);
    final ObjectEncryption encryption = new ObjectEncryption(keyStore, CustomerKeyRule.HTTPS, secure);
    final WriteEncryption plain = encryption.none();
    final WriteEncryption customers = new WriteEncryption(
            new Encryption(Encryption.Method.CUSTOMER_KEY, "", "", false, ByteBuffer.allocate(4)),
            KEY,
            null,
            keyStore,
            secure);
    ObjectService objects = new ObjectService(metadata, reader, writer, tiers.classes(), keylessRules(), () -> random);
    private int created;

    /** Lets the requests use the key of SSE-S3 from now on. */
    void useStoreKey() {
        objects = new ObjectService(
                metadata,
                reader,
                writer,
                tiers.classes(),
                new ObjectService.Rules(new LockSettings(), null, keyStore),
                () -> random);
    }

    Bucket unversioned() {
        return group.given().bucket("bucket" + created++, OWNER);
    }

    Bucket versioned() throws Exception {
        return newBucket("bucket" + created++);
    }

    /** Cuts the bucket at a key, or moves the partition that begins there. A closed partition is left alone, as a leader leaves it. */
    void split(Bucket bucket, String key) {
        Partition partition = MetadataService.partitionOf(group.bucket(bucket.name()), key);
        if (group.partition(partition).orElseThrow().closed()) {
            return;
        }
        if (partition.startKey().equals(key)) {
            group.splits().move(bucket.name(), key);
        } else {
            group.splits().cut(bucket.name(), key);
        }
    }

    /** The same bytes for the same key and length. */
    static IncomingBody content(String key, int length) {
        byte[] bytes = new byte[length];
        new Random(key.hashCode()).nextBytes(bytes);
        Arrays.fill(bytes, length / 4, length, (byte) 7);
        return new IncomingBody(body(bytes, 70_001), ExpectedDigests.NONE);
    }

    NewObject object(Bucket bucket, String key, WriteEncryption chosen) {
        return new NewObject(bucket, key, OWNER, ATTRIBUTES, chosen, WriteCondition.NONE, Switches.DEFAULT);
    }

    String write(Bucket bucket, String key, int length, WriteEncryption chosen) throws Exception {
        return objects.put(object(bucket, key, chosen), content(key, length)).etag();
    }

    String appendTo(Bucket bucket, String key, int length) throws Exception {
        NewObject object =
                new NewObject(bucket, key, OWNER, ObjectAttributes.EMPTY, plain, WriteCondition.NONE, Switches.DEFAULT);
        return objects.append(
                        object,
                        content(key, length),
                        new AppendRules(
                                AppendRules.ANYWHERE,
                                false,
                                false,
                                _ -> new RequestException(RequestError.INVALID_WRITE_OFFSET)))
                .reply()
                .etag();
    }

    String writeInParts(Bucket bucket, String key, WriteEncryption chosen) throws Exception {
        Upload upload = objects.uploads().create(object(bucket, key, chosen), OWNER, null, null);
        for (int number : new int[] {2, 5, 6}) {
            objects.uploads()
                    .putPart(
                            new NewPart(bucket, upload, number, chosen, Switches.DEFAULT),
                            content(key + number, 2000 * (6 - number)));
        }
        return objects.uploads().completeWithAllParts(bucket, key, upload.id()).etag();
    }

    SourceVersion source(Bucket bucket, String key) throws RequestException {
        ObjectVersion version = objects.lookup().find(bucket, key, VersionSelector.LATEST);
        if (version == null) {
            throw new RequestException(RequestError.NO_SUCH_KEY);
        }
        return SourceVersion.of(
                bucket,
                new CopySource(bucket.name(), key, null),
                objects.lookup().requireSource(bucket, key, new VersionSelector.Exact(version.version())));
    }

    String copy(Bucket bucket, String from, String to) throws Exception {
        Replan<ObjectCopy> plan = () -> new ObjectCopy(source(bucket, from), keys(), object(bucket, to, plain), null);
        return objects.copy(plan.again(), plan).written().etag();
    }

    static Rename renaming(Bucket bucket, String from, String to) {
        return new Rename(bucket, from, null, ObjectCondition.NONE, to, ObjectCondition.NONE, null);
    }

    PutReply rename(Rename rename) throws Exception {
        Optional<PutReply> reply = objects.rename(rename);
        return reply.isPresent() ? reply.get() : objects.transfers().rename(rename, encryption::renewer);
    }

    String join(Bucket bucket, String key, WriteEncryption chosen, String... from) throws Exception {
        return join(
                object(bucket, key, chosen),
                Stream.of(from)
                        .map(source -> new ComposeSource(source, VersionSelector.LATEST, ""))
                        .toList());
    }

    String join(NewObject object, List<ComposeSource> sources) throws Exception {
        Optional<CompleteReply> reply = objects.compose(object, sources);
        return (reply.isPresent() ? reply.get() : objects.transfers().compose(object, sources, encryption::renewer))
                .etag();
    }

    Object deleteAll(Bucket bucket, String... keys) throws RequestException {
        return objects
                .deleteAll(
                        bucket,
                        Stream.of(keys)
                                .map(key -> new DeleteTarget(key, null, WriteCondition.NONE, -1, -1, false))
                                .toList())
                .stream()
                .map(DeleteReply::deleteMarker)
                .toList();
    }

    /** The lines of a listing of versions, with a mark at the end of each page. */
    List<String> versions(Bucket bucket, String prefix, String delimiter, int limit) throws RequestException {
        List<String> lines = new ArrayList<>();
        String after = "";
        VersionSelector afterVersion = null;
        for (boolean more = true; more; lines.add("|")) {
            BucketLister.Page<ObjectVersion> page =
                    objects.list().versions(bucket, prefix, delimiter, after, afterVersion, limit);
            for (Entry<ObjectVersion> entry : page.entries()) {
                if (entry instanceof Entry.Item<ObjectVersion>(ObjectVersion version)) {
                    after = version.key();
                    afterVersion = new VersionSelector.Exact(version.version());
                    lines.add(after + " " + version.size() + " " + version.latest() + " " + version.deleteMarker());
                } else {
                    after = ((Entry.CommonPrefix<ObjectVersion>) entry).prefix();
                    afterVersion = null;
                    lines.add(after);
                }
            }
            more = page.truncated();
        }
        return lines;
    }

    List<String> uploads(Bucket bucket, int limit) throws RequestException {
        List<String> keys = new ArrayList<>();
        Upload last = null;
        for (boolean more = true; more; ) {
            BucketLister.Page<Upload> page = objects.list()
                    .uploads(bucket, "", "", last == null ? "" : last.key(), last == null ? null : last.id(), limit);
            for (Entry<Upload> entry : page.entries()) {
                last = ((Entry.Item<Upload>) entry).value();
                keys.add(last.key());
            }
            more = page.truncated();
        }
        return keys;
    }

    /** All that a client can learn of a version, but for its key, id and time. */
    String describe(Bucket bucket, ObjectVersion listed) throws Exception {
        ObjectVersion version =
                objects.lookup().require(bucket, listed.key(), new VersionSelector.Exact(listed.version()));
        if (version.deleteMarker()) {
            return "marker";
        }
        DataKeys opening = new DataKeys(name -> name.isCustomer() ? KEY : keyStore.wrapping(name, ""));
        try (InputStream bytes = objects.versions().open(bucket, version, 0, version.size(), opening)) {
            List<String> parts = objects.versions().parts(bucket, version).stream()
                    .map(part -> part.number() + " " + part.size() + " " + part.etag() + " " + part.checksum())
                    .toList();
            return Arrays.asList(
                            version.etag(),
                            version.size(),
                            version.checksum(),
                            version.parts(),
                            version.pieces(),
                            parts,
                            version.owner(),
                            version.attributes(),
                            Arrays.hashCode(bytes.readAllBytes()))
                    .toString();
        }
    }

    String describe(Bucket bucket, String key) throws Exception {
        return describe(bucket, source(bucket, key).version());
    }

    List<String> state(Bucket bucket) throws Exception {
        List<String> state = new ArrayList<>(uploads(bucket, 1));
        for (ObjectVersion version : objects.versions().list(bucket, "", "", 0, Query.MAX_PAGE)) {
            state.add(version.key() + " " + describe(bucket, version));
        }
        state.add(usage(bucket));
        return state;
    }

    String usage(Bucket bucket) throws RequestException {
        List<UsageReply> usage = buckets.usage(bucket);
        return usage.stream().mapToLong(UsageReply::versions).sum() + " versions, "
                + usage.stream().mapToLong(UsageReply::bytes).sum() + " bytes";
    }

    Bucket limit(Bucket bucket, long bytes, long count) throws Exception {
        new Quotas(metadata, buckets)
                .set(
                        new QuotaHolder.OfBucket(bucket.id()),
                        new QuotaLimits(
                                new Quantity(bytes, count), QuotaLimits.UNLIMITED, 0, QuotaLimits.Authority.OPERATOR));
        return bucket.withSettings(group.bucket(bucket.name()).settings());
    }

    /** The result of a request, or the code of its error. */
    static Object outcome(Callable<?> request) throws Exception {
        try {
            return request.call();
        } catch (RequestException e) {
            return e.error();
        }
    }
}
