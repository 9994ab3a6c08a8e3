package io.coffer.deploy.admin;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin node}, {@code metaserver} and {@code disk}: what a cluster is made of. */
final class NodeCommand {
    private NodeCommand() {}

    @Command(
            name = "node",
            description = "The processes of the cluster.",
            mixinStandardHelpOptions = true,
            synopsisSubcommandLabel = "COMMAND")
    static final class Nodes extends Noun {
        @Command(name = "list", description = "List them.", mixinStandardHelpOptions = true)
        int list() throws AdminFailure {
            return list("nodes", List.of("name", "role", "state", "draining", "location", "address", "nodeId"));
        }

        @Command(
                name = "drain",
                description = "Move what is on a dataserver to others; it takes nothing new.",
                mixinStandardHelpOptions = true)
        int drain(@Parameters(paramLabel = "NODE", description = "A name or id.") String node) throws AdminFailure {
            return tell("POST", "nodes", node, "drain");
        }

        @Command(name = "undrain", description = "Use a node again.", mixinStandardHelpOptions = true)
        int undrain(@Parameters(paramLabel = "NODE", description = "A name or id.") String node) throws AdminFailure {
            return tell("POST", "nodes", node, "undrain");
        }

        @Command(
                name = "lost",
                description = "Stop waiting for a dataserver that is down: rebuild what it had on others now.",
                mixinStandardHelpOptions = true)
        int lost(@Parameters(paramLabel = "NODE", description = "A name or id.") String node) throws AdminFailure {
            return tell("POST", "nodes", node, "lost");
        }

        @Command(
                name = "remove",
                description = "Take a node that nothing is on any more out of the cluster, for good.",
                mixinStandardHelpOptions = true)
        int remove(@Parameters(paramLabel = "NODE", description = "A name or id.") String node) throws AdminFailure {
            return tell("DELETE", "nodes", node);
        }
    }

    @Command(
            name = "metaserver",
            description = "Who keeps the metadata.",
            mixinStandardHelpOptions = true,
            synopsisSubcommandLabel = "COMMAND")
    static final class Metaservers extends Noun {
        @Command(name = "list", description = "List the metadata groups.", mixinStandardHelpOptions = true)
        int list() throws AdminFailure {
            try (AdminClient client = admin.client()) {
                JsonNode groups = client.list(Map.of(), "metaservers");
                if (groups.isEmpty() && !admin.printsJson()) {
                    admin.print("There are no metaservers to list: a store of one process keeps its metadata itself.");
                } else {
                    admin.print(groups, List.of("groupId", "kind", "leader", "members", "behind"));
                }
            }
            return 0;
        }

        @Command(
                name = "add",
                description = "Give a metaserver a member of every group.",
                mixinStandardHelpOptions = true)
        int add(@Parameters(paramLabel = "NODE", description = "A name or id.") String node) throws AdminFailure {
            return tell("POST", "metaservers", node);
        }

        @Command(
                name = "remove",
                description = "Take a metaserver out of every group.",
                mixinStandardHelpOptions = true)
        int remove(@Parameters(paramLabel = "NODE", description = "A name or id.") String node) throws AdminFailure {
            return tell("DELETE", "metaservers", node);
        }
    }

    @Command(
            name = "disk",
            description = "Disks.",
            mixinStandardHelpOptions = true,
            synopsisSubcommandLabel = "COMMAND")
    static final class Disks extends Noun {
        @Command(name = "list", description = "List them.", mixinStandardHelpOptions = true)
        int list() throws AdminFailure {
            return list("disks", List.of("diskId", "node", "path", "state", "totalBytes", "freeBytes", "reason"));
        }

        @Command(
                name = "replace",
                description = "Call a disk lost for good: what is at its path now may become a new one.",
                mixinStandardHelpOptions = true)
        int replace(@Parameters(paramLabel = "DISK", description = "The id of the lost one.") String disk)
                throws AdminFailure {
            return tell("POST", "disks", disk, "replace");
        }

        @Command(
                name = "adopt",
                description = "Give disks, with their data, to the dataserver at which they are mounted now.",
                mixinStandardHelpOptions = true)
        int adopt(
                @Parameters(paramLabel = "DISK", arity = "1..*", description = "The id of a disk.") List<String> disks,
                @Option(names = "--node", required = true, paramLabel = "NODE", description = "Its name or id.")
                        String node)
                throws AdminFailure {
            for (String disk : disks) {
                send("POST", Map.of("node", node), "disks", disk, "adopt");
            }
            return 0;
        }

        @Command(
                name = "remove",
                description = "Forget a disk that is lost for good and that no volume uses any more.",
                mixinStandardHelpOptions = true)
        int remove(@Parameters(paramLabel = "DISK") String disk) throws AdminFailure {
            return tell("DELETE", "disks", disk);
        }
    }
}
