package io.coffer.gateway.feature.verify;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeLoss;
import java.util.stream.Collectors;

/** The reason why a volume may not be given up, with the operator's next step. Carries no stack trace. */
public final class GiveUpRefusal extends Exception {
    private static final String LIST = "'coffer admin volume lost'";

    private final String code;

    private GiveUpRefusal(String code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    static GiveUpRefusal repairable(ClusterMap map, Volume volume) {
        String absent = VolumeLoss.absentDisks(map, volume).stream()
                .map(place -> place.disk().toString())
                .collect(Collectors.joining(", "));
        return new GiveUpRefusal(
                "VolumeNotLost",
                "volume %d is not beyond repair: %s needs %d of its %d members, and the number of its disks that were declared lost is %d"
                                .formatted(
                                        volume.id().value(),
                                        volume.scheme(),
                                        volume.scheme().readQuorum(),
                                        volume.scheme().width(),
                                        VolumeLoss.lostDisks(map, volume).size())
                        + (absent.isEmpty()
                                ? ""
                                : ". These disks may return: " + absent
                                        + ". Bring them back, or declare them lost with 'coffer admin disk lost'"));
    }

    static GiveUpRefusal unlisted(Volume volume) {
        return new GiveUpRefusal(
                "ObjectsNotListed",
                "the objects of volume " + volume.id().value()
                        + " have not been listed since its members last changed: run " + LIST);
    }

    static GiveUpRefusal undecided(VolumeListing listing) {
        return new GiveUpRefusal(
                "VolumeNotLost",
                "disks that gave no answer may still have %d of the objects of volume %d: bring them back or declare them lost, and run %s again"
                        .formatted(listing.unknown(), listing.volume(), LIST));
    }

    static GiveUpRefusal readable(VolumeListing listing) {
        return new GiveUpRefusal(
                "ObjectsReadable",
                "%d of the %d objects of volume %d are still readable: download them, upload them again, delete their old versions and run %s again; or %s"
                        .formatted(
                                listing.readable(),
                                listing.readable() + listing.lost(),
                                listing.volume(),
                                LIST,
                                listing.lost() == 0
                                        ? "wait for repair, because none is lost"
                                        : "lose them too with --discard-readable. Versions that a recovery window keeps count until it has passed"));
    }

    /** The error code in the admin API. */
    public String code() {
        return code;
    }
}
