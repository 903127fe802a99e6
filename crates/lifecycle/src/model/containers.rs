//! The types that AWS deletes only when they are empty, and that a program can ask the provider to empty.

use metadata::view::Resource;

use super::row_paths::REPOSITORY_EMPTY_ON_DELETE;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Container {
    Bucket,
    Repository,
}

impl Container {
    /// Matches the token, because an extension resource or a package of the same type has no such feature.
    pub fn of(resource: Resource) -> Option<Self> {
        match resource.token() {
            "aws-native:s3:Bucket" => Some(Self::Bucket),
            "aws-native:ecr:Repository" => Some(Self::Repository),
            _ => None,
        }
    }

    /// The boolean input that requests it.
    pub const fn input(self) -> &'static str {
        match self {
            Self::Bucket => "forceDestroy",
            Self::Repository => REPOSITORY_EMPTY_ON_DELETE.path,
        }
    }

    pub fn contents(self) -> &'static str {
        match self {
            Self::Bucket => "all of its objects and their versions",
            Self::Repository => "all of its images",
        }
    }

    /// Whether a failed delete has no other cause than the contents.
    pub fn is_not_empty(self, message: &str) -> bool {
        message.contains(match self {
            Self::Bucket => "is not empty",
            Self::Repository => "still contains images",
        })
    }
}
