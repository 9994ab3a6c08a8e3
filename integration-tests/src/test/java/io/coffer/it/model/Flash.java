package io.coffer.it.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The second class of disks in a cluster, and the policies that use it. */
final class Flash {
    static final String DIRECTORY = "disk-2";
    static final String MIXED = "mixed";
    static final String FAST = "fast";
    private static final String CLASS = "flash";
    private static final String DEFAULT = "default";

    private Flash() {}

    static void define(Site store) {
        Waits.until("every host has two disks", () -> store.list("disks").size() == 2 * Deployment.DISKS);
        among(store.list("disks"))
                .forEach(disk -> store.admin("PUT", route(disk) + "?force=true", Map.of("diskClass", CLASS)));
        store.admin(
                "POST",
                "protection/policies",
                Map.of("name", MIXED, "large", "ec-2+1", "smallBelow", "256KiB", "smallClass", CLASS));
        store.admin("POST", "protection/policies", Map.of("name", FAST, "large", "replica-3", "largeClass", CLASS));
    }

    /** Gives an empty directory the class, as the manual tells an operator to do. Without it, too few disks of the class may be left. */
    static void label(Path directory) throws IOException {
        Files.writeString(directory.resolve("class"), CLASS + "\n");
    }

    /** The disks that began as flash. One that has another class now comes first. */
    static List<JsonNode> among(List<JsonNode> disks) {
        return disks.stream()
                .filter(disk -> disk.path("path").asString().endsWith(DIRECTORY))
                .sorted(Comparator.comparing(Flash::classOf))
                .toList();
    }

    static String route(JsonNode disk) {
        return "disks/" + disk.path("diskId").asString() + "/class";
    }

    static String otherClass(JsonNode disk) {
        return classOf(disk).equals(CLASS) ? DEFAULT : CLASS;
    }

    private static String classOf(JsonNode disk) {
        return disk.path("diskClass").asString(DEFAULT);
    }

    /** Describes the volumes that have a member on a disk of another class. */
    static String strays(Site store) {
        Map<JsonNode, String> classes =
                store.list("disks").stream().collect(Collectors.toMap(disk -> disk.path("diskId"), Flash::classOf));
        return store.list("volumes").stream()
                .filter(volume -> {
                    String own = volume.path("policy").asString().endsWith("~" + CLASS) ? CLASS : DEFAULT;
                    return volume.path("members")
                            .valueStream()
                            .anyMatch(member -> !own.equals(classes.get(member.path("diskId"))));
                })
                .map(JsonNode::toString)
                .collect(Collectors.joining());
    }
}
