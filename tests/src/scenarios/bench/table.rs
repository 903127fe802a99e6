//! The table of single metrics that `make bench` prints, and its verdict.

use anyhow::{Result, ensure};

/// One measurement.
#[derive(Debug, Clone)]
pub struct Row {
    /// The metric and its unit.
    pub what: &'static str,
    /// Our result.
    pub ours: f64,
    /// The reference, which is usually the Go implementation's result.
    pub peer: Option<f64>,
    /// The maximum acceptable ratio of `ours` to `peer`.
    pub target: Option<f64>,
}

impl Row {
    fn ratio(&self) -> Option<f64> {
        self.peer.map(|peer| self.ours / peer)
    }

    /// A result of zero is a failed measurement, and meets no target.
    fn is_missed(&self) -> bool {
        self.ratio().zip(self.target).is_some_and(|(ratio, target)| !(ratio > 0.0 && ratio <= target))
    }
}

/// Counts the targets that were met, or fails with those that were missed.
pub fn verdict(rows: &[Row]) -> Result<String> {
    let missed: Vec<_> = rows.iter().filter(|row| row.is_missed()).map(|row| row.what).collect();
    ensure!(missed.is_empty(), "missed targets: {}", missed.join("; "));
    let targets = rows.iter().filter(|row| row.target.is_some());
    let (met, unchecked): (Vec<_>, Vec<_>) = targets.partition(|row| row.peer.is_some());
    Ok(match unchecked.len() {
        0 => format!("Targets met: {}.", met.len()),
        count => format!("Targets met: {}. Not checked without PEER=DIR: {count}.", met.len()),
    })
}

/// Renders rows in aligned columns.
#[must_use]
pub fn render(rows: &[Row]) -> String {
    let mut text = format!("{:<44}{:>12}{:>12}{:>10}{:>10}\n", "metric", "ours", "reference", "ratio", "max ratio");
    for row in rows {
        let number = |value: f64| if value >= 100.0 { format!("{value:.0}") } else { format!("{value:.2}") };
        let verdict = if row.is_missed() { "  missed" } else { "" };
        let cell = |value: Option<f64>| value.map_or_else(|| "–".to_owned(), |value| format!("{value:.3}"));
        text.push_str(&format!(
            "{:<44}{:>12}{:>12}{:>10}{:>10}{verdict}\n",
            row.what,
            number(row.ours),
            row.peer.map_or_else(|| "–".to_owned(), number),
            cell(row.ratio()),
            cell(row.target),
        ));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{Row, render, verdict};

    #[test]
    fn verdict_fails_on_a_miss_or_a_failed_measurement() {
        let row = |what, ours, peer| Row { what, ours, peer, target: Some(0.25) };
        let passing = [row("a", 25.0, Some(100.0)), row("b", 99.0, None)];
        assert_eq!(verdict(&passing).unwrap(), "Targets met: 1. Not checked without PEER=DIR: 1.");
        let failing = [row("c", 26.0, Some(100.0)), row("d", 0.0, Some(1.0)), row("e", 0.0, Some(0.0))];
        let error = verdict(&[&passing[..], &failing].concat()).unwrap_err();
        assert_eq!(error.to_string(), "missed targets: c; d; e");
    }

    #[test]
    fn missed_target_is_flagged() {
        let row = |ours| Row { what: "x (ms)", ours, peer: Some(100.0), target: Some(0.25) };
        assert!(render(&[row(50.0)]).contains("missed"));
        assert!(!render(&[row(20.0)]).contains("missed"));
        assert!(render(&[Row { what: "y", ours: 1.0, peer: None, target: Some(0.1) }]).contains('–'));
    }
}
