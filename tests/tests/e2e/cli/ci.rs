//! The scripts of `examples/ci` on a machine without the program's language host.

mod slow {
    use std::io::{BufReader, Write as _};
    use std::os::unix::fs::symlink;
    use std::sync::{Arc, Mutex};

    use tests::harness::http;

    use super::super::*;

    /// A switched project on a new machine. Every download goes to a server that has only our YAML host.
    struct Job {
        project: Project,
        runtime: &'static str,
        downloads: Arc<Mutex<Vec<String>>>,
    }

    impl Job {
        fn new(is_online: bool) -> Self {
            let mut project = Project::new();
            // Earlier engines bundle the YAML host and never download it, so the program then runs under Java's name.
            let runtime = if project.engine_version() >= (3, 281) { "yaml" } else { "java" };
            project.sandbox.write_program(&PROGRAM.replace("yaml", runtime)).unwrap();
            project.run(&["switch", "--as", "1.84.0"], 0);
            fs::remove_dir_all(project.sandbox.program().join(".pulumi")).unwrap();

            let [tools, host] = ["tools", "own-host"].map(|name| project.sandbox.home().with_file_name(name));
            let name = format!("pulumi-language-{runtime}");
            [&tools, &host].into_iter().try_for_each(fs::create_dir).unwrap();
            symlink(project.sandbox.command(&[]).unwrap().get_program(), tools.join("pulumi")).unwrap();
            symlink(built("pulumi-language-yaml").unwrap(), host.join(&name)).unwrap();
            let pack = format!("tar -chf - {name} | gzip -1");
            let archive = Command::new("sh").args(["-c", &pack]).current_dir(&host).output().unwrap().stdout;

            let downloads = Arc::new(Mutex::new(Vec::new()));
            let log = Arc::clone(&downloads);
            let url = http::listen(move |mut client| {
                let request = http::Message::read(&mut BufReader::new(client))?.head;
                let is_found = is_online && request.contains(&name);
                let (status, body) = if is_found { ("200 OK", &archive[..]) } else { ("404 Not Found", &[][..]) };
                log.lock().unwrap().push(request);
                write!(client, "HTTP/1.1 {status}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n", body.len())?;
                client.write_all(body)
            });

            let sandbox = &mut project.sandbox;
            sandbox.set_env("PULUMI_PLUGIN_DOWNLOAD_URL_OVERRIDES", &format!(".*={}", url.unwrap()));
            sandbox.set_env("PATH", &format!("{}:/usr/bin:/bin", tools.display()));
            sandbox.set_env("RUST_PROVIDER", built(PLUGIN).unwrap().parent().unwrap().to_str().unwrap());
            Self { project, runtime, downloads }
        }

        fn deploy(&self) {
            let script = format!("sha256sum <\"$RUST_PROVIDER/{PLUGIN}\" >provider.sha256; bash \"$0\" dev");
            let mut shell = self.project.sandbox.process("sh".as_ref()).unwrap();
            let printed = output(shell.args(["-c", &script]).arg(repository().join("examples/ci/deploy.sh")), 0);
            assert_contains(&printed, &["lock         locked\n"]);
            assert_eq!(self.project.cloud.resources("AWS::SQS::Queue").unwrap().len(), 1);
        }
    }

    #[test]
    fn job_downloads_the_language_host_and_no_provider() {
        let job = Job::new(true);
        job.deploy();
        let downloads = job.downloads.lock().unwrap().clone();
        assert!(matches!(&downloads[..], [only] if only.contains("/pulumi-language-")), "{downloads:?}");
    }

    #[test]
    fn project_with_its_own_host_needs_no_download() {
        let job = Job::new(false);
        let host = format!("plugins:\n  languages: [{{name: {}, path: ../own-host}}]\n", job.runtime);
        job.project.sandbox.edit("plugins:\n", &host).unwrap();
        job.deploy();
    }
}
