/** The comparison with MinIO that {@code integration-tests/compare} runs. */
@NullMarked
package io.coffer.it.compare;

import org.jspecify.annotations.NullMarked;
