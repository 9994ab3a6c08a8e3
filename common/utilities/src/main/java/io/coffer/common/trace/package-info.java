/** Carries a request's id and trace span through every process that handles it, and times its phases. */
@NullMarked
package io.coffer.common.trace;

import org.jspecify.annotations.NullMarked;
