/** Tests of replication between buckets, clusters and other S3 stores, and of adoption. */
package io.coffer.it.replication;
