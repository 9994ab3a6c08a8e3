package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.Folders;

/**
 * A bucket or prefix, which is one top folder of the mount.
 *
 * @param identity stands for the origin of its files; when it changes, all handles become stale
 * @param prefix the path of the shared folder; empty for the whole bucket
 */
public record Export(String name, String identity, Folders folders, String prefix, boolean readOnly) {}
