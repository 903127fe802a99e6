//! Splits an IP block into subnets, like CloudFormation's `Fn::Cidr`.

use ipnet::IpNet;
use lifecycle::Failure;
use value::Value;

use super::arguments::{Arguments, missing};

const MAX_COUNT: u32 = 256;

/// Returns the first `count` subnets of `ipBlock` that have `cidrBits` host bits.
pub(super) fn subnets(arguments: Arguments<'_>) -> Result<Value, Failure> {
    let block = arguments.required_string("ipBlock")?;
    let count = arguments.integer("count", 1..=MAX_COUNT)?.ok_or_else(|| missing("count"))? as usize;
    let host_bits = arguments.integer("cidrBits", 0..=128)?.ok_or_else(|| missing("cidrBits"))? as u8;
    let network: IpNet = block.parse().map_err(|_| {
        Failure::invalid_argument(format!("invalid IP block: {block:?} is not in CIDR notation, such as 10.0.0.0/16"))
    })?;
    let subnets = network.max_prefix_len().checked_sub(host_bits).and_then(|prefix| network.subnets(prefix).ok());
    let Some(subnets) = subnets else {
        return Err(Failure::invalid_argument(format!(
            "cidrBits {host_bits} is too large for {block}; it counts the host bits of each subnet, so 8 gives an IPv4 /24"
        )));
    };
    let subnets: Vec<Value> = subnets.take(count).map(|subnet| subnet.to_string().into()).collect();
    if subnets.len() < count {
        return Err(Failure::invalid_argument(format!(
            "not enough address space in {block} for {count} subnets, only {} fit; lower count or cidrBits, or use a larger block",
            subnets.len()
        )));
    }
    Ok(subnets.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn split(block: &str, count: i32, bits: i32) -> Result<Value, String> {
        let arguments = [("ipBlock", block.into()), ("count", count.into()), ("cidrBits", bits.into())];
        subnets(Arguments(&crate::functions::outputs(arguments))).map_err(|error| error.to_string())
    }

    #[test]
    fn cidr_splits_blocks_up_to_both_ends_of_the_address_space() {
        for (block, count, bits, expected) in [
            ("10.20.0.0/22", 3, 8, "10.20.0.0/24 10.20.1.0/24 10.20.2.0/24"),
            ("10.1.2.77/26", 2, 5, "10.1.2.64/27 10.1.2.96/27"),
            ("fd00:1::/62", 2, 64, "fd00:1::/64 fd00:1:0:1::/64"),
            ("0.0.0.0/0", 1, 32, "0.0.0.0/0"),
            ("::/0", 2, 0, "::/128 ::1/128"),
            ("::/0", 1, 128, "::/0"),
            ("255.255.255.254/31", 2, 0, "255.255.255.254/32 255.255.255.255/32"),
        ] {
            assert_eq!(split(block, count, bits), Ok(expected.split(' ').map(Value::from).collect()));
        }
    }

    #[test]
    fn cidr_rejects_subnets_that_do_not_fit() {
        for (block, count, bits, expected) in [
            ("192.168.1.0/24", 5, 6, "only 4 fit"),
            ("10.0.0.0/24", 1, 16, "cidrBits 16 is too large"),
            ("10.0.0.0/24", 1, 36, "cidrBits 36 is too large"),
            ("10.0.0.0/24", 0, 4, "'count' must be a number between 1 and 256"),
            ("10.0.0.0/24", 1, -1, "'cidrBits' must be"),
            ("10.0.0.0", 1, 4, "invalid IP block"),
        ] {
            let error = split(block, count, bits).unwrap_err();
            assert!(error.contains(expected), "{error}");
        }
    }
}
