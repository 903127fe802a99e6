//! Suggests names for "did you mean" messages.

const MAX_SUGGESTIONS: usize = 5;
/// Minimum similarity, from 0 to 1, of names where neither last part contains the other.
const MIN_SIMILARITY: f64 = 0.8;
/// A lower threshold for single words, which are short.
const MIN_WORD_SIMILARITY: f64 = 0.6;

/// Returns the closest names, best first: tokens if `wanted` is a token, otherwise CloudFormation names.
pub fn similar<'a>(wanted: &str, names: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let lower = wanted.to_lowercase();
    let is_token = wanted.contains(':') && !wanted.contains("::");
    let wanted_part = last_part(&lower);
    let score = |name: &'a str| {
        let name_lower = name.to_lowercase();
        let part = last_part(&name_lower);
        let contains = !wanted_part.is_empty() && (part.contains(wanted_part) || wanted_part.contains(part));
        // Compare an unqualified name with unqualified names.
        let similarity = match wanted.contains(':') {
            true => strsim::normalized_damerau_levenshtein(&lower, &name_lower),
            false => strsim::normalized_damerau_levenshtein(wanted_part, part),
        };
        (contains || similarity >= MIN_SIMILARITY).then_some((similarity, name))
    };
    best(names.filter(|name| is_token != name.contains("::")).filter_map(score).collect())
}

/// Returns the closest words, best first.
pub fn similar_words<'a>(wanted: &str, words: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let lower = wanted.to_lowercase();
    let score = |word: &'a str| {
        let word_lower = word.to_lowercase();
        let contains =
            !lower.is_empty() && word_lower.len() > 2 && (word_lower.contains(&lower) || lower.contains(&word_lower));
        let similarity = strsim::normalized_damerau_levenshtein(&lower, &word_lower);
        (contains || similarity >= MIN_WORD_SIMILARITY).then_some((similarity, word))
    };
    best(words.filter_map(score).collect())
}

fn best(mut scored: Vec<(f64, &str)>) -> Vec<&str> {
    scored.sort_by(|(one, first), (other, second)| other.total_cmp(one).then(first.cmp(second)));
    scored.into_iter().map(|(_, name)| name).take(MAX_SUGGESTIONS).collect()
}

fn last_part(name: &str) -> &str {
    name.rsplit(':').next().unwrap_or(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggestions_for_words() {
        let check = |wanted: &str, expected: &[&str]| {
            let words = ["bucketName", "tags", "versioningConfiguration", "arn"];
            assert_eq!(similar_words(wanted, words.into_iter()), expected, "{wanted}");
        };
        check("buckteName", &["bucketName"]);
        check("Name", &["bucketName"]);
        check("versioning", &["versioningConfiguration"]);
        check("tag", &["tags"]);
        check("zebra", &[]);
        check("", &[]);
    }

    #[test]
    fn suggestions_for_names() {
        let names = [
            "AWS::S3::Bucket",
            "aws-native:s3:Bucket",
            "AWS::S3::BucketPolicy",
            "AWS::SQS::Queue",
            "aws-native:sqs:Queue",
            "AWS::SQS::QueuePolicy",
        ];
        let check = |wanted: &str, expected: &[&str]| {
            assert_eq!(similar(wanted, names.into_iter()), expected, "{wanted}");
        };
        check("AWS::S3::Buckets", &["AWS::S3::Bucket", "AWS::S3::BucketPolicy"][..1]);
        check("AWS::S3::Buckte", &["AWS::S3::Bucket"]);
        check("AWS::SQS::Qeue", &["AWS::SQS::Queue"]);
        check("AWS::SNS::Queue", &["AWS::SQS::Queue", "AWS::SQS::QueuePolicy"]);
        check("bucket", &["AWS::S3::Bucket", "AWS::S3::BucketPolicy"]);
        check("quee", &["AWS::SQS::Queue"]);
        check("aws-native:s3:bucket", &["aws-native:s3:Bucket"]);
        check("AWS::", &[]);
        check("", &[]);
    }
}
