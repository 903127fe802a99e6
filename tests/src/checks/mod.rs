//! Static checks of the repository's sources and tables.

pub mod architecture;
pub mod literals;
#[cfg(test)]
mod tests;
