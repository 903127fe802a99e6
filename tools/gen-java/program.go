package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/blang/semver"

	"github.com/pulumi/pulumi-java/pkg/codegen/java"
	"github.com/pulumi/pulumi/pkg/v3/codegen/hcl2/syntax"
	"github.com/pulumi/pulumi/pkg/v3/codegen/pcl"
	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// convert prints a PCL program as Java.
func convert(source string, pkg *schema.Package) (map[string][]byte, error) {
	hideUnusedRecursion(pkg, source)

	parser := syntax.NewParser()
	if err := parser.ParseFile(strings.NewReader(source), "example.pp"); err != nil {
		return nil, err
	}
	program, diagnostics, err := pcl.BindProgram(parser.Files, loader{pkg}, pcl.PreferOutputVersionedInvokes)
	if err != nil {
		return nil, err
	}
	if diagnostics.HasErrors() {
		return nil, diagnostics
	}
	for _, node := range program.Nodes {
		node.VisitExpressions(nil, avoidPanics)
	}
	hideUntypedInputs(pkg)
	inserted := insertPlaceholders(program)
	files, diagnostics, err := java.GenerateProgram(program)
	if err == nil && diagnostics.HasErrors() {
		return nil, diagnostics
	}
	for name, code := range files {
		files[name] = []byte(avoidShadowing(inserted.restore(string(code))))
	}
	return files, err
}

// loader serves one package, so that nothing is downloaded.
type loader struct{ pkg *schema.Package }

func (l loader) LoadPackage(name string, _ *semver.Version) (*schema.Package, error) {
	if name != l.pkg.Name {
		return nil, fmt.Errorf("the package %s is not loaded", name)
	}
	return l.pkg, nil
}

func (l loader) LoadPackageV2(_ context.Context, d *schema.PackageDescriptor) (*schema.Package, error) {
	return l.LoadPackage(d.Name, d.Version)
}
