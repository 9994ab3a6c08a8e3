/** Events of buckets: their delivery to webhooks, brokers and watching clients. */
package io.coffer.it.event;
