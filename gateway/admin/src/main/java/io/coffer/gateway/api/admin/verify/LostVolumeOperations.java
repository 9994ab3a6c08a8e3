package io.coffer.gateway.api.admin.verify;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeLoss;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.feature.verify.GiveUpRefusal;
import io.coffer.gateway.feature.verify.LostObject;
import io.coffer.gateway.feature.verify.LostVolumes;
import io.coffer.gateway.feature.verify.Subject;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.feature.verify.VolumeListing;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The admin routes for volumes that are beyond repair. Thread-safe. */
public final class LostVolumeOperations {
    private static final Logger LOG = LoggerFactory.getLogger(LostVolumeOperations.class);

    private final MetadataService metadata;
    private final LostVolumes volumes;

    LostVolumeOperations(AdminDependencies dependencies, Verifier verifier) {
        this.metadata = dependencies.metadata();
        this.volumes = verifier.lostVolumes();
    }

    public record LostVolume(
            String volumeId,
            String scheme,
            @Meaning("Its disks that were declared lost.") List<String> lostDisks,

            @Meaning("Whether its objects were listed since its members last changed. Otherwise the counts are 0.")
            boolean listed,

            long lostObjects,
            long readableObjects,

            @Meaning("Objects that depend on disks which gave no answer.")
            long unknownObjects) {}

    public record LostObjects(
            List<LostVersion> objects,
            @Meaning("Empty after the last page.") String next) {}

    /** A version or part. It is listed once for each lost volume in which it has bytes. */
    public record LostVersion(
            String volumeId,
            LostObject.State state,
            String bucket,
            String key,
            @Meaning("Empty for a part.") String versionId,
            @Meaning("Empty for a version.") String uploadId,
            int partNumber,
            long size,

            @Meaning(
                    "The time at which it was deleted or overwritten, if only a recovery window keeps it. Otherwise empty.")
            String removed) {
        static LostVersion of(LostObject object) {
            Subject subject = object.subject();
            VersionId version = subject.version();
            return new LostVersion(
                    Long.toString(object.volume().value()),
                    object.state(),
                    object.bucket(),
                    subject.key(),
                    version == null ? "" : VersionIds.text(version, subject.nullVersion()),
                    Objects.toString(subject.upload(), ""),
                    subject.part(),
                    subject.size(),
                    VerifyOperations.removalOf(subject));
        }
    }

    List<Route> routes() {
        return List.of(
                route(
                                "ListLostVolumes",
                                "GET lost-volumes",
                                READ_ONLY,
                                "Lists the volumes that are beyond repair because their disks were declared lost.")
                        .lists(LostVolume.class, this::list),
                route(
                                "ListLostObjects",
                                "POST lost-volumes/objects",
                                OPERATIONS,
                                "Closes the volumes that are beyond repair and lists their objects, one page for each call.")
                        .body(Field.text("after", "The field next of the previous page."))
                        .answers(LostObjects.class, this::objects),
                route(
                                "GiveUpVolume",
                                "POST volumes/{volume}/give-up",
                                FULL,
                                "Gives up a volume and its objects permanently. 409 VolumeNotLost, ObjectsNotListed or ObjectsReadable unless it is beyond repair, and its objects were listed and are lost.")
                        .body(Field.flag("discardReadable", "Also gives up the objects that are still readable."))
                        .does(this::giveUp));
    }

    private Page<LostVolume> list(AdminRequest request) throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        return Page.all(volumes.of(map).stream()
                .map(lost -> describe(map, lost.volume(), lost.listing()))
                .toList());
    }

    private static LostVolume describe(ClusterMap map, Volume volume, @Nullable VolumeListing listing) {
        return new LostVolume(
                Long.toString(volume.id().value()),
                volume.scheme().toString(),
                VolumeLoss.lostDisks(map, volume).stream()
                        .map(place -> place.disk().toString())
                        .toList(),
                listing != null,
                listing == null ? 0 : listing.lost(),
                listing == null ? 0 : listing.readable(),
                listing == null ? 0 : listing.unknown());
    }

    private LostObjects objects(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String token = request.optional("after");
        LostVolumes.Page page = token.isEmpty()
                ? volumes.first()
                : volumes.page(PageTokens.parse(token, LostVolumes.Position.class)
                        .orElseThrow(() -> AdminException.invalid("'after' is not the 'next' of a page")));
        return new LostObjects(page.objects().stream().map(LostVersion::of).toList(), PageTokens.of(page.next()));
    }

    private void giveUp(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String named = request.path("volume");
        if (!named.matches("[1-9][0-9]{0,17}")) {
            throw new AdminException(404, "NoSuchVolume", "there is no volume '" + named + "'");
        }
        try {
            VolumeId id = new VolumeId(Long.parseLong(named));
            VolumeListing listing = volumes.requireLost(metadata.clusterMap(), id, request.flag("discardReadable"));
            request.note("lostObjects", Long.toString(listing.lost()));
            request.note("readableObjects", Long.toString(listing.readable()));
            request.protect(Act.GIVE_UP_DATA, "volume " + named);
            volumes.giveUp(id, request.flag("discardReadable"));
            LOG.warn(
                    "volume {} was given up with {} lost and {} readable objects",
                    named,
                    listing.lost(),
                    listing.readable());
        } catch (GiveUpRefusal e) {
            throw new AdminException(409, e.code(), String.valueOf(e.getMessage()));
        }
    }
}
