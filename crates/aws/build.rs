//! Sets `development`, in place of `debug_assertions`, which the development profile turns off.
#![allow(clippy::disallowed_methods, reason = "a build script reads Cargo's environment")]

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(development)");
    if std::env::var("PROFILE").is_ok_and(|profile| profile != "release") {
        println!("cargo::rustc-cfg=development");
    }
}
