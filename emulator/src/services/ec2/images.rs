//! A few public images, named as their publishers name them, in two releases each.

use super::{Filters, identifier};
use crate::services::ServiceCall;
use crate::services::error::ServiceError;
use crate::wire::form;

const AMAZON: &str = "137112412989";
const CANONICAL: &str = "099720109477";

/// The owner, the name with `DATE` for the release, and the architecture.
const IMAGES: [(&str, &str, &str); 5] = [
    (AMAZON, "al2023-ami-2023.9.DATE.0-kernel-6.1-x86_64", "x86_64"),
    (AMAZON, "al2023-ami-2023.9.DATE.0-kernel-6.1-arm64", "arm64"),
    (AMAZON, "amzn2-ami-hvm-2.0.DATE.0-x86_64-gp2", "x86_64"),
    (CANONICAL, "ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-DATE", "x86_64"),
    (CANONICAL, "ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-arm64-server-DATE", "arm64"),
];
const RELEASES: [&str; 2] = ["2025-11-10", "2025-12-08"];

/// Returns all matches on one page.
pub(super) fn describe(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let form = call.form();
    let (owners, ids, filters) = (form::list(&form, "Owner"), form::list(&form, "ImageId"), Filters::read(&form));

    let mut items = String::new();
    for ((owner, name, architecture), date) in IMAGES.into_iter().flat_map(|image| RELEASES.map(|date| (image, date))) {
        let name = name.replace("DATE", &date.replace('-', ""));
        let id = identifier(call.core, &call.request.caller.scope, "ami", &name);
        let values = [
            ("image-id", id.as_str()),
            ("name", &name),
            ("architecture", architecture),
            ("owner-id", owner),
            ("owner-alias", "amazon"),
            ("state", "available"),
            ("root-device-type", "ebs"),
            ("virtualization-type", "hvm"),
        ];

        let is_owned = owners.is_empty() || owners.iter().any(|wanted| wanted == owner || wanted == "amazon");
        if filters.pass(&values)? && is_owned && (ids.is_empty() || ids.contains(&id)) {
            items += &format!(
                "<item><imageId>{id}</imageId><name>{name}</name><imageState>available</imageState>\
                 <imageOwnerId>{owner}</imageOwnerId><imageOwnerAlias>amazon</imageOwnerAlias>\
                 <creationDate>{date}T00:00:00.000Z</creationDate><isPublic>true</isPublic>\
                 <architecture>{architecture}</architecture><rootDeviceType>ebs</rootDeviceType>\
                 <rootDeviceName>/dev/xvda</rootDeviceName><virtualizationType>hvm</virtualizationType></item>"
            );
        }
    }
    Ok(format!("<imagesSet>{items}</imagesSet>"))
}
