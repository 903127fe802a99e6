//! Sections.
pub(crate) fn parse(
    _root: &crate::document::Node,
    _diagnostics: &mut crate::diagnostic::Diagnostics,
) -> super::Template {
    Default::default()
}
