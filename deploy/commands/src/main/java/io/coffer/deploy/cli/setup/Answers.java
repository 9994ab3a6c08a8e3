package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The choices of an operator, from a file or from options. An empty one is asked for, or gets its default. docs/reference/setup.md describes them.
 *
 * @param format the serial numbers of blank disks to format
 * @param wipe the serial numbers of disks to format whatever they contain
 */
record Answers(
        String name,
        String address,
        String location,
        List<Node.Role> roles,
        List<String> disks,
        List<String> format,
        List<String> wipe,
        List<String> diskClasses,
        Optional<Integer> hosts,
        String protection,
        List<String> sharedAddresses,
        String sharedName,
        String listen,
        PortNumbers ports) {
    Answers() {
        this(
                "",
                "",
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                "",
                List.of(),
                "",
                "0.0.0.0",
                new PortNumbers());
    }

    /** The ports of a host's roles. */
    record PortNumbers(int s3, int console, int rpc, int raft, int chunks, int metaserverAdmin, int dataserverAdmin) {
        private static final List<String> NAMES =
                List.of("s3", "console", "rpc", "raft", "chunks", "metaserver-admin", "dataserver-admin");

        PortNumbers() {
            this(9000, 9001, 9100, 9101, 9200, 9102, 9202);
        }

        PortNumbers {
            if (IntStream.of(s3, console, rpc, raft, chunks, metaserverAdmin, dataserverAdmin)
                    .anyMatch(port -> port < 1024 || port > 65_535)) {
                throw new IllegalArgumentException(
                        "a port must be from 1024 to 65535, because the service does not run as root");
            }
        }

        PortNumbers with(Map<String, Integer> changes) {
            if (!NAMES.containsAll(changes.keySet())) {
                throw new IllegalArgumentException("the ports are called " + String.join(", ", NAMES));
            }
            return new PortNumbers(
                    changes.getOrDefault("s3", s3),
                    changes.getOrDefault("console", console),
                    changes.getOrDefault("rpc", rpc),
                    changes.getOrDefault("raft", raft),
                    changes.getOrDefault("chunks", chunks),
                    changes.getOrDefault("metaserver-admin", metaserverAdmin),
                    changes.getOrDefault("dataserver-admin", dataserverAdmin));
        }
    }
}
