/** The rules that decide whether a volume member is complete, and the progress, expected end and obstacles of the cluster's repair. Pure functions. */
@NullMarked
package io.coffer.common.repair;

import org.jspecify.annotations.NullMarked;
