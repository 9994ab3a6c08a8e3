/** The model test: the real product with every capability in use, compared with a model of its answers. See docs/internals/model-test.md. */
@NullMarked
package io.coffer.it.model;

import org.jspecify.annotations.NullMarked;
