/**
 * Wires the gateway, the metaserver and the dataserver, each once for every kind of process.
 */
@NullMarked
package io.coffer.deploy.role;

import org.jspecify.annotations.NullMarked;
