/** The recipes for proxies, each with the real proxy. */
@NullMarked
package io.coffer.it.proxy;

import org.jspecify.annotations.NullMarked;
