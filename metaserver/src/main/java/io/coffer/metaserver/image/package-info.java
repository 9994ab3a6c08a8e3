/** Images of metadata groups: their files at one moment, held while a backup copies them. */
@NullMarked
package io.coffer.metaserver.image;

import org.jspecify.annotations.NullMarked;
