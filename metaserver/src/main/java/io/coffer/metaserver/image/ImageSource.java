package io.coffer.metaserver.image;

import io.coffer.common.id.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A metaserver that makes images of its members of groups: this one, or another one over the network. Thread-safe. */
public interface ImageSource {
    /** The most that one call reads. */
    int MAX_READ_BYTES = 256 << 10;

    /** Makes an image with every command that was acknowledged before the call. The group goes on meanwhile. */
    GroupImage take(GroupId group) throws IOException;

    /** Replaces an image by one to which the group's log is applied up to a committed entry. */
    GroupImage advance(String image, long through) throws IOException;

    /** Fills {@code target} from one of an image's files. */
    void read(String image, String file, long offset, ByteBuffer target) throws IOException;

    /**
     * Says that an image is still needed, which its user has to do every few seconds.
     *
     * @throws IOException if the image was given up, with the reason
     */
    void keep(String image) throws IOException;

    /** Gives an image's space back. */
    void release(String image) throws IOException;
}
