//! Assets, archives and invalid inputs.

use std::fs;
use std::io::{Cursor, Read as _};
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::Path;
use std::time::SystemTime;

use serde_json::json;
use value::json::{ASSET_SIGNATURE, SIGNATURE_KEY};

use super::{BUCKET, Bucket, addressed, archive, at, file, key, members, text};
use crate::support::{assert_error, unknown};

/// Returns the name, mode and content of each file.
pub fn unzip(content: &[u8]) -> Vec<(String, u32, Vec<u8>)> {
    let (mut zip, mut files) = (zip::ZipArchive::new(Cursor::new(content)).unwrap(), Vec::new());
    for index in 0..zip.len() {
        let (mut entry, mut content) = (zip.by_index(index).unwrap(), Vec::new());
        entry.read_to_end(&mut content).unwrap();
        files.push((
            entry.name().unwrap().into_owned(),
            entry.unix_mode().unwrap() & if entry.is_symlink() { !0 } else { 0o777 },
            content,
        ));
    }
    files
}

pub fn listing(content: &[u8]) -> Vec<String> {
    let files = unzip(content).into_iter();
    files.map(|(name, mode, content)| format!("{name} {mode:o} {}", String::from_utf8(content).unwrap())).collect()
}

pub fn write(path: &Path, content: &str, mode: u32) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, content).unwrap();
    fs::set_permissions(path, fs::Permissions::from_mode(mode)).unwrap();
}

fn checkout(umask: u32, time: SystemTime) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, content, mode) in [("lib/ü.js", "lib", 0o666), ("bootstrap", "run", 0o777), (".pulumi/x", "", 0o666)] {
        write(&folder.path().join(name), content, mode & !umask);
        fs::File::open(folder.path().join(name)).unwrap().set_modified(time).unwrap();
    }
    symlink("lib", folder.path().join("linked")).unwrap();
    symlink("bootstrap", folder.path().join("start")).unwrap();
    folder
}

#[tokio::test]
async fn folders_zip_reproducibly_and_keep_the_executable_bit() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let later = SystemTime::UNIX_EPOCH + std::time::Duration::from_secs(1 << 30);
    let (one, other) = (checkout(0o022, SystemTime::UNIX_EPOCH), checkout(0o077, later));
    let created = object.create(&addressed(archive(&one))).await.unwrap();
    let zip = bucket.get(key(&created)).unwrap();
    assert_eq!(listing(&zip), ["bootstrap 755 run", "lib/ü.js 644 lib", "linked 120777 lib", "start 120777 bootstrap"]);
    assert!(key(&created).ends_with(".zip") && bucket.header(key(&created), "content-type") == "application/zip");
    assert_eq!(object.changed_paths(&created, &addressed(archive(&other))).await, [""; 0]);
    object.create(&at("other", archive(&other))).await.unwrap();
    assert_eq!(bucket.get("other").unwrap(), zip);

    write(&other.path().join("bootstrap"), "run", 0o644);
    assert_eq!(object.diff(&created, &addressed(archive(&other))).await.replaces, ["source"]);
}

/// The layout of pnpm: a package finds its dependencies beside its real path.
#[tokio::test]
async fn links_stay_links_so_that_node_resolves_packages() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let (source, unpacked) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let store = source.path().join("node_modules/.pnpm");
    write(&source.path().join("index.js"), "console.log(require('web'))", 0o644);
    write(&store.join("web@1/node_modules/web/index.js"), "module.exports = require('parser')", 0o644);
    write(&store.join("parser@1/node_modules/parser/index.js"), "module.exports = 'started'", 0o644);
    symlink(".pnpm/web@1/node_modules/web", source.path().join("node_modules/web")).unwrap();
    symlink(store.join("parser@1/node_modules/parser"), store.join("web@1/node_modules/parser")).unwrap();
    symlink("..", source.path().join("node_modules/self")).unwrap();
    object.create(&at("code", members(json!({"app": archive(&source)})))).await.unwrap();
    drop(source);
    zip::ZipArchive::new(Cursor::new(bucket.get("code").unwrap())).unwrap().extract(&unpacked).unwrap();
    let output = std::process::Command::new("node").arg("app/index.js").current_dir(&unpacked).output().unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stdout), "started\n", "{output:?}");
}

#[tokio::test]
async fn scripts_in_string_assets_are_executable_and_a_member_below_a_link_gets_copies() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let scripts = json!({"bootstrap": text("a"), "bin/run": text("#!/bin/sh"), "data": text("b")});
    object.create(&at("scripts", members(scripts))).await.unwrap();
    assert_eq!(listing(&bucket.get("scripts").unwrap()), ["bin/run 755 #!/bin/sh", "bootstrap 755 a", "data 644 b"]);
    let folder = checkout(0o022, SystemTime::UNIX_EPOCH);
    let merged = at("merged", members(json!({".": archive(&folder), "linked/x": text("x")})));
    let created = object.create(&merged).await.unwrap();
    assert_eq!(object.changed_paths(&created, &merged).await, [""; 0]);
    assert!(listing(&bucket.get("merged").unwrap()).contains(&"linked/ü.js 644 lib".to_owned()));
}

/// A build that ran `cp -rL` stored copies in place of the links, and so did release 1.85.1000.
#[tokio::test]
async fn object_with_copies_is_uploaded_again_when_its_folder_has_links() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let (linked, copied) = (checkout(0o022, SystemTime::UNIX_EPOCH), tempfile::tempdir().unwrap());
    for (name, content, mode) in [
        ("bootstrap", "run", 0o755),
        ("lib/ü.js", "lib", 0o644),
        ("linked/ü.js", "lib", 0o644),
        ("start", "run", 0o755),
    ] {
        write(&copied.path().join(name), content, mode);
    }
    let created = object.create(&addressed(archive(&copied))).await.unwrap();
    let inputs = addressed(archive(&linked));
    let diff = object.diff(&created, &inputs).await;
    assert!(diff.replaces == ["source"] && !diff.delete_before_replace, "{diff:?}");
    let replacement = object.create(&inputs).await.unwrap();
    object.delete(&created).await.unwrap();
    assert!(listing(&bucket.get(key(&replacement)).unwrap()).contains(&"linked 120777 lib".to_owned()));
    assert_eq!(object.changed_paths(&replacement, &inputs).await, [""; 0]);

    let named = object.create(&at("named", archive(&copied))).await.unwrap();
    object.update(&named, &at("named", archive(&linked))).await.unwrap();
    assert_eq!(bucket.get("named"), bucket.get(key(&replacement)));
}

#[tokio::test]
async fn unchanged_source_whose_file_is_gone_keeps_its_digest() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let folder = checkout(0o022, SystemTime::UNIX_EPOCH);
    let (asset, code) = (at("asset", file(folder.path().join("lib/ü.js"))), at("code", archive(&folder)));
    let created = [object.create(&asset).await.unwrap(), object.create(&code).await.unwrap()];
    fs::remove_file(folder.path().join("lib/ü.js")).unwrap();
    assert_eq!(object.changed_paths(&created[0], &asset).await, [""; 0]);
    assert_error(
        object.check(&created[0].inputs, &at("asset", file(folder.path().join("none")))).await,
        "failed to read",
    );
    symlink("/", folder.path().join("outside")).unwrap();
    assert_error(object.check(&created[1].inputs, &code).await, "leaves the folder");
}

#[tokio::test]
async fn zip_files_are_uploaded_unchanged_and_nested_archives_are_unpacked() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let folder = tempfile::tempdir().unwrap();
    let (code, zip) = (folder.path().join("code"), folder.path().join("built.zip"));
    write(&code.join("job.py"), "job", 0o755);
    assert!(key(&object.create(&addressed(file(code.join("job.py")))).await.unwrap()).ends_with(".py"));
    object.create(&at("built", archive(&code))).await.unwrap();
    fs::write(&zip, [b"#!/bin/sh\n".as_slice(), &bucket.get("built").unwrap()].concat()).unwrap();
    object.create(&at("copy", archive(&zip))).await.unwrap();
    assert_eq!(bucket.get("copy").unwrap(), fs::read(&zip).unwrap());

    let nested =
        json!({".": archive(&code), "a": members(json!({"./b": text("b")})), "job.py": text("2"), "z": archive(&zip)});
    object.create(&at("nested", members(nested))).await.unwrap();
    assert_eq!(listing(&bucket.get("nested").unwrap()), ["job.py 755 job", "a/b 644 b", "z/job.py 755 job"]);
}

#[tokio::test]
async fn invalid_inputs_fail_check() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    write(&path("code.tar"), "", 0o644);
    write(&path("broken.zip"), "broken", 0o644);
    for (link, target) in [("outside/link", "../code.tar"), ("dangling/link", "none"), ("itself/link", "link")] {
        fs::create_dir_all(path(link).parent().unwrap()).unwrap();
        symlink(target, path(link)).unwrap();
    }
    for (source, expected) in [
        (file(path("none")), "none: No such file"),
        (archive(path("none")), "check the path, which is relative to the program"),
        (file(path("outside")), "a folder needs an archive"),
        (archive(path("code.tar")), "use a file asset to upload it unchanged"),
        (archive(path("outside")), "outside/link leaves the folder for"),
        (archive(path("dangling")), "dangling/link: No such file"),
        (archive(path("itself")), "itself/link: Too many levels"),
        (members(json!({"a": archive(path("broken.zip"))})), "broken.zip"),
        (members(json!({"../a": text("")})), "is not a path inside the archive"),
        (json!({SIGNATURE_KEY: ASSET_SIGNATURE, "uri": "file:///a"}), "remote assets and archives"),
        (json!({SIGNATURE_KEY: ASSET_SIGNATURE, "hash": "00"}), "only the hash"),
        (json!("./code"), "source must be an asset or an archive"),
        (json!(null), "missing required property source"),
    ] {
        assert_error(object.check(&json!({}), &addressed(source)).await, expected);
    }
    for (name, value, expected) in [
        ("bucket", "arn:aws:s3:::files", "not its ARN"),
        ("key", "", "1 to 1024 bytes"),
        ("contentType", "a\nb", "printable ASCII"),
        ("serverSideEncryption", "kms", "must be AES256"),
        ("acl", "public", "acl must be one of"),
        ("content", "x", "content is not an input"),
        ("bucket", "fast--use1-az4--x-s3", "is a directory bucket"),
        ("metadata", "x", "must be a map of strings"),
    ] {
        let mut inputs = addressed(text(""));
        inputs[name] = value.into();
        assert_error(object.check(&json!({}), &inputs).await, expected);
    }
}

#[tokio::test]
async fn unknown_inputs_are_changes() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let created = object.create(&at("k", text("x"))).await.unwrap();
    let unknowns =
        json!({"bucket": unknown(), "key": unknown(), "source": unknown(), "serverSideEncryption": unknown()});
    assert_eq!(object.changed_paths(&created, &unknowns).await, ["bucket", "key", "serverSideEncryption", "source"]);
    assert_eq!(
        object.diff(&created, &json!({"bucket": BUCKET, "key": "k", "source": unknown()})).await.replaces,
        [""; 0]
    );
}

mod slow {
    use super::*;

    #[cfg(target_os = "linux")]
    #[tokio::test]
    async fn large_file_is_streamed_in_bounded_memory() {
        use crate::bucket_object::relay::{self, Action};

        const SIZE: u64 = 256 << 20;
        let (_cloud, bucket) = Bucket::on_emulator();
        // The emulator cannot hold this much, so the relay discards the parts and rejects their completion.
        let sink = relay::start(&bucket, |head| match &head[0] {
            line if line.contains("partNumber=") => Action::Respond(200, "etag: e\r\n", ""),
            line if line.starts_with("POST") && line.contains("uploadId=") => Action::Respond(400, "", "AllPartsSent"),
            _ => Action::Forward,
        });
        let (provider, object) = sink.object().await;
        let sparse = tempfile::NamedTempFile::new().unwrap();
        sparse.as_file().set_len(SIZE).unwrap();
        assert_error(object.create(&at("k", file(&sparse))).await, "AllPartsSent");
        let status = fs::read_to_string(format!("/proc/{}/status", provider.0.id())).unwrap();
        let peak_kib: u64 = status.split("VmHWM:").nth(1).unwrap().split_whitespace().next().unwrap().parse().unwrap();
        assert!(peak_kib * 1024 < SIZE / 2, "{peak_kib} KiB");
    }
}
