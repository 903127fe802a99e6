//! Small runs of `make scale` and `make bench`.

use std::time::{Duration, Instant};

use serde_json::json;
use tests::harness::binaries::built;
use tests::scenarios::bench::commands::Scenario;
use tests::scenarios::bench::provider::Provider;
use tests::scenarios::bench::{large, mistakes, report, throughput};
use tests::scenarios::scale::{Side, measure, table};

use crate::support;

/// The share of throttled requests depends on the machine, so the provider's unit tests check it on a virtual clock.
/// This shows that the limiter sees AWS's responses and delays reads, by a bound that a slow machine cannot break.
#[tokio::test]
async fn throttled_read_slows_the_next_ones() {
    let (cloud, provider) = support::Provider::on_emulator(json!({})).await;
    let group = provider.resource("logs:LogGroup");
    let created = group.create(&json!({"logGroupName": "app"})).await.unwrap();
    cloud.rule(&json!({"when": {"operation": "read", "times": 1}, "then": {"throttle": {}}})).unwrap();
    group.refresh(&created).await.unwrap();

    let started = Instant::now();
    for _ in 0..30 {
        group.refresh(&created).await.unwrap();
    }
    // The rate has fallen from 200 to less than 30 requests per second, with a burst of a tenth of a second.
    assert!(started.elapsed() > Duration::from_millis(800), "{:?}", started.elapsed());
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn throughput_benchmark_drives_both_providers() {
        for name in ["pulumi-resource-aws-native", "null-provider"] {
            let usage = throughput::measure(&built(name).unwrap(), 70).await.unwrap();
            assert!(usage.create > 0.0 && usage.lifecycle > usage.create, "{name}: {usage:?}");
        }
    }

    #[tokio::test]
    async fn call_benchmark_measures_each_provider() {
        let mut providers = Vec::new();
        for name in ["pulumi-resource-aws-native", "null-provider"] {
            let mut provider = Provider::start(&built(name).unwrap()).await.unwrap();
            provider.configure().await.unwrap();
            providers.push(provider);
        }
        let costs = Provider::check_and_diff(&mut providers, 260).await.unwrap();
        assert_eq!(costs.concat().into_iter().filter(|cost| *cost > 0.0).count(), 4, "{costs:?}");
    }

    /// The null provider only echoes its inputs, so a row that it completed would have verified nothing.
    #[tokio::test]
    async fn large_benchmark_completes_each_row_only_if_the_cloud_has_the_edit() {
        let binaries = ["pulumi-resource-aws-native", "null-provider"].map(|name| built(name).unwrap());
        let mut providers = large::Providers::new(&binaries);

        for case in large::Case::all() {
            let [costs] = providers.measure(case, [4], 1).await.unwrap();
            assert!(matches!(costs[..], [Ok(cpu), Err(_)] if cpu > 0.0), "{case}: {costs:?}");
        }
    }

    #[test]
    fn a_hundred_resources_at_once_are_created_changed_and_destroyed() {
        let binary = built("pulumi-resource-aws-native").unwrap();
        let side = Side { version: env!("CARGO_PKG_VERSION").to_owned(), binary };
        let costs = measure(&side, 100, "test", 1).unwrap();
        assert!(costs.iter().all(|(_, cost)| cost.cpu > 0.0 && cost.peak > 0.0));
        eprintln!("{}", table(100, &[costs]));
    }

    #[test]
    fn rate_limited_refresh_reads_each_resource_once() {
        let providers = [built("pulumi-resource-aws-native").unwrap()];
        let rows = Scenario::RateLimit(200).compare(&built("null-provider").unwrap(), &providers).unwrap();
        let (run, table) = (&rows[0].providers[0], report::table(&rows));
        assert_eq!(run.requests - run.throttled, 200, "{table}");
        let chart = report::chart(&rows);
        assert!(chart.contains(">refresh, 200 under a rate limit<") && !chart.contains("Go provider"), "{chart}");
    }

    #[test]
    fn denial_of_the_caller_after_a_new_role_is_shown_and_not_retried() {
        let [.., denial] = mistakes::MISTAKES;
        let outcomes = mistakes::compare(&[denial], &[built("pulumi-resource-aws-native").unwrap()]).unwrap();
        let table = report::mistakes(&outcomes);
        assert!(table.contains("| A permissions boundary") && table.ends_with("| 1 |\n"), "{table}");
    }
}
