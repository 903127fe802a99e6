//! Applies the static checks to the repository. They are unit tests so that `make check` runs them.

mod architecture;
mod commands;
mod errors;
mod guide;
mod includes;
mod index;
mod layers;
mod manual;
mod mentions;
mod turns;
