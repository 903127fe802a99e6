package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/hashicorp/hcl/v2"

	gogen "github.com/pulumi/pulumi/pkg/v3/codegen/go"
	"github.com/pulumi/pulumi/pkg/v3/codegen/nodejs"
	"github.com/pulumi/pulumi/pkg/v3/codegen/pcl"
	"github.com/pulumi/pulumi/pkg/v3/codegen/python"
	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
	"github.com/pulumi/pulumi/sdk/v3/go/common/workspace"
)

// target converts projects to one language, with the bind options of that language's official host.
type target struct {
	language string
	loader   *loader
	options  []pcl.BindOption
	// generate is nil for pcl, which the CLI only binds.
	generate func(directory string, project workspace.Project, program *pcl.Program) error
}

func newTarget(language string, spec *schema.PartialPackageSpec) (*target, error) {
	loader, err := newLoader(spec)
	if err != nil {
		return nil, err
	}
	t := &target{language: language, loader: loader, options: []pcl.BindOption{pcl.Cache(pcl.NewPackageCache())}}
	switch language {
	case "import", "pcl":
	case "python":
		t.options = append(t.options, pcl.PreferOutputVersionedInvokes)
		t.generate = func(directory string, project workspace.Project, program *pcl.Program) error {
			return python.GenerateProject(directory, project, program, nil, "", "")
		}
	case "nodejs":
		t.options = append(t.options, pcl.PreferOutputVersionedInvokes)
		t.generate = func(directory string, project workspace.Project, program *pcl.Program) error {
			return nodejs.GenerateProject(directory, project, program, nil, false, "nodejs")
		}
	case "go":
		t.generate = func(directory string, project workspace.Project, program *pcl.Program) error {
			return gogen.GenerateProject(directory, project, program, nil)
		}
	default:
		return nil, fmt.Errorf("unknown language %q; expected import, pcl, python, nodejs or go", language)
	}
	return t, nil
}

// convert binds and generates one project. The binder and the generators panic on some programs, which counts as an error.
func (t *target) convert(directory string) (outcome result) {
	outcome = result{Directory: directory, Language: t.language}
	defer func() {
		if reason := recover(); reason != nil {
			outcome.Errors = append(outcome.Errors, fmt.Sprint("panic: ", reason))
		}
	}()
	diagnostics, err := t.run(directory)
	var generated hcl.Diagnostics
	if errors.As(err, &generated) {
		diagnostics = append(diagnostics, generated...)
	} else if err != nil {
		outcome.Errors = append(outcome.Errors, err.Error())
	}
	for _, diagnostic := range diagnostics {
		if diagnostic.Severity == hcl.DiagError {
			outcome.Errors = append(outcome.Errors, describe(diagnostic))
		} else {
			outcome.Warnings = append(outcome.Warnings, describe(diagnostic))
		}
	}
	return outcome
}

func (t *target) run(directory string) (hcl.Diagnostics, error) {
	if t.language == "import" {
		return nil, printImport(directory, t.loader)
	}
	options := t.options
	if isImported(directory) {
		// The importer has bound the program strictly, and tells the language host not to.
		options = append(pcl.NonStrictBindOptions(), options...)
	}
	program, diagnostics, err := pcl.BindDirectory(directory, t.loader, options...)
	if err == nil && !diagnostics.HasErrors() && t.generate != nil {
		err = t.write(directory, program)
	}
	return diagnostics, err
}

func (t *target) write(directory string, program *pcl.Program) error {
	project, err := workspace.LoadProject(filepath.Join(directory, "Pulumi.yaml"))
	if errors.Is(err, os.ErrNotExist) {
		project = &workspace.Project{Name: "project"}
	} else if err != nil {
		return err
	}
	out := filepath.Clean(directory) + "." + t.language
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	return t.generate(out, *project, program)
}

func describe(diagnostic *hcl.Diagnostic) string {
	message := diagnostic.Summary
	if message == "" {
		message = diagnostic.Detail
	} else if diagnostic.Detail != "" && diagnostic.Detail != message {
		message += ": " + diagnostic.Detail
	}
	if subject := diagnostic.Subject; subject != nil {
		return fmt.Sprintf("%s:%d: %s", subject.Filename, subject.Start.Line, message)
	}
	return message
}
