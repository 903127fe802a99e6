//! Validates IAM role ARNs.

const EXAMPLE: &str = "expected arn:aws:iam::123456789012:role/NAME";
/// Cloud Control's and STS's own limits.
const MAX_ARN_LENGTH: usize = 2048;

pub(super) const ACCOUNT_ID_DIGITS: usize = 12;

/// Validates a role ARN. The error is a clause that follows the ARN in a message. Any partition and numeric account are
/// accepted, because STS emulators use their own.
pub(super) fn role_arn(arn: &str) -> Result<(), String> {
    let parts: Vec<&str> = arn.splitn(6, ':').collect();
    let ["arn", partition, service, region, account, name] = parts.as_slice() else {
        return Err(format!("is not an ARN; {EXAMPLE}"));
    };
    if partition.is_empty() || arn.len() > MAX_ARN_LENGTH || arn.chars().any(char::is_whitespace) {
        return Err(format!("is not an ARN; {EXAMPLE}"));
    }
    match (*service, name.split_once('/')) {
        ("iam", Some(("role", name))) if region.is_empty() && !name.is_empty() => {}
        ("sts", Some(("assumed-role", name))) => {
            let name = name.split('/').next().unwrap_or_default();
            return Err(format!(
                "is a session ARN; use the role ARN, such as arn:{partition}:iam::{account}:role/{name}"
            ));
        }
        _ => return Err(format!("is not the ARN of an IAM role; {EXAMPLE}")),
    }
    match !account.is_empty() && account.bytes().all(|byte| byte.is_ascii_digit()) {
        true => Ok(()),
        false => Err(format!("does not contain a {ACCOUNT_ID_DIGITS}-digit account ID; {EXAMPLE}")),
    }
}

/// Also requires a 12-digit account ID, as Cloud Control does.
pub(super) fn cloud_control_role_arn(arn: &str) -> Result<(), String> {
    role_arn(arn)?;
    match arn.split(':').nth(4).is_some_and(|account| account.len() == ACCOUNT_ID_DIGITS) {
        true => Ok(()),
        false => Err(format!("does not contain a {ACCOUNT_ID_DIGITS}-digit account ID; {EXAMPLE}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn role_arns_are_validated() {
        for arn in [
            "arn:aws:iam::111122223333:role/Deploy",
            "arn:aws:iam::111122223333:role/a/path/Deploy",
            "arn:aws-cn:iam::111122223333:role/Deploy",
            "arn:aws-us-gov:iam::111122223333:role/Deploy",
            "arn:aws-iso-b:iam::111122223333:role/Deploy",
            "arn:aws-eusc:iam::000000000000:role/aws-reserved/sso.amazonaws.com/R_1+=,.@-",
        ] {
            assert_eq!((role_arn(arn), cloud_control_role_arn(arn)), (Ok(()), Ok(())), "{arn}");
        }

        for (arn, expected) in [
            ("Deploy", format!("is not an ARN; {EXAMPLE}")),
            ("arn:aws:iam::111122223333", format!("is not an ARN; {EXAMPLE}")),
            ("arn::iam::111122223333:role/D", format!("is not an ARN; {EXAMPLE}")),
            ("arn:aws:iam::111122223333:role/D x", format!("is not an ARN; {EXAMPLE}")),
            ("arn:aws:iam::111122223333:user/u", format!("is not the ARN of an IAM role; {EXAMPLE}")),
            ("arn:aws:iam::111122223333:role/", format!("is not the ARN of an IAM role; {EXAMPLE}")),
            ("arn:aws:iam:eu-west-1:111122223333:role/D", format!("is not the ARN of an IAM role; {EXAMPLE}")),
            ("arn:aws:s3:::bucket", format!("is not the ARN of an IAM role; {EXAMPLE}")),
            (
                "arn:aws-cn:sts::111122223333:assumed-role/D/session",
                "is a session ARN; use the role ARN, such as arn:aws-cn:iam::111122223333:role/D".to_owned(),
            ),
            ("arn:aws:iam:::role/D", format!("does not contain a 12-digit account ID; {EXAMPLE}")),
            ("arn:aws:iam::ACCOUNT:role/D", format!("does not contain a 12-digit account ID; {EXAMPLE}")),
        ] {
            assert_eq!((role_arn(arn), cloud_control_role_arn(arn)), (Err(expected.clone()), Err(expected)), "{arn}");
        }

        assert_eq!(role_arn("arn:aws:iam::1:role/D"), Ok(()));
        assert_eq!(
            cloud_control_role_arn("arn:aws:iam::1:role/D"),
            Err(format!("does not contain a 12-digit account ID; {EXAMPLE}"))
        );
        assert!(role_arn(&format!("arn:aws:iam::111122223333:role/{}", "x".repeat(2048))).is_err());
    }
}
