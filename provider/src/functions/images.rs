//! Finds one AMI.

use aws::services::{Image, ImageQuery};
use lifecycle::{Code, Failure};
use value::{Map, Value};

use super::arguments::missing;
use super::{Arguments, Context, outputs};

/// The number of names that the error for several matches lists.
const MAX_NAMED: usize = 3;

pub(super) async fn find(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Map, Failure> {
    arguments.allow_only(&["owners", "filters", "nameRegex", "mostRecent", "executableUsers", "includeDeprecated"])?;
    let (query, takes_newest) = (query(arguments)?, arguments.boolean("mostRecent")?);
    let compile = |pattern: &str| {
        cfn::java_pattern::compile(pattern).ok_or_else(|| {
            Failure::invalid_argument("'nameRegex' is not a regular expression; fix it, or use a `name` filter")
        })
    };
    let pattern = arguments.string("nameRegex")?.map(compile).transpose()?;

    // The latest first. The ID breaks a tie, so that the result does not depend on EC2's order.
    let (mut newest, mut count, mut is_undecided) = (Vec::<Image>::new(), 0, false);
    let visit = |image: Image| {
        let is_match = pattern.as_ref().map_or(Some(true), |pattern| pattern.is_found(&image.name));
        is_undecided |= is_match.is_none();
        if is_match == Some(true) {
            count += 1;
            newest.push(image);
            newest.sort_by(|one, other| {
                (&other.creation_date, &other.image_id).cmp(&(&one.creation_date, &one.image_id))
            });
            newest.truncate(MAX_NAMED);
        }
    };
    context.services.visit_images(&query, visit).await.map_err(|error| error.into_failure("searching for an image"))?;
    if is_undecided {
        return Err(Failure::invalid_argument(
            "'nameRegex' takes too long to match; simplify it, or use a `name` filter",
        ));
    }

    let region = &context.session.region;
    if count > 1 && !takes_newest {
        let names = Vec::from_iter(newest.iter().map(|image| format!("{:?}", image.name))).join(", ");
        let message = format!(
            "{count} images match in {region}, such as {names}; narrow the search with 'filters', for example on `name` \
             or `architecture`, or set 'mostRecent' to true"
        );
        return Err(Failure::Refused { code: Code::FailedPrecondition, message });
    }

    let message = format!(
        "no image matches in {region}; check 'owners', and remove filters until one does; a `name` filter matches the \
         whole name, so it usually ends in `*`, a deprecated image needs 'includeDeprecated', and one that is not \
         available needs a `state` filter"
    );
    newest.into_iter().next().map(result).ok_or(Failure::Refused { code: Code::NotFound, message })
}

fn query(arguments: Arguments<'_>) -> Result<ImageQuery<'_>, Failure> {
    let owners = arguments.strings("owners")?.ok_or_else(|| missing("owners"))?;
    // Anyone can publish an image with a well-known name, and it would be the most recent one.
    if owners.is_empty() || owners.contains(&"") {
        return Err(Failure::invalid_argument("'owners' must list account IDs, `self`, `amazon` or `aws-marketplace`"));
    }
    let mut filters = Vec::new();
    for filter in arguments.objects("filters")? {
        filter.allow_only(&["name", "values"])?;
        let values = filter.strings("values")?.filter(|values| !values.is_empty());
        let values =
            values.ok_or_else(|| Failure::invalid_argument("each of 'filters' needs at least one of 'values'"))?;
        filters.push((filter.required_string("name")?, values));
    }
    // EC2 also lists images that are still being built or have failed, and neither can be launched.
    if !filters.iter().any(|(name, _)| *name == "state") {
        filters.push(("state", vec!["available"]));
    }
    Ok(ImageQuery {
        owners,
        filters,
        executable_users: arguments.strings("executableUsers")?.unwrap_or_default(),
        includes_deprecated: arguments.boolean("includeDeprecated")?,
    })
}

fn result(image: Image) -> Map {
    outputs([
        ("architecture", image.architecture.into()),
        ("creationDate", image.creation_date.into()),
        ("deprecationTime", image.deprecation_time.into()),
        ("description", image.description.into()),
        ("id", image.image_id.clone().into()),
        ("imageId", image.image_id.into()),
        ("name", image.name.into()),
        ("ownerId", image.image_owner_id.into()),
        ("platform", image.platform.into()),
        ("rootDeviceName", image.root_device_name.into()),
        ("rootDeviceType", image.root_device_type.into()),
        ("state", image.image_state.into()),
        ("tags", image.tag_set.item.into_iter().map(|tag| (tag.key, Value::from(tag.value))).collect()),
        ("virtualizationType", image.virtualization_type.into()),
    ])
}
