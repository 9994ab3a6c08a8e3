package io.coffer.metaserver.state.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The golden rows of {@code docs/internals/formats/search-index.md}. */
final class SearchIndexFormatTest {
    private static final GroupId GROUP = GroupId.ONLY_BUCKETS;

    @AutoClose
    final MemoryMetadata metadata = new MemoryMetadata(() -> 1_800_000_000_000L);

    @Test
    void theRowsOfAnIndexKeepTheirFormat() {
        Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        metadata.given()
                .object(
                        bucket,
                        "a/Ä.JPG",
                        new Payload.Inline(ByteBuffer.allocate(10)),
                        new ObjectAttributes(Map.of(), Map.of("by", "ann")).withTags(Map.of("colour", "red")));
        metadata.given().object(bucket, "b", 1);
        Subscription index = new Subscription(Subscription.SEARCH, ByteBuffer.wrap(Keys.number(1)), true, 0);
        metadata.execute(
                GROUP,
                new ChangeCommand.SetSubscriptions(
                        bucket.id(), bucket.partitions().getFirst().id(), 1, List.of(index)));
        UpdateSearchIndex step = new UpdateSearchIndex(bucket.id(), 1);

        assertThat(metadata.execute(GROUP, step)).isEqualTo(new SearchIndexState(true, false, true, 1, 0));

        assertThat(HexFormat.of().formatHex(MetadataCodec.encode(step).toByteArray()))
                .isEqualTo("a2290408011001");
        assertThat(rows(0x0f) + rows(0x30) + rows(0x31)).isEqualTo("""
                0f0000000000000001736561726368=0a0800000000000000012201623001
                300000000000000001612fc3842e4a5047=0a09017ffffffffffffff50a09027ffffe5ce7a3afff0a0803c3a42e6a7067000a0904000000003b2e97710a0905403911d402602fe00a09065f92edfb5afdd100
                310000000000000001017ffffffffffffff5612fc3842e4a5047=
                310000000000000001027ffffe5ce7a3afff612fc3842e4a5047=
                31000000000000000103c3a42e6a706700612fc3842e4a5047=
                31000000000000000104000000003b2e9771612fc3842e4a5047=
                31000000000000000105403911d402602fe0612fc3842e4a5047=
                310000000000000001065f92edfb5afdd100612fc3842e4a5047=
                """);
    }

    @Test
    void theTermForManyPairsKeepsItsBytes() {
        assertThat(HexFormat.of().formatHex(SearchRows.manyPairs())).isEqualTo("070000000000000000");
    }

    private String rows(int part) {
        Table<ByteBuffer> raw = new Table<>(Family.RECLAIM, ScalarRows.BYTES);
        return metadata.read(
                GROUP,
                store -> store.begin().keys(raw, new byte[] {(byte) part}).stream()
                        .map(key -> HexFormat.of().formatHex(key) + "="
                                + HexFormat.of()
                                        .formatHex(ScalarRows.BYTES.encode(
                                                store.begin().get(raw, key))) + "\n")
                        .collect(Collectors.joining()));
    }
}
