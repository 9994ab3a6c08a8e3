package io.coffer.common.cluster;

import io.coffer.common.id.DiskClass;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The protection that a volume provides: a scheme, the failure domains over which its members are spread, and the sites and the class of their disks.
 * Policies that need the same kind share its volumes. {@link Volume#policy} holds the text form, such as {@code replica-3},
 * {@code ec-8+3/rack}, {@code replica-3~flash}, {@code ec-8+3/rack@bonn,oslo} or {@code uk:3,us:2@uk,us}.
 *
 * @param across null for the widest level at which the cluster has enough domains
 */
public record VolumeKind(ProtectionScheme scheme, @Nullable FailureDomain across, Sites sites, DiskClass diskClass) {
    /** Spread as widely as the cluster allows. */
    public static VolumeKind of(ProtectionScheme scheme) {
        return new VolumeKind(scheme, null, Sites.ANY, DiskClass.DEFAULT);
    }

    /** The kind that a volume was made for. */
    public static VolumeKind of(Volume volume) {
        return placedAs(volume.policy(), volume.scheme());
    }

    /**
     * Parses the output of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not a kind
     */
    public static VolumeKind parse(String text) {
        return placedAs(text, ProtectionScheme.parseWithSites(text.split("[/@~]", 2)[0]));
    }

    private static VolumeKind placedAs(String whole, ProtectionScheme scheme) {
        int tilde = whole.indexOf('~');
        String text = tilde < 0 ? whole : whole.substring(0, tilde);
        int slash = text.indexOf('/');
        int at = text.indexOf('@');
        return new VolumeKind(
                scheme,
                slash < 0 ? null : FailureDomain.parse(text.substring(slash + 1, at < slash ? text.length() : at)),
                at < 0 ? Sites.ANY : Sites.parse(text.substring(at + 1)),
                classOf(whole));
    }

    static DiskClass classOf(String text) {
        int tilde = text.indexOf('~');
        return tilde < 0 ? DiskClass.DEFAULT : new DiskClass(text.substring(tilde + 1));
    }

    /** The kind with another scheme that is placed by the same rules. */
    public VolumeKind with(ProtectionScheme other) {
        return new VolumeKind(other, across, sites, diskClass);
    }

    /** The same kind on the disks of another class. */
    public VolumeKind on(DiskClass other) {
        return new VolumeKind(scheme, across, sites, other);
    }

    /** The disks that its members may be on. Each of its {@link #parts} may have a narrower filter. */
    public DiskFilter filter() {
        return new DiskFilter(sites, diskClass);
    }

    /** The parts of a volume that are placed independently, in the order of its slots: one for each site's scheme, or else the kind itself. */
    public List<VolumeKind> parts() {
        return scheme instanceof PerSiteScheme(List<SiteTerm> terms)
                ? terms.stream()
                        .map(term -> new VolumeKind(term.scheme(), across, new Sites(List.of(term.site())), diskClass))
                        .toList()
                : List.of(this);
    }

    /** The position in {@link #parts} of the part that a slot belongs to. */
    public int partOf(int slot) {
        return scheme instanceof PerSiteScheme each ? each.termOf(slot) : 0;
    }

    @Override
    public String toString() {
        return scheme
                + (across == null ? "" : "/" + across)
                + (sites.isAny() ? "" : "@" + sites)
                + (diskClass.isDefault() ? "" : "~" + diskClass);
    }
}
