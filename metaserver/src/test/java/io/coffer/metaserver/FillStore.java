package io.coffer.metaserver;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Fills a bucket of a stopped store of one process with objects of 64 bytes, several times as fast as clients can, for measurements that need a large
 * state: {@code FillStore DIRECTORY BUCKET COUNT}.
 */
public final class FillStore {
    private static final int IN_FLIGHT = 2000;
    private static final int BYTES = 64;

    private FillStore() {}

    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0], "meta");
        MetaServerIdentity identity =
                MetaServerIdentity.read(RealFileSystem.at(directory)).orElseThrow();
        try (MetaServer server = Servers.open(directory, MetaServerConfig.alone(identity))) {
            MetadataClient client = server.client();
            Bucket bucket = client.query(GroupId.SYSTEM, new BucketQuery.GetBucket(args[1]))
                    .get()
                    .bucket();
            Deque<CompletableFuture<?>> sent = new ArrayDeque<>();
            for (long i = 0; i < Long.parseLong(args[2]); i++) {
                sent.add(client.submit(Servers.GROUP, Servers.request(), put(bucket, "filled/" + (1_000_000_000 + i))));
                if (sent.size() == IN_FLIGHT) {
                    sent.remove().join();
                }
            }
            sent.forEach(CompletableFuture::join);
        }
    }

    private static ObjectCommand.PutObject put(Bucket bucket, String key) {
        byte[] content = new byte[BYTES];
        ThreadLocalRandom.current().nextBytes(content);
        Partition partition = bucket.partitions().getFirst();
        return new ObjectCommand.PutObject(
                new PartitionRef(bucket.id(), partition.id(), partition.epoch()),
                key,
                bucket.owner(),
                HexFormat.of().formatHex(content, 0, 16),
                BYTES,
                null,
                new ObjectAttributes(Map.of(), Map.of()),
                new Payload.Inline(ByteBuffer.wrap(content)),
                WriteCondition.NONE,
                Versioning.UNVERSIONED);
    }
}
