//! Compares unchanged and changed sources with the digests in the state.

use std::fs;

use super::super::release::steps;
use super::RELEASE;

mod slow {
    use super::*;

    #[test]
    fn only_a_changed_source_is_uploaded_again() {
        let cloud = RELEASE.cloud("objects");
        let sandbox = RELEASE.load_stack("objects", &cloud);
        std::os::unix::fs::symlink("target.txt", sandbox.program().join("linked/link.txt")).unwrap();
        assert_eq!(steps(&sandbox), [""; 0]);

        for file in ["code/lib/a.js", "linked/target.txt"] {
            fs::write(sandbox.program().join(file), "changed").unwrap();
        }
        assert_eq!(steps(&sandbox), ["archive replace", "folder replace", "linked replace"]);
    }
}
