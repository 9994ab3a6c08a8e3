/** The rows, rules and queries of multipart uploads. */
@NullMarked
package io.coffer.metaserver.state.upload;

import org.jspecify.annotations.NullMarked;
