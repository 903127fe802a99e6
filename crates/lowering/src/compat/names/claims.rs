//! Ownership of nested types.

/// A resource's ownership of a type.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Claim {
    /// The resource's name in the same module.
    pub(crate) resource: String,
    /// The name that the naming rules produced, if it was taken.
    pub(crate) wanted: Option<String>,
}

/// The owners of a type. A sorted vector, because nearly all types have exactly one.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Claims(Vec<Claim>);

impl Claims {
    /// Adds a claim unless it is already present.
    pub(crate) fn insert(&mut self, claim: Claim) {
        if let Err(at) = self.0.binary_search(&claim) {
            self.0.insert(at, claim);
        }
    }

    /// Returns the first claim.
    pub(crate) fn first(&self) -> Option<&Claim> {
        self.0.first()
    }

    /// Iterates over the claims in order.
    pub(crate) fn iter(&self) -> std::slice::Iter<'_, Claim> {
        self.0.iter()
    }

    /// Whether the type has no owner, as for hand-written types.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Extend<Claim> for Claims {
    fn extend<I: IntoIterator<Item = Claim>>(&mut self, claims: I) {
        claims.into_iter().for_each(|claim| self.insert(claim));
    }
}

impl FromIterator<Claim> for Claims {
    fn from_iter<I: IntoIterator<Item = Claim>>(claims: I) -> Claims {
        let mut all = Claims(Vec::with_capacity(1));
        all.extend(claims);
        all
    }
}

impl IntoIterator for Claims {
    type Item = Claim;
    type IntoIter = std::vec::IntoIter<Claim>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

impl<'c> IntoIterator for &'c Claims {
    type Item = &'c Claim;
    type IntoIter = std::slice::Iter<'c, Claim>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn claims_are_sorted_and_unique() {
        let claim = |resource: &str| Claim { resource: resource.to_owned(), wanted: None };
        let claims: Claims = ["b", "a", "b"].map(claim).into_iter().collect();
        let all: Vec<&str> = claims.iter().map(|claim| claim.resource.as_str()).collect();
        assert_eq!(all, ["a", "b"]);
        assert_eq!(claims.first(), Some(&claim("a")));
        assert!(Claims::default().is_empty());
    }
}
