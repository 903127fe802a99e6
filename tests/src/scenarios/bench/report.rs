//! Renders the results of whole commands as Markdown tables and as an SVG chart.

use super::commands::{Comparison, Measurement};
use super::mistakes::{Failure, Outcome};

const SERIES: [(&str, &str); 2] = [("This provider", "#d9590b"), ("Go provider", "#8c959f")];
const LABEL_WIDTH: usize = 230;
const BAR_WIDTH: f64 = 440.0;
const BAR_HEIGHT: usize = 12;
const ROW_HEIGHT: usize = 34;
const LEGEND_HEIGHT: usize = 56;

/// Each cell lists the providers in order.
#[must_use]
pub fn table(rows: &[Comparison]) -> String {
    let header = "| Command | Floor (s) | Wall (s) | CPU (s) | Memory (MiB) | Requests | Throttled |\n\
                  |---|--:|--:|--:|--:|--:|--:|\n";
    let columns: [fn(&Measurement) -> String; 5] = [
        |run| format!("{:.1}", run.cost.wall),
        |run| format!("{:.2}", run.cost.cpu),
        |run| format!("{:.0}", run.cost.peak),
        |run| run.requests.to_string(),
        |run| run.throttled.to_string(),
    ];
    let line = |row: &Comparison| {
        let cells = columns.map(|column| row.providers.iter().map(column).collect::<Vec<_>>().join(" / "));
        format!("| {} | {:.1} | {} |\n", row.name, row.floor, cells.join(" | "))
    };
    std::iter::once(header.to_owned()).chain(rows.iter().map(line)).collect()
}

/// Like [`table`], for commands that fail.
#[must_use]
pub fn mistakes(rows: &[Outcome]) -> String {
    let header = "| Mistake | Cause shown (s) | Run failed (s) | Attempts |\n|---|--:|--:|--:|\n";
    let columns: [fn(&Failure) -> String; 3] =
        [|run| format!("{:.1}", run.cause), |run| format!("{:.1}", run.end), |run| run.attempts.to_string()];
    let line = |row: &Outcome| {
        let cells = columns.map(|column| row.providers.iter().map(column).collect::<Vec<_>>().join(" / "));
        format!("| {} | {} |\n", row.name, cells.join(" | "))
    };
    std::iter::once(header.to_owned()).chain(rows.iter().map(line)).collect()
}

/// Draws each command's wall time as a multiple of its floor.
#[must_use]
pub fn chart(rows: &[Comparison]) -> String {
    let ratios = |row: &Comparison| row.providers.iter().map(|run| run.cost.wall / row.floor).collect::<Vec<_>>();
    let scale = BAR_WIDTH / rows.iter().flat_map(ratios).fold(1.0, f64::max);
    let height = LEGEND_HEIGHT + rows.len() * ROW_HEIGHT;
    let mut svg = vec![
        format!(r#"<svg xmlns="http://www.w3.org/2000/svg" width="730" height="{height}" font-family="sans-serif" font-size="12">"#),
        r#"<rect width="100%" height="100%" fill="white"/>"#.to_owned(),
        r#"<text x="10" y="20" font-weight="bold">Wall time as a multiple of the floor (dashed); lower is better</text>"#.to_owned(),
    ];
    let measured = SERIES.iter().take(rows.first().map_or(0, |row| row.providers.len()));
    svg.extend(
        measured.enumerate().map(|(index, (name, color))| bar(LABEL_WIDTH + 130 * index, 32, 12.0, color, name)),
    );
    for (row, top) in rows.iter().zip((LEGEND_HEIGHT..).step_by(ROW_HEIGHT)) {
        svg.push(format!(r#"<text x="10" y="{}">{}</text>"#, top + 16, row.name));
        for (index, (ratio, (_, color))) in ratios(row).into_iter().zip(SERIES).enumerate() {
            svg.push(bar(LABEL_WIDTH, top + index * (BAR_HEIGHT + 1), ratio * scale, color, &format!("{ratio:.2}")));
        }
    }
    let floor = LABEL_WIDTH as f64 + scale;
    svg.push(format!(r#"<path d="M{floor:.0} {LEGEND_HEIGHT}V{height}" stroke="black" stroke-dasharray="3"/>"#));
    svg.join("\n") + "\n</svg>\n"
}

fn bar(x: usize, y: usize, width: f64, color: &str, label: &str) -> String {
    let text = format!(r#"<text x="{:.0}" y="{}">{label}</text>"#, x as f64 + width + 5.0, y + BAR_HEIGHT - 2);
    format!(r#"<rect x="{x}" y="{y}" width="{width:.0}" height="{BAR_HEIGHT}" fill="{color}"/>{text}"#)
}
