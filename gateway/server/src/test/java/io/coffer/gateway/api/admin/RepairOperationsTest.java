package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.machine.TestGroup;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class RepairOperationsTest extends AdminFixture {
    @Test
    void redundancyIsNotWholeWhileADamagedChunkWaits() {
        group.given().node(new Node(new NodeId(new UUID(7, 7)), "site/rack/host", ""));
        assertThat(ok("GET", "/v1/status", "").get("redundancy").asString()).isEqualTo("WHOLE");
        diskStatuses.add(TestValues.diskStatus(new DiskId(new UUID(7, 8)), "/d", Disk.State.HEALTHY, 1, 1, 0, 0, "")
                .withRepair(new RepairReport(0, 1, List.of())));
        assertThat(ok("GET", "/v1/status", "").get("redundancy").asString()).isEqualTo("DEGRADED");
    }

    @Test
    void redundancyIsNotWholeWhileADataserverCountsItsDamagedChunks() {
        group.given().node(new Node(new NodeId(new UUID(7, 7)), "site/rack/host", ""));
        RepairReport counting = RepairReport.fromMessage(new RepairReport(0, 0, List.of(), true, 0).toMessage());
        diskStatuses.add(TestValues.diskStatus(new DiskId(new UUID(7, 8)), "/d", Disk.State.HEALTHY, 1, 1, 0, 0, "")
                .withRepair(counting));
        assertThat(ok("GET", "/v1/status", "").get("redundancy").asString()).isEqualTo("DEGRADED");
        assertThat(ok("GET", "/v1/repair", "").get("repair").asString()).isEqualTo("RUNNING");
    }

    @Test
    void redundancyIsNotWholeWhileADataserverWithMembersDoesNotAnswer() {
        Node node = new Node(new NodeId(new UUID(7, 7)), "site/rack/host", "");
        DiskId disk = new DiskId(new UUID(7, 8));
        group.given().node(node);
        group.given().disk(new Disk(disk, node.id(), "/d", Disk.State.HEALTHY, 1L << 40, 1L << 40));
        nodesAnswer = false;
        assertThat(ok("GET", "/v1/status", "").get("redundancy").asString()).isEqualTo("WHOLE");

        group.given()
                .volume(new Volume(
                        new VolumeId(1),
                        1,
                        "replica-1",
                        new ProtectionScheme.Replicated(1),
                        Volume.State.OPEN,
                        List.of(new Member(node.id(), disk))));
        assertThat(ok("GET", "/v1/status", "").get("redundancy").asString()).isEqualTo("DEGRADED");
        JsonNode repair = ok("GET", "/v1/repair", "");
        assertThat(repair.get("redundancy").asString()).isEqualTo("DEGRADED");
        assertThat(repair.get("obstacles").get(0).asString()).startsWith(node.label() + " does not answer");

        nodesAnswer = true;
        assertThat(ok("GET", "/v1/status", "").get("redundancy").asString()).isEqualTo("WHOLE");
    }

    @Test
    void redundancyIsNotWholeWhileAStandInWaits() {
        assertThat(ok("GET", "/v1/repair", "").get("redundancy").asString()).isEqualTo("WHOLE");
        assertThat(ok("GET", "/v1/status", "").get("redundancy").asString()).isEqualTo("WHOLE");

        Bucket bucket = group.given().bucket("photos", ROOT);
        ExtentSlice standIn = new ExtentSlice(
                        ExtentId.create(now, random), new VolumeId(1), GroupId.ONLY_BUCKETS, 5, 0, 5)
                .asStandInFor(VolumeKind.of(new ProtectionScheme.ErasureCoded(4, 2)));
        group.execute(
                GroupId.ONLY_BUCKETS,
                new ObjectCommand.PutObject(
                        MetadataService.ref(bucket, bucket.partitions().getFirst()),
                        "k",
                        ROOT,
                        TestGroup.ETAG,
                        5,
                        null,
                        ObjectAttributes.EMPTY,
                        new Payload.Extents(List.of(standIn)),
                        WriteCondition.NONE,
                        bucket.versioning()));

        JsonNode status = ok("GET", "/v1/status", "");
        assertThat(status.get("redundancy").asString()).isEqualTo("DEGRADED");
        assertThat(status.get("standIns").asInt()).isOne();
        JsonNode repair = ok("GET", "/v1/repair", "");
        assertThat(repair.get("redundancy").asString()).isEqualTo("DEGRADED");
        assertThat(repair.get("repair").asString()).isEqualTo("HELD_UP");
        assertThat(repair.get("standIns").asInt()).isOne();
        assertThat(repair.get("standInBytes").asInt()).isEqualTo(5);
        assertThat(repair.get("expectedEnd").asString()).isEqualTo("unknown");
    }
}
