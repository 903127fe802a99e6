//! Released methods that have been renamed.

#[doc(hidden)]
impl crate::compat::inventory::Inventory {
    pub fn texts(&self) -> std::collections::BTreeMap<String, String> {
        self.to_files()
    }
}
