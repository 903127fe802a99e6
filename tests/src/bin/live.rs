//! `make live`: tests the provider in an AWS account.

fn main() -> anyhow::Result<()> {
    tests::scenarios::live::run(&clap::Parser::parse())
}
