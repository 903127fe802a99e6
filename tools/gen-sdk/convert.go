package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/blang/semver"

	"github.com/pulumi/pulumi-yaml/pkg/pulumiyaml"
	yamlgen "github.com/pulumi/pulumi-yaml/pkg/pulumiyaml/codegen"
	"github.com/pulumi/pulumi/pkg/v3/codegen/hcl2/syntax"
	"github.com/pulumi/pulumi/pkg/v3/codegen/pcl"
	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// convert translates a YAML program by way of PCL, as `pulumi convert` does. Generators panic on some programs.
func (l language) convert(spec *schema.PackageSpec, program string) (code string, err error) {
	defer func() {
		if reason := recover(); reason != nil {
			err = fmt.Errorf("the generator panicked: %v", reason)
		}
	}()
	part, err := subset(spec, program)
	if err != nil {
		return "", err
	}
	pkg, err := schema.ImportSpec(*part, nil, noLoader, schema.ValidationOptions{AllowDanglingReferences: true})
	if err != nil {
		return "", err
	}
	template, parsed, err := pulumiyaml.LoadYAMLBytes("example.yaml", []byte(program+"name: example\nruntime: yaml\n"))
	if err := failure(err, parsed.HCL()); err != nil {
		return "", err
	}
	source, diagnostics, err := yamlgen.ConvertTemplateIL(template, packageLoader{pkg})
	if err := failure(err, diagnostics); err != nil {
		return "", err
	}
	var made files
	if l.externalProgram != nil {
		made, err = l.externalProgram(part, source)
	} else {
		made, err = l.print(pkg, source)
	}
	if err != nil {
		return "", err
	}
	code = strings.TrimSpace(string(made[l.mainFile]))
	if code == "" {
		return "", fmt.Errorf("the generator wrote %v instead of %s", made.paths(), l.mainFile)
	}
	// Package fmt recovers from a panic in a generator and prints it into the code.
	if _, rest, panicked := strings.Cut(code, "(PANIC="); panicked {
		reason, _, _ := strings.Cut(rest, "\n")
		return "", fmt.Errorf("the generator panicked: %s", reason)
	}
	if l.fixExample != nil {
		code = l.fixExample(code)
	}
	return code + "\n", nil
}

// print binds a PCL program and prints it in this language.
func (l language) print(pkg *schema.Package, source string) (files, error) {
	parser := syntax.NewParser()
	if err := parser.ParseFile(strings.NewReader(source), "example.pp"); err != nil {
		return nil, err
	}
	program, diagnostics, err := pcl.BindProgram(parser.Files, packageLoader{pkg})
	if err := failure(err, parser.Diagnostics.Extend(diagnostics)); err != nil {
		return nil, err
	}
	made, diagnostics, err := l.program(program)
	return made, failure(err, diagnostics)
}

// packageLoader serves one package and Pulumi's built-in one, so that nothing is downloaded.
type packageLoader struct{ pkg *schema.Package }

func (l packageLoader) LoadPackage(name string, _ *semver.Version) (*schema.Package, error) {
	switch name {
	case l.pkg.Name:
		return l.pkg, nil
	case "pulumi":
		return schema.DefaultPulumiPackage.Reference().Definition()
	}
	return nil, errOtherPackage
}

func (l packageLoader) LoadPackageV2(_ context.Context, d *schema.PackageDescriptor) (*schema.Package, error) {
	return l.LoadPackage(d.Name, d.Version)
}

func (l packageLoader) LoadPackageReference(name string, version *semver.Version) (schema.PackageReference, error) {
	pkg, err := l.LoadPackage(name, version)
	if err != nil {
		return nil, err
	}
	return pkg.Reference(), nil
}

func (l packageLoader) LoadPackageReferenceV2(_ context.Context, d *schema.PackageDescriptor) (schema.PackageReference, error) {
	return l.LoadPackageReference(d.Name, d.Version)
}
