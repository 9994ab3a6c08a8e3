package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.Folders;

/**
 * A bucket or prefix, which is one top folder of the mount.
 *
 * @param identity stands for the origin of its files; when it changes, all handles become stale
 * @param prefix the path of the shared folder; empty for the whole bucket
 * @param user the id of the only user who may use it, if it is one of the {@link Views} of a share; otherwise {@link #EVERYBODY}
 */
public record Export(String name, String identity, Folders folders, String prefix, boolean readOnly, int user) {
    public static final int EVERYBODY = 0;

    boolean isView() {
        return user != EVERYBODY;
    }

    /** Its name in the table of handles. */
    String storedName() {
        return isView() ? name + Views.SEPARATOR + user : name;
    }
}
