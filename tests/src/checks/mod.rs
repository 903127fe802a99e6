//! Static checks of the repository's sources and tables.

pub mod architecture;
pub mod literals;
pub mod table;
#[cfg(test)]
mod tests;
