/** How far the repair of the whole cluster is, when it will end, and what holds it up; pure, from the map and what dataservers report. */
@NullMarked
package io.coffer.common.repair;

import org.jspecify.annotations.NullMarked;
