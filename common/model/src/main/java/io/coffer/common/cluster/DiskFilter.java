package io.coffer.common.cluster;

import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import java.util.ArrayList;
import java.util.List;

/** The disks on which the members of a volume may be: those of one class in some sites. */
public record DiskFilter(Sites sites, DiskClass diskClass) {
    /** Whether a disk passes. An unknown disk passes only the filter that names neither sites nor a class. */
    public boolean admits(ClusterMap map, DiskId id) {
        Disk disk = map.disks().get(id);
        if (disk == null) {
            return sites.isAny() && diskClass.isDefault();
        }
        Node node = map.nodes().get(disk.node());
        return disk.diskClass().equals(diskClass) && (sites.isAny() || node != null && sites.include(node));
    }

    /** Begins a message about these disks, as in {@code in site a and class flash, }. Empty if the filter excludes no disk by its class or site. */
    public String preface(ClusterMap map) {
        List<String> words = new ArrayList<>();
        if (!sites.isAny()) {
            words.add(sites.inWords());
        }
        if (!diskClass.isDefault() || map.diskClasses().stream().anyMatch(other -> !other.isDefault())) {
            words.add("class " + diskClass);
        }
        return words.isEmpty() ? "" : "in " + String.join(" and ", words) + ", ";
    }
}
