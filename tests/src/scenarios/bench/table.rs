//! The tables of single metrics that `make bench` prints.

/// One measurement.
#[derive(Debug, Clone)]
pub struct Row {
    /// The metric and its unit.
    pub what: &'static str,
    /// Our result.
    pub ours: f64,
    /// The Go implementation's result.
    pub peer: Option<f64>,
    /// The maximum acceptable ratio of `ours` to `peer`.
    pub target: Option<f64>,
}

/// Renders rows in aligned columns.
#[must_use]
pub fn render(rows: &[Row]) -> String {
    let mut text = format!("{:<44}{:>12}{:>12}{:>10}{:>10}\n", "metric", "Rust", "Go", "ratio", "target");
    for row in rows {
        let number = |value: f64| if value >= 100.0 { format!("{value:.0}") } else { format!("{value:.2}") };
        let ratio = row.peer.filter(|peer| *peer > 0.0).map(|peer| row.ours / peer);
        let verdict = match (ratio, row.target) {
            (Some(ratio), Some(target)) if ratio > target => "  missed",
            _ => "",
        };
        let cell = |value: Option<f64>| value.map_or_else(|| "–".to_owned(), |value| format!("{value:.3}"));
        text.push_str(&format!(
            "{:<44}{:>12}{:>12}{:>10}{:>10}{verdict}\n",
            row.what,
            number(row.ours),
            row.peer.map_or_else(|| "–".to_owned(), number),
            cell(ratio),
            cell(row.target),
        ));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{Row, render};

    #[test]
    fn missed_target_is_flagged() {
        let row = |ours| Row { what: "x (ms)", ours, peer: Some(100.0), target: Some(0.25) };
        assert!(render(&[row(50.0)]).contains("missed"));
        assert!(!render(&[row(20.0)]).contains("missed"));
        assert!(render(&[Row { what: "y", ours: 1.0, peer: None, target: Some(0.1) }]).contains('–'));
    }
}
