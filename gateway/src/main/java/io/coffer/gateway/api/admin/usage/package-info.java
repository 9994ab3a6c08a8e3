/** The routes that report usage. */
@NullMarked
package io.coffer.gateway.api.admin.usage;

import org.jspecify.annotations.NullMarked;
