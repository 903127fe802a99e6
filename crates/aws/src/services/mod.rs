//! Calls to CloudFormation, EC2, ECR, `EventBridge`, Lambda, S3, Secrets Manager and SSM, and reads of creation stamps.
//!
//! The provider needs only a few operations of each service, so it builds their requests itself and sends them through
//! the AWS SDK's runtime. Credentials, signing, retries, timeouts and the HTTP client are those of the session.

mod client;
mod clock;
mod cloudformation;
mod contents;
mod denials;
mod ec2;
mod ecr;
mod endpoint;
mod error;
mod events;
mod lambda;
mod multipart;
mod objects;
mod reads;
mod s3;
mod secrets;
mod ssm;
mod stamps;

pub use client::Services;
pub use cloudformation::CloudFormation;
pub use contents::{Item, Listing, OwnedBucket};
pub use ec2::{Image, ImageQuery};
pub use endpoint::{escape, is_host_label};
pub use error::ServiceError;
pub use multipart::UploadedPart;
pub use objects::{Attributes, Condition, LiveObject, Revision};
pub use reads::Encoding;
pub use s3::{MAX_URL_VALIDITY, ObjectLocation};
