package io.coffer.deploy.config;

import io.coffer.common.config.GivenKeys;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.DiskClass;
import io.coffer.common.unit.DataSize;
import io.coffer.dataserver.repair.RepairEngine;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of {@code coffer dataserver}. docs/reference/configuration.md is generated from the parameter comments of this record and its
 * sections.
 *
 * @param disks one directory for each disk
 * @param diskClasses the classes that directories of {@code disks} get when they become disks, each as {@code DIRECTORY=CLASS}. See docs/concepts/disk-classes.md#give-a-new-disk-its-class
 * @param chunks the listener for chunk requests from all other nodes
 * @param scrubPeriod the period in which every stored byte is read and checked once
 * @param crossCheckPeriod the period in which the chunk lists of each volume's members are compared once
 * @param indexDirectory an existing directory on flash for the chunk indexes of all disks. Empty keeps each index on its disk. See docs/deploy/sizing.md#the-chunk-index
 */
public record DataserverConfig(
        NodeConfig node,
        List<String> disks,
        List<ClassOfDisk> diskClasses,
        Listen chunks,
        AdminConfig admin,
        Duration scrubPeriod,
        Duration crossCheckPeriod,
        String indexDirectory,
        Repair repair,
        TracingConfig tracing,
        GivenKeys given) {
    public DataserverConfig() {
        this(
                new NodeConfig(),
                List.of("disk"),
                List.of(),
                new Listen(new HostPort("127.0.0.1", 9200), ""),
                new AdminConfig(new HostPort("127.0.0.1", 9202)),
                StorageConfig.DEFAULT.scrubPeriod(),
                StorageConfig.DEFAULT.crossCheckPeriod(),
                "",
                new Repair(),
                new TracingConfig(),
                GivenKeys.NONE);
    }

    public DataserverConfig {
        disks = List.copyOf(disks);
        diskClasses = List.copyOf(diskClasses);
        if (disks.isEmpty()) {
            throw new IllegalArgumentException("disks must name at least one directory");
        }
    }

    public DataserverConfig withDisks(List<String> others) {
        return new DataserverConfig(
                node,
                others,
                diskClasses,
                chunks,
                admin,
                scrubPeriod,
                crossCheckPeriod,
                indexDirectory,
                repair,
                tracing,
                given);
    }

    /** The class of a new disk in a directory, which is written as in {@code disks}. */
    public record ClassOfDisk(String directory, DiskClass diskClass) {
        public static ClassOfDisk parse(String text) {
            int sign = text.lastIndexOf('=');
            if (sign < 1) {
                throw new IllegalArgumentException(
                        "'" + text + "' must be a directory and a class, such as /srv/nvme0=flash");
            }
            return new ClassOfDisk(text.substring(0, sign), DiskClass.parse(text.substring(sign + 1)));
        }

        @Override
        public String toString() {
            return directory + "=" + diskClass;
        }
    }

    /**
     * The resources that repair may use.
     *
     * @param bandwidth the bytes per second that repair may read for this node while clients are active. Rebuilding one byte of {@code ec-4+2} reads four.
     *     {@code 0} means 64 MiB for each disk, but at least 100 MiB and at most 2 GiB.
     *     With {@code 0}, a rebuild also takes only a quarter of the time of a disk that clients keep busy.
     *     There is no limit while a volume's nodes are idle, or while the volume tolerates no further failure
     * @param movePercent the share of the time, from 1 to 100, that this node spends on receiving moved members while clients or repair are active.
     *     It applies to rebalancing, drains and other moves that restore no protection. An idle store moves data at full speed
     */
    public record Repair(DataSize bandwidth, int movePercent) {
        public Repair() {
            this(DataSize.ofBytes(0), RepairEngine.Pace.DEFAULT_MOVE_PERCENT);
        }

        public Repair {
            if (movePercent < 1 || movePercent > 100) {
                throw new IllegalArgumentException("move-percent must be from 1 to 100, not " + movePercent);
            }
        }
    }
}
