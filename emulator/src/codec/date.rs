//! The UTC timestamp formats of HTTP headers, signatures and resource properties.

use std::ops::Range;
use std::time::{Duration, SystemTime};

use time::{Date, Month, UtcDateTime};

/// Converts a time to Unix seconds; 0 for times before 1970.
pub(crate) fn seconds(time: SystemTime) -> u64 {
    since_epoch(time).as_secs()
}

/// Formats Unix seconds as `20150830T123600Z`.
pub(crate) fn basic(seconds: u64) -> String {
    iso(seconds).replace(['-', ':'], "")
}

/// Formats Unix seconds as `2015-08-30T12:36:00Z`.
pub(crate) fn iso(seconds: u64) -> String {
    let utc = utc(seconds);
    format!("{}T{}Z", utc.date(), time_of_day(utc))
}

/// Formats a time as `2015-08-30T12:36:00.000Z`.
pub(crate) fn iso_millis(time: SystemTime) -> String {
    let utc = utc(seconds(time));
    format!("{}T{}.{:03}Z", utc.date(), time_of_day(utc), since_epoch(time).subsec_millis())
}

/// Formats Unix seconds as `Sun, 30 Aug 2015 12:36:00 GMT`.
pub(crate) fn http_date(seconds: u64) -> String {
    let utc = utc(seconds);
    let (weekday, month) = (utc.weekday().to_string(), utc.month().to_string());
    format!("{weekday:.3}, {:02} {month:.3} {} {} GMT", utc.day(), utc.year(), time_of_day(utc))
}

/// Parses the format of [`basic`] into Unix seconds.
pub(crate) fn parse_basic(text: &str) -> Option<u64> {
    let field = |range: Range<usize>| text.get(range)?.parse::<u8>().ok();
    let (year, month) = (text.get(..4)?.parse().ok()?, Month::try_from(field(4..6)?).ok()?);
    let date = Date::from_calendar_date(year, month, field(6..8)?).ok()?;
    let utc = date.with_hms(field(9..11)?, field(11..13)?, field(13..15)?).ok()?.as_utc();
    u64::try_from(utc.unix_timestamp()).ok().filter(|seconds| basic(*seconds) == text)
}

fn since_epoch(time: SystemTime) -> Duration {
    time.duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default()
}

/// Saturates at the end of the year 9999.
fn utc(seconds: u64) -> UtcDateTime {
    UtcDateTime::from_unix_timestamp(seconds.try_into().unwrap_or(i64::MAX)).unwrap_or(UtcDateTime::MAX)
}

fn time_of_day(utc: UtcDateTime) -> String {
    format!("{:02}:{:02}:{:02}", utc.hour(), utc.minute(), utc.second())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_are_formatted_and_parsed() {
        for (seconds, text, header) in [
            (0, "19700101T000000Z", "Thu, 01 Jan 1970 00:00:00 GMT"),
            (1_440_938_160, "20150830T123600Z", "Sun, 30 Aug 2015 12:36:00 GMT"),
            (951_782_399, "20000228T235959Z", "Mon, 28 Feb 2000 23:59:59 GMT"),
            (951_782_400, "20000229T000000Z", "Tue, 29 Feb 2000 00:00:00 GMT"),
        ] {
            assert_eq!(basic(seconds), text);
            assert_eq!(parse_basic(text), Some(seconds));
            assert_eq!(http_date(seconds), header);
        }
        assert_eq!(iso(1_440_938_160), "2015-08-30T12:36:00Z");
        for (millis, text) in [
            (0, "1970-01-01T00:00:00.000Z"),
            (951_782_400_007, "2000-02-29T00:00:00.007Z"),
            (1_772_323_199_000, "2026-02-28T23:59:59.000Z"),
            (4_102_444_800_000, "2100-01-01T00:00:00.000Z"),
        ] {
            assert_eq!(iso_millis(SystemTime::UNIX_EPOCH + Duration::from_millis(millis)), text);
        }
        for text in ["", "20150830", "20151330T000000Z", "2015083T0123600Z", "20150830T123600", "2015083éT123600Z"] {
            assert_eq!(parse_basic(text), None, "{text}");
        }
    }
}
