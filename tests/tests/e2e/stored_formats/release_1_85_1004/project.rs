//! Upgrades a project that `install --project` has switched.

use std::fs;

use super::super::release::{assert_contains, run_plugin, steps};
use super::RELEASE;

mod slow {
    use super::*;

    #[test]
    fn install_replaces_the_released_copy_in_the_folder_that_the_project_names() {
        let cloud = RELEASE.cloud("project");
        let sandbox = RELEASE.load_stack("project", &cloud);
        assert_contains(&run_plugin(&sandbox, &["install", "--project", "--as", "1.84.1"]), "serves every SDK version");
        assert_eq!(fs::read_dir(sandbox.program().join(".pulumi")).unwrap().count(), 1);

        // The stand-in for the released binary cannot run, so this plan comes from the new one.
        assert_eq!(steps(&sandbox), [""; 0]);
    }

    #[test]
    fn install_restores_the_copy_that_a_clone_lacks() {
        let cloud = RELEASE.cloud("project");
        let sandbox = RELEASE.load_stack("project", &cloud);
        fs::remove_dir_all(sandbox.program().join(".pulumi")).unwrap();

        assert_contains(&run_plugin(&sandbox, &["install", "--project"]), "serves every SDK version");
        assert_eq!(steps(&sandbox), [""; 0]);
    }
}
