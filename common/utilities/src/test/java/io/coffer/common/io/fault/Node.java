package io.coffer.common.io.fault;

/** A file or directory that a name refers to. Compared by identity, as inodes are. */
sealed interface Node permits FileNode, DirectoryNode {}
