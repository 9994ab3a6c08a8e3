package io.coffer.common.metric;

/** A part of a process that has metrics. They are exported when its owner includes them. */
public interface Measured {
    MetricSet metrics();
}
