//! Fuzz targets for the translation of PCL.

use value::Value;

use super::{first_files, fuzz};
use crate::ast::{DeclarationKind, ExprKind, Program};
use crate::diagnostic::Diagnostics;
use crate::parse::parse;
use crate::project::convert::generate_fragment;

#[test]
fn mutated_pcl_gives_a_readable_program_or_a_located_error() {
    // Also single declarations, because a mutation anywhere in a long file is usually a syntax error.
    let files = first_files("tests/pcl");
    let mut corpus = files.clone();
    corpus.extend(files.iter().flat_map(|file| file.split_inclusive("\n}\n")).map(str::to_owned));
    corpus.extend(files.iter().flat_map(|file| file.lines()).filter(|it| it.ends_with('}')).map(str::to_owned));
    fuzz(&corpus, |text| {
        if let Err(errors) = translate(text) {
            assert!(errors.contains("--> main.pp:") && !errors.contains("invalid YAML"), "{errors}");
        }
    });
}

#[test]
fn any_text_survives_as_a_string_and_as_a_key_and_is_harmless_in_a_comment() {
    fuzz(&first_files("tests/pcl").concat().split("= ").map(str::to_owned).collect::<Vec<_>>(), |text| {
        let quoted: String = text.chars().map(|character| format!("\\U{:08x}", u32::from(character))).collect();
        let pcl = format!("config c {{ description = \"{quoted}\" }}\nv = {{ \"k{quoted}\" = [\"{quoted}\"] }}");
        let declarations = translate(&pcl).unwrap().body.declarations;
        assert_eq!(declarations.len(), 2);
        let DeclarationKind::Variable(variable) = &declarations[1].kind else { panic!("expected a variable") };
        let ExprKind::Object(object) = &variable.kind else { panic!("expected an object") };
        let ExprKind::List(items) = &object.fields[&format!("k{text}")].value.kind else { panic!("expected a list") };
        assert!(matches!(&items[0].kind, ExprKind::Literal(value) if *value == Value::from(text)));
    });
}

fn translate(pcl: &str) -> Result<Program, String> {
    let diagnostics = Diagnostics::default();
    let yaml = generate_fragment(&[("main.pp".to_owned(), pcl.to_owned())].into(), &diagnostics);
    let yaml = yaml.ok_or_else(|| diagnostics.render_errors())?;
    let program = parse(&diagnostics.add_source("Main.yaml", &yaml), &diagnostics).unwrap();
    assert_eq!(diagnostics.render_errors(), "", "in:\n{yaml}");
    Ok(program)
}
