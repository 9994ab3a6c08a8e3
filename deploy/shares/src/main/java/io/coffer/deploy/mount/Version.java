package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.Folders;

/** One content of an object. */
record Version(Folders folders, String key, String etag, long size) {}
