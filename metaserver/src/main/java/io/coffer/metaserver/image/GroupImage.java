package io.coffer.metaserver.image;

import java.util.List;

/**
 * The files of one group's state at one moment.
 *
 * @param name the image's name in its {@link ImageSource}
 * @param applied the last log entry that it has for sure
 * @param version the cluster version that the group had reached
 * @param isPaused whether the group is paused for a split; only an advanced image knows that
 */
public record GroupImage(String name, long applied, int version, boolean isPaused, List<File> files) {
    public GroupImage {
        files = List.copyOf(files);
    }

    /** @param mark equal for files of equal content, also in other images; empty for a file that has to be read to know */
    public record File(String name, long length, String mark) {}
}
