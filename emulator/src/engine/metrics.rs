//! Counters and histograms in the Prometheus text format.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{PoisonError, RwLock};
use std::time::Duration;

/// Upper bounds of the histogram buckets, in seconds.
const BUCKETS: [f64; 11] = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.5, 1.0, 5.0];

const MAX_SERIES: usize = 10_000;

/// Limits for counters whose label values come from callers.
const MAX_UNTRUSTED_SERIES: usize = 100;
const MAX_UNTRUSTED_LABEL_BYTES: usize = 100;

#[derive(Debug, Default)]
pub(crate) struct Metrics {
    counters: Series<AtomicU64>,
    durations: Series<Histogram>,
}

/// Values keyed by metric name and formatted labels.
type Series<V> = RwLock<BTreeMap<(&'static str, String), V>>;

#[derive(Debug, Default)]
struct Histogram {
    buckets: [AtomicU64; BUCKETS.len()],
    count: AtomicU64,
    micros: AtomicU64,
}

/// An externally computed gauge or counter sample: name, labels and value.
pub(crate) type Gauge<'g> = (&'static str, Vec<(&'g str, &'g str)>, f64);

/// Formats labels as `name="value"`, in the order given.
fn labels(labels: &[(&str, &str)]) -> String {
    let escape = |value: &str| value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
    let parts: Vec<String> = labels.iter().map(|(name, value)| format!("{name}=\"{}\"", escape(value))).collect();
    parts.join(",")
}

/// Updates a series, creating it if needed.
fn with<V: Default>(series: &Series<V>, key: (&'static str, String), change: impl Fn(&V)) {
    if let Some(value) = series.read().unwrap_or_else(PoisonError::into_inner).get(&key) {
        return change(value);
    }
    let mut series = series.write().unwrap_or_else(PoisonError::into_inner);
    // Callers control some labels, so the number of series must be bounded.
    let key = if series.len() < MAX_SERIES { key } else { (key.0, labels(&[("other", "true")])) };
    change(series.entry(key).or_default());
}

impl Metrics {
    /// Increments a counter.
    pub(crate) fn count(&self, name: &'static str, label_pairs: &[(&str, &str)]) {
        with(&self.counters, (name, labels(label_pairs)), |counter| {
            counter.fetch_add(1, Ordering::Relaxed);
        });
    }

    /// Increments a counter with caller-controlled labels. Beyond the limits, their values become `other`.
    pub(crate) fn count_untrusted(&self, name: &'static str, label_pairs: &[(&str, &str)]) {
        let key = (name, labels(label_pairs));
        let others = label_pairs.iter().map(|(label, _)| (*label, "other")).collect::<Vec<_>>();
        let has_capacity = || {
            let counters = self.counters.read().unwrap_or_else(PoisonError::into_inner);
            let own = counters.range((name, String::new())..).take_while(|((other, _), _)| *other == name);
            counters.contains_key(&key) || own.take(MAX_UNTRUSTED_SERIES).count() < MAX_UNTRUSTED_SERIES
        };
        let is_short = label_pairs.iter().all(|(_, value)| value.len() <= MAX_UNTRUSTED_LABEL_BYTES);
        self.count(name, if is_short && has_capacity() { label_pairs } else { &others });
    }

    /// Adds a duration to a histogram.
    pub(crate) fn observe(&self, name: &'static str, label_pairs: &[(&str, &str)], duration: Duration) {
        with(&self.durations, (name, labels(label_pairs)), |histogram: &Histogram| {
            for (bucket_count, max) in histogram.buckets.iter().zip(BUCKETS) {
                if duration.as_secs_f64() <= max {
                    bucket_count.fetch_add(1, Ordering::Relaxed);
                }
            }
            histogram.count.fetch_add(1, Ordering::Relaxed);
            let micros = u64::try_from(duration.as_micros()).unwrap_or(u64::MAX);
            histogram.micros.fetch_add(micros, Ordering::Relaxed);
        });
    }

    /// Renders the given samples, then the recorded series in sorted order, in text format 0.0.4.
    pub(crate) fn render(&self, gauges: &[Gauge<'_>], counters: &[Gauge<'_>]) -> String {
        let mut text = String::new();
        let mut last = "";
        for (kind, values) in [("gauge", gauges), ("counter", counters)] {
            for (name, label_pairs, value) in values {
                begin(&mut text, &mut last, name, kind);
                line(&mut text, name, &labels(label_pairs), value);
            }
        }

        for ((name, labels), counter) in self.counters.read().unwrap_or_else(PoisonError::into_inner).iter() {
            begin(&mut text, &mut last, name, "counter");
            line(&mut text, name, labels, counter.load(Ordering::Relaxed));
        }

        for ((name, labels), histogram) in self.durations.read().unwrap_or_else(PoisonError::into_inner).iter() {
            begin(&mut text, &mut last, name, "histogram");
            let with_upper_bound = |bound: &str| match labels.is_empty() {
                true => format!("le=\"{bound}\""),
                false => format!("{labels},le=\"{bound}\""),
            };
            let count = histogram.count.load(Ordering::Relaxed);
            for (bucket_count, max) in histogram.buckets.iter().zip(BUCKETS) {
                let bucket = format!("{name}_bucket");
                line(&mut text, &bucket, &with_upper_bound(&max.to_string()), bucket_count.load(Ordering::Relaxed));
            }
            line(&mut text, &format!("{name}_bucket"), &with_upper_bound("+Inf"), count);
            let seconds = histogram.micros.load(Ordering::Relaxed) as f64 / 1_000_000.0;
            line(&mut text, &format!("{name}_sum"), labels, seconds);
            line(&mut text, &format!("{name}_count"), labels, count);
        }

        text
    }
}

/// Writes the `# TYPE` line before the first sample of each metric. `last` is the name of the previous sample.
fn begin<'n>(text: &mut String, last: &mut &'n str, name: &'n str, kind: &str) {
    if *last != name {
        // Writing to a string cannot fail.
        let _ = writeln!(text, "# TYPE {name} {kind}");
        *last = name;
    }
}

fn line(text: &mut String, name: &str, labels: &str, value: impl std::fmt::Display) {
    let _ = match labels.is_empty() {
        true => writeln!(text, "{name} {value}"),
        false => writeln!(text, "{name}{{{labels}}} {value}"),
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counters_and_histograms_are_rendered() {
        let metrics = Metrics::default();
        metrics.count("calls_total", &[("operation", "Get\"x\"")]);
        metrics.count("calls_total", &[("operation", "Get\"x\"")]);
        metrics.count("other_total", &[]);
        metrics.observe("call_seconds", &[("service", "sts")], Duration::from_millis(3));
        let text = metrics.render(&[("held", vec![("of", "a")], 2.0)], &[]);
        let expected = [
            "# TYPE held gauge",
            "held{of=\"a\"} 2",
            "# TYPE calls_total counter",
            "calls_total{operation=\"Get\\\"x\\\"\"} 2",
            "# TYPE other_total counter",
            "other_total 1",
            "# TYPE call_seconds histogram",
            "call_seconds_bucket{service=\"sts\",le=\"0.0025\"} 0",
            "call_seconds_bucket{service=\"sts\",le=\"0.005\"} 1",
            "call_seconds_bucket{service=\"sts\",le=\"+Inf\"} 1",
            "call_seconds_sum{service=\"sts\"} 0.003",
            "call_seconds_count{service=\"sts\"} 1",
        ];
        for line in expected {
            assert!(text.lines().any(|other| other == line), "{line} is not in\n{text}");
        }
    }

    #[test]
    fn caller_controlled_labels_are_limited() {
        let metrics = Metrics::default();
        let count = |operation: &str| {
            metrics.count_untrusted("unserved_total", &[("service", "s"), ("operation", operation)]);
        };
        count(&"x".repeat(MAX_UNTRUSTED_LABEL_BYTES + 1));
        (0..500).for_each(|number| count(&format!("Made{number}")));
        count("Made1");
        metrics.count("other_total", &[]);
        let text = metrics.render(&[], &[]);
        let lines = || text.lines().filter(|line| line.starts_with("unserved_total{"));
        assert_eq!(lines().count(), MAX_UNTRUSTED_SERIES);
        for line in [
            "unserved_total{service=\"s\",operation=\"Made1\"} 2",
            "unserved_total{service=\"other\",operation=\"other\"} 402",
            "other_total 1",
        ] {
            assert!(text.lines().any(|other| other == line), "{line} is not in\n{text}");
        }
    }

    #[test]
    fn total_series_count_is_bounded() {
        let metrics = Metrics::default();
        (0..MAX_SERIES + 5).for_each(|index| metrics.count("calls_total", &[("operation", &index.to_string())]));
        let text = metrics.render(&[("held", vec![("of", "a")], 2.0)], &[]);
        assert_eq!(text.lines().count(), MAX_SERIES + 4);
        assert!(text.contains("calls_total{other=\"true\"} 5"));
    }
}
