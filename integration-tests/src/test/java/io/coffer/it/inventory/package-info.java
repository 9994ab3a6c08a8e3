/** Inventories of buckets, and their reports. */
package io.coffer.it.inventory;
