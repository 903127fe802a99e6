use super::assert_error;
use crate::artifact::Manifest;
use crate::owner::{FOLDER_TAG, Owner, Tags, claim, repository_folder};

fn manifest(folder: &str, repository: Option<&str>) -> Manifest {
    Manifest { folder: Some(folder.to_owned()), repository: repository.map(String::from), ..Manifest::default() }
}

fn tags(folder: &str, repository: Option<&str>) -> Tags {
    claim(None, &manifest(folder, repository)).unwrap().tags.unwrap()
}

#[test]
fn checkouts_name_a_folder_alike_and_without_credentials() {
    for origin in [
        "https://user:hunter@Example.com/team/infra.git",
        "https://example.com/team/infra/",
        "ssh://git@example.com:2222/team/infra.git",
        "git@example.com:team/infra.git",
    ] {
        assert_eq!(repository_folder(origin, "prod/net/").unwrap(), "example.com/team/infra/prod/net", "{origin}");
    }
    assert_eq!(repository_folder("/srv/infra/.git", "").unwrap(), "/srv/infra");
    assert_eq!(repository_folder("../infra", "net/"), None);
    assert_eq!(repository_folder("https://user:1/hunter@example.com/infra", ""), None);
}

#[test]
fn repository_decides_where_both_sides_have_one() {
    let (known, released) = (tags("/a", Some("h/r/net")), tags("/a", None));
    for (owner, folder, repository, is_accepted) in [
        (&known, "/b", Some("h/r/net"), true),
        (&known, "/a", None, true),
        (&known, "/a", Some("h/other/net"), false),
        (&known, "/b", None, false),
        (&released, "/a", Some("h/r/net"), true),
        (&released, "/b", Some("h/r/net"), false),
    ] {
        let result = claim(Owner::from_tags(owner), &manifest(folder, repository));
        assert_eq!(result.is_ok(), is_accepted, "{owner:?} {folder} {repository:?}");
    }
    assert_eq!(claim(Owner::from_tags(&released), &manifest("/a", Some("h/r/net"))).unwrap().tags, Some(known));
}

#[test]
fn move_by_an_older_release_voids_the_repository() {
    let mut tags = tags("/a", Some("h/r/net"));
    tags.insert(FOLDER_TAG.to_owned(), "/moved".to_owned());
    assert_error(claim(Owner::from_tags(&tags), &manifest("/b", Some("h/r/net"))), "deployed from \"/moved\"");
}
