/** Stores and validates the product name, logo and accent colour of the console. */
@NullMarked
package io.coffer.gateway.feature.branding;

import org.jspecify.annotations.NullMarked;
