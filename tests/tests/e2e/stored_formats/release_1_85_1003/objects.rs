//! Compares sources that have excluded files and copied links with the digests in the state.

use std::fs;
use std::os::unix::fs::symlink;

use super::super::release::steps;
use super::RELEASE;

mod slow {
    use super::*;

    #[test]
    fn only_a_change_of_an_included_file_is_uploaded() {
        let cloud = RELEASE.cloud("objects");
        let sandbox = RELEASE.load_stack("objects", &cloud);
        let project = sandbox.program();
        fs::create_dir(project.join(".git")).unwrap();
        symlink("../shared", project.join("linked/common")).unwrap();
        symlink("../single.js", project.join("linked/one.js")).unwrap();

        for file in ["code/NOTES.txt", "code/tests/a.js", "shared/.hidden"] {
            fs::write(project.join(file), "changed").unwrap();
        }
        assert_eq!(steps(&sandbox), [""; 0]);

        for file in ["code/lib/LICENSE.txt", "shared/NOTES.txt"] {
            fs::write(project.join(file), "changed").unwrap();
        }
        assert_eq!(steps(&sandbox), ["copied replace", "folder replace"]);
    }
}
