/**
 * The admin routes for nodes, disks, volumes, repair, verification, backups and upgrades.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.api.admin.cluster;

import org.jspecify.annotations.NullMarked;
