/** The routes that plan, begin and show a renewal of the secrets of the store. */
@NullMarked
package io.coffer.gateway.api.admin.renewal;

import org.jspecify.annotations.NullMarked;
