package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A read that goes on keeps the bytes of a version that is replaced or deleted meanwhile, and no other read does. */
final class LongReadsTest extends SplitFixture {
    private static final int EXTENTS = 8;
    private static final int LENGTH = EXTENTS * EXTENT_LIMIT;

    private final ObjectService service =
            new ObjectService(metadata, downloads, writer, tiers.classes(), keylessRules(), () -> random);

    private Bucket bucket;
    private byte[] dump;
    private ObjectVersion version;

    @BeforeEach
    void writeDump() throws Exception {
        bucket = unversioned();
        dump = put(bucket, "dump", LENGTH);
        version = source(bucket, "dump").version();
    }

    /** Lets time pass, and returns the number of extents whose chunks may be deleted. */
    private int pass(int minutes) {
        time.advance(Duration.ofMinutes(minutes));
        ahead = ahead.plusMinutes(minutes);
        group.execute(GROUP, new ReclaimCommand.ReleaseParts(1000));
        return group.ask(GROUP, new ReclaimQuery.DueExtents(Long.MAX_VALUE, 1000))
                .extents()
                .size();
    }

    private SourceBody open(String way) throws Exception {
        ObjectReply found =
                service.lookup().locate(bucket, "dump", VersionSelector.LATEST, new ByteSelection.Range(0, LENGTH));
        return way.equals("copy") ? downloads.source(bucket, "dump", found, null) : downloads.stored(bucket, found);
    }

    @ParameterizedTest
    @CsvSource({"copy, false", "copy, true", "replica, true"})
    void aSlowReadKeepsItsBytesUntilItEnds(String way, boolean deleted) throws Exception {
        try (SourceBody body = open(way)) {
            if (deleted) {
                deleteAll(bucket, "dump");
            } else {
                write(bucket, "dump", 1, plain);
            }
            int pieces = 0;
            for (; body.read() != null; pieces++) {
                assertThat(pass(10)).isZero();
            }
            assertThat(pieces).isGreaterThanOrEqualTo(EXTENTS);
        }

        assertThat(pass(6)).isEqualTo(EXTENTS);
    }

    @Test
    void aSlowDownloadEndsAlthoughItsObjectIsDeletedOnTheWay() throws Exception {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try (S3Response.Body body = service.open(bucket, version, 0, LENGTH, null)) {
            body.writeTo(new ResponseSink() {
                @Override
                public void write(PooledBuffer buffer) {
                    try (buffer) {
                        write(buffer.buffer());
                    }
                }

                @Override
                public void write(ByteBuffer bytes) {
                    if (received.size() == 2 * EXTENT_LIMIT) {
                        assertThatCode(() -> deleteAll(bucket, "dump")).doesNotThrowAnyException();
                    }
                    received.writeBytes(bytes(bytes));
                    assertThat(pass(10)).isZero();
                }

                @Override
                public void flush() {}

                @Override
                public void finish() {}

                @Override
                public void close() {}
            });
        }

        assertThat(received.toByteArray()).isEqualTo(dump);
        assertThat(pass(6)).isEqualTo(EXTENTS);
    }

    @Test
    void aDownloadOfSeveralRequestsKeepsItsVersionWhileItGoesOn() throws Exception {
        VersionCheck any = new VersionCheck() {
            @Override
            public RequestException deleteMarker(ObjectVersion marker, VersionSelector asked) {
                throw new AssertionError();
            }

            @Override
            public void require(ObjectVersion found) {}
        };
        ResumableRead read = new ResumableRead();
        service.resume(bucket, "dump", read, new ByteSelection.Range(0, LENGTH), any);
        write(bucket, "dump", 1, plain);

        for (int offset : new int[] {LENGTH / 2, 7, LENGTH - 1}) {
            assertThat(pass(10)).isZero();
            ObjectReply found = service.resume(bucket, "dump", read, new ByteSelection.Range(offset, LENGTH), any);
            try (SourceBody body = downloads.source(bucket, "dump", found, null)) {
                ByteArrayOutputStream received = new ByteArrayOutputStream();
                for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
                    received.writeBytes(bytes(piece));
                }
                assertThat(received.toByteArray()).isEqualTo(Arrays.copyOfRange(dump, offset, LENGTH));
            }
        }
        assertThat(pass(16)).isEqualTo(EXTENTS);
    }

    @Test
    void aStalledReadHoldsNothing() throws Exception {
        try (SourceBody body = open("copy")) {
            deleteAll(bucket, "dump");
            pass(4);
            assertThat(body.read()).isNotNull();

            assertThat(pass(14)).isZero();
            assertThat(pass(2)).isEqualTo(EXTENTS);
        }
    }

    @Test
    void aShortReadMakesNoFurtherCall() throws Exception {
        try (InputStream bytes = service.versions().open(bucket, version, 0, LENGTH, null)) {
            pass(2);
            assertThat(bytes.readAllBytes()).isEqualTo(dump);
        }

        assertThat(group.calls(ReclaimCommand.ProlongGrace.class)).isEmpty();
    }
}
