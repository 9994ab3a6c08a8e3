package io.coffer.deploy.cli.admin.host;

import io.coffer.common.hardware.Condition;
import io.coffer.common.id.DiskClass;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.hardware.DiskClassOperations.DiskClassPlan;
import io.coffer.gateway.api.admin.hardware.DiskClassOperations.ReclassedDisk;
import io.coffer.gateway.api.admin.hardware.DiskOperations.ListedDisk;
import io.coffer.gateway.api.admin.hardware.DrainOperations.ListedDrain;
import io.coffer.gateway.api.admin.hardware.ListedNode;
import io.coffer.gateway.api.admin.hardware.ReturnRoute.Returnable;
import io.coffer.gateway.api.admin.metadata.GroupListing.ListedGroup;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin node}, {@code metaserver} and {@code disk}: the parts of a cluster. */
public final class NodeCommand {
    private static final String FORCE_DRAIN = "Begin even if the other disks cannot take all data.";

    public static final String DISK = "The disk as HOST:PATH, or its serial number, path or id.";

    private NodeCommand() {}

    /** The cells of the optional column {@code class} of disks or hosts. They are empty if all disks have the default class. */
    static <T> Function<T, String> classColumn(List<T> rows, Function<T, String> classes) {
        boolean allDefault =
                rows.stream().map(classes).allMatch(names -> names.isEmpty() || names.equals(DiskClass.DEFAULT.name()));
        return allDefault ? _ -> "" : classes;
    }

    private static int drainHasBegun(Invocation admin, String advice) {
        if (!admin.printsJson()) {
            admin.print("The drain has begun. " + advice);
        }
        return 0;
    }

    @Command(
            name = "node",
            description = "The single roles of the hosts, for which 'host' acts all at once.",
            synopsisSubcommandLabel = "COMMAND")
    public static final class Nodes extends Noun {
        @Command(name = "list", description = "List nodes.")
        int list() throws AdminFailure {
            return listByHost(
                    "nodes",
                    names -> Columns.of(ListedNode.class)
                            .add("node", node -> names.node(node.nodeId()))
                            .add("host", node -> names.host(node.nodeId()))
                            .add("role", ListedNode::role)
                            .add("state", ListedNode::state)
                            .optional("draining", ListedNode::draining)
                            .optional("maintenance until", ListedNode::maintenanceUntil)
                            .add("address", ListedNode::address));
        }

        @Command(
                name = "drain",
                description =
                        "Move a dataserver's data or a metaserver's groups to other nodes, and place nothing new on it.")
        int drain(
                @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node,
                @Option(names = "--force", description = FORCE_DRAIN) boolean force)
                throws AdminFailure {
            submitForced(force, "POST", "nodes", node, "drain");
            return drainHasBegun(
                    admin,
                    "Follow a dataserver with 'coffer admin disk drains'.\n"
                            + "Follow a metaserver with 'coffer admin metaserver list'; it keeps each group until another metaserver can take its place.");
        }

        @Command(name = "undrain", description = "Cancel a drain, and return the node to service.")
        int undrain(@Parameters(paramLabel = "NODE", description = "The node's name or id.") String node)
                throws AdminFailure {
            return submit("POST", "nodes", node, "undrain");
        }

        @Command(name = "maintain", description = "Let a node be down for a time without a rebuild.")
        int maintain(
                @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node,
                @Option(
                                names = "--for",
                                required = true,
                                paramLabel = "DURATION",
                                description = "How long from now, such as 90m or 2h; at most 7d.")
                        String duration,
                @Option(names = "--force", description = "Proceed even if requests would fail without the node.")
                        boolean force)
                throws AdminFailure {
            return send("POST", Map.of("duration", duration, "force", force), "nodes", node, "maintain");
        }

        @Command(name = "resume", description = "End the maintenance of a node.")
        int resume(@Parameters(paramLabel = "NODE", description = "The node's name or id.") String node)
                throws AdminFailure {
            return submit("POST", "nodes", node, "resume");
        }

        @Command(
                name = "lost",
                description = "Declare a dataserver that is down lost, and rebuild its data on other nodes now.")
        int lost(@Parameters(paramLabel = "NODE", description = "The node's name or id.") String node)
                throws AdminFailure {
            return submit("POST", "nodes", node, "lost");
        }

        @Command(name = "remove", description = "Remove an empty node from the cluster permanently.")
        int remove(
                @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node,
                @Mixin Confirmation confirmation)
                throws AdminFailure {
            confirmation.ask(
                    admin, "Remove the node " + node + " permanently? It can never join again with its present data.");
            return submit("DELETE", "nodes", node);
        }
    }

    @Command(
            name = "metaserver",
            description = "The metadata groups, and the metaservers that hold them.",
            synopsisSubcommandLabel = "COMMAND")
    public static final class Metaservers extends Noun {
        private static final Columns<ListedGroup> GROUPS = Columns.of(ListedGroup.class)
                .add("group", ListedGroup::groupId)
                .add("kind", ListedGroup::kind)
                .add("members", Metaservers::members)
                .optional("behind", ListedGroup::behind)
                .bytes("size", ListedGroup::sizeBytes)
                .add("requests/s", ListedGroup::currentRequestsPerSecond)
                .optional("moving from", ListedGroup::movingFrom)
                .optional("moving to", ListedGroup::movingTo)
                .optional("draining", ListedGroup::draining)
                .optional("partitions", ListedGroup::partitions)
                .optional("split", ListedGroup::split);

        @Command(
                name = "list",
                description =
                        "List the metadata groups with their members, size, load, moves and splits. A star marks the leader.")
        int list() throws AdminFailure {
            try (AdminClient client = admin.client()) {
                JsonNode groups = client.list(Map.of("splits", "true"), "metaservers");
                if (admin.printsJson()) {
                    admin.print(groups);
                } else if (groups.isEmpty()) {
                    admin.print("There are no metaservers to list: a store of one process keeps its metadata itself.");
                } else {
                    List<ListedGroup> rows = Answers.readAll(ListedGroup.class, groups);
                    admin.write(GROUPS.format(rows));
                    rows.stream()
                            .filter(group -> !group.splitObstacle().isEmpty())
                            .forEach(group -> admin.print("Note: " + group.splitObstacle() + "."));
                }
            }
            return 0;
        }

        /** The members of a group, with a star behind its leader. */
        private static List<String> members(ListedGroup group) {
            return group.members().stream()
                    .map(member -> member.equals(group.currentLeader()) ? member + "*" : member)
                    .toList();
        }

        @Command(
                name = "add",
                description =
                        "Put a metaserver into use. Up to five metaservers then have every group; more share the groups.")
        int add(@Parameters(paramLabel = "NODE", description = "The node's name or id.") String node)
                throws AdminFailure {
            return submit("POST", "metaservers", node);
        }

        @Command(name = "remove", description = "Drain a metaserver and remove it from every group.")
        int remove(@Parameters(paramLabel = "NODE", description = "The node's name or id.") String node)
                throws AdminFailure {
            return submit("DELETE", "metaservers", node);
        }
    }

    @Command(
            name = "disk",
            description = "The disks of all hosts, whereas 'coffer disk add' formats one on this host.",
            synopsisSubcommandLabel = "COMMAND")
    public static final class Disks extends Noun {
        @Command(name = "list", description = "List disks.")
        int list() throws AdminFailure {
            try (AdminClient client = admin.client()) {
                JsonNode answer = client.list(Map.of(), "disks");
                if (admin.printsJson()) {
                    admin.print(answer);
                } else {
                    admin.write(table(Answers.readAll(ListedDisk.class, answer), HostNames.of(client)));
                }
            }
            return 0;
        }

        private static String table(List<ListedDisk> disks, HostNames names) {
            return Columns.of(ListedDisk.class)
                    .add("disk", disk -> names.disk(disk.node(), disk.path(), disk.diskId()))
                    .optional("class", classColumn(disks, ListedDisk::diskClass))
                    .add("state", names::state)
                    .bytes("total", ListedDisk::totalBytes)
                    .bytes("free", ListedDisk::freeBytes)
                    .optional("model", ListedDisk::model)
                    .optional("serial", ListedDisk::serial)
                    .optional("slot", ListedDisk::slot)
                    .optional("notes", Disks::notes)
                    .format(disks);
        }

        private static String notes(ListedDisk disk) {
            boolean isWorn = disk.smart() == Condition.WARNING || disk.smart() == Condition.FAILING;
            return Stream.of(
                            disk.draining() ? "draining" : "",
                            disk.slow() ? "slow" : "",
                            isWorn ? "SMART " + disk.smart() : "",
                            disk.reason())
                    .filter(note -> !note.isEmpty())
                    .collect(Collectors.joining(", "));
        }

        @Command(name = "locate", description = "Turn on the LED of a disk's bay.")
        int locate(
                @Parameters(paramLabel = "DISK", description = DISK) String disk,
                @Option(names = "--off", description = "Turn it off.") boolean off)
                throws AdminFailure {
            return submit(off ? "DELETE" : "PUT", "disks", disk, "locate");
        }

        @Command(name = "drain", description = "Move a disk's data to other disks, and place no new data on it.")
        int drain(
                @Parameters(paramLabel = "DISK", description = DISK) String disk,
                @Option(names = "--force", description = FORCE_DRAIN) boolean force)
                throws AdminFailure {
            submitForced(force, "POST", "disks", disk, "drain");
            return drainHasBegun(admin, "'coffer admin disk drains' shows its progress.");
        }

        @Command(
                name = "class",
                description = "Change the class of disks. Their data moves to the other disks of its class.")
        int setClass(
                @Parameters(
                                paramLabel = "DISK... CLASS",
                                hideParamSyntax = true,
                                arity = "1..*",
                                description =
                                        "The disks as HOST:PATH, serial numbers, paths or ids, and then a class such as flash or default.")
                        List<String> words,
                @Option(names = "--dry-run", description = "Show the plan, and change nothing.") boolean dryRun,
                @Option(names = "--force", description = "Proceed even if the data or a policy would lack disks.")
                        boolean force)
                throws AdminFailure {
            if (words.size() < 2) {
                throw misuse("Give at least one disk, and then the class");
            }
            try (AdminClient client = admin.client()) {
                JsonNode answer = client.sendWith(
                        "PUT",
                        Map.of("with", words.subList(1, words.size() - 1), "dryRun", dryRun, "force", force),
                        Map.of("diskClass", words.getLast()),
                        "disks",
                        words.getFirst(),
                        "class");
                if (admin.printsJson()) {
                    admin.print(answer);
                } else {
                    DiskClassPlan plan = Answers.read(DiskClassPlan.class, answer);
                    HostNames names = HostNames.of(client);
                    admin.write(Columns.of(ReclassedDisk.class)
                            .add("disk", disk -> names.disk(disk.node(), disk.path(), disk.diskId()))
                            .add("former class", ReclassedDisk::formerClass)
                            .add("members", ReclassedDisk::members)
                            .bytes("moving bytes", ReclassedDisk::movingBytes)
                            .format(plan.disks()));
                    admin.print("\n" + outcome(plan, dryRun));
                }
            }
            return 0;
        }

        private static String outcome(DiskClassPlan plan, boolean dryRun) {
            String obstacle = plan.obstacle();
            if (dryRun) {
                return "Nothing was changed."
                        + (obstacle.isEmpty() ? "" : " The change needs --force, because " + obstacle + ".");
            }
            boolean moves = plan.disks().stream().anyMatch(disk -> disk.members() > 0);
            return "The class is now " + plan.diskClass() + "."
                    + (moves ? " 'coffer admin disk drains' shows the progress of the moves." : "")
                    + (obstacle.isEmpty() ? "" : "\nWarning: it was forced, although " + obstacle + ".");
        }

        @Command(name = "drains", description = "Show the progress of all drains, those of nodes included.")
        int drains() throws AdminFailure {
            return listByHost(
                    "drains",
                    names -> Columns.of(ListedDrain.class)
                            .add("disk", drain -> names.disk(drain.node(), drain.path(), drain.diskId()))
                            .add("state", ListedDrain::state)
                            .add("volumes", ListedDrain::volumes)
                            .bytes("left", ListedDrain::leftBytes)
                            .optional("obstacle", ListedDrain::obstacle));
        }

        @Command(name = "undrain", description = "Cancel a drain, and return the disk to service.")
        int undrain(@Parameters(paramLabel = "DISK", description = DISK) String disk) throws AdminFailure {
            return submit("POST", "disks", disk, "undrain");
        }

        @Command(
                name = "returnable",
                description =
                        "Tell whether a failed or removed drive can be sent back unerased. It exits with 0 for yes, 3 for no and 4 for unknown.")
        int returnable(@Parameters(paramLabel = "DISK", description = DISK) String disk) throws AdminFailure {
            try (AdminClient client = admin.client()) {
                JsonNode answer = client.get("disks", disk, "returnable");
                Returnable verdict = Answers.read(Returnable.class, answer);
                if (admin.printsJson()) {
                    admin.print(answer);
                } else {
                    String drive = verdict.disk().isEmpty() ? disk : verdict.disk() + serials(verdict);
                    admin.print(
                            switch (verdict.answer()) {
                                case YES -> "Yes, " + drive + " can be sent back.";
                                case NO -> "No, do not send " + drive + " back.";
                                case UNKNOWN -> "It is unknown whether " + drive + " can be sent back.";
                            });
                    verdict.explanation().forEach(admin::print);
                }
                return switch (verdict.answer()) {
                    case YES -> 0;
                    case NO -> 3;
                    case UNKNOWN -> 4;
                };
            }
        }

        private static String serials(Returnable verdict) {
            return verdict.serials().isEmpty()
                    ? ""
                    : " (serial number " + Table.printable(String.join(",", verdict.serials())) + ")";
        }

        @Command(name = "lost", description = "Declare a disk permanently lost, so that a new disk can take its path.")
        int lost(@Parameters(paramLabel = "DISK", description = DISK) String disk, @Mixin Confirmation confirmation)
                throws AdminFailure {
            confirmation.ask(admin, "Declare the disk " + disk + " permanently lost, with all data on it?");
            return submit("POST", "disks", disk, "replace");
        }

        @Command(
                name = "adopt",
                description = "Assign disks and their data to the dataserver on which they are now mounted.")
        int adopt(
                @Parameters(paramLabel = "DISK", arity = "1..*", description = DISK) List<String> disks,
                @Option(
                                names = "--node",
                                required = true,
                                paramLabel = "NODE",
                                description = "The dataserver's name or id.")
                        String node)
                throws AdminFailure {
            for (String disk : disks) {
                send("POST", Map.of("node", node), "disks", disk, "adopt");
            }
            return 0;
        }

        @Command(
                name = "remove",
                description = "Remove a drained or permanently lost disk that no volume uses any more.")
        int remove(@Parameters(paramLabel = "DISK", description = DISK) String disk, @Mixin Confirmation confirmation)
                throws AdminFailure {
            confirmation.ask(admin, "Remove the disk " + disk + " from the cluster permanently?");
            return submit("DELETE", "disks", disk);
        }
    }
}
