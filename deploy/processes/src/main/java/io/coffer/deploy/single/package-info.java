/**
 * The single-node deployment: all three roles in one process, with its directories and its copies of the metadata.
 */
@NullMarked
package io.coffer.deploy.single;

import org.jspecify.annotations.NullMarked;
