package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/blang/semver"

	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// readSpec reads a package schema without the resources, functions and types that the projects cannot reach.
// The generators bind every member of a package, which for all of AWS takes far longer than generating a program.
func readSpec(path string, directories []string) (*schema.PartialPackageSpec, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("%w; generate it with `pulumi-gen-aws-native export schema -o FILE`", err)
	}
	var spec schema.PartialPackageSpec
	if err := json.Unmarshal(text, &spec); err != nil {
		return nil, fmt.Errorf("%s is not a package schema: %w", path, err)
	}
	if spec.Version == "" {
		// The engine would add the plugin's version, and generated projects depend on it.
		spec.Version = "1.0.0"
	}
	modules, err := usedModules(spec.Name, directories)
	if err != nil {
		return nil, err
	}
	for _, members := range []map[string]json.RawMessage{spec.Resources, spec.Functions, spec.Types} {
		maps.DeleteFunc(members, func(token string, _ json.RawMessage) bool {
			parts := strings.Split(token, ":")
			return len(parts) == 3 && !modules[parts[1]]
		})
	}
	return &spec, nil
}

// usedModules returns the modules that the projects name, and `index`, which has the types that modules share.
func usedModules(name string, directories []string) (map[string]bool, error) {
	modules := map[string]bool{"index": true}
	token := regexp.MustCompile(regexp.QuoteMeta(name) + `:(\w+)[:/]`)
	for _, directory := range directories {
		err := filepath.WalkDir(directory, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || (filepath.Ext(path) != ".pp" && filepath.Base(path) != stateFile) {
				return err
			}
			source, err := os.ReadFile(path)
			for _, match := range token.FindAllSubmatch(source, -1) {
				modules[string(match[1])] = true
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return modules, nil
}

// loader serves one package and Pulumi's built-in one, so that nothing is downloaded.
type loader struct {
	reference schema.PackageReference
}

// newLoader imports the package lazily, as the engine's loader does.
func newLoader(spec *schema.PartialPackageSpec) (*loader, error) {
	loader := &loader{}
	reference, err := schema.ImportPartialSpec(*spec, nil, loader)
	if err != nil {
		return nil, fmt.Errorf("cannot bind the schema: %w", err)
	}
	loader.reference = reference
	return loader, nil
}

func (l *loader) LoadPackageReference(name string, _ *semver.Version) (schema.PackageReference, error) {
	if name == "pulumi" {
		return schema.DefaultPulumiPackage.Reference(), nil
	}
	if l.reference == nil || name != l.reference.Name() {
		return nil, fmt.Errorf("the package %s is not loaded", name)
	}
	return l.reference, nil
}

func (l *loader) LoadPackageReferenceV2(_ context.Context, d *schema.PackageDescriptor) (schema.PackageReference, error) {
	return l.LoadPackageReference(d.Name, d.Version)
}

func (l *loader) LoadPackage(name string, version *semver.Version) (*schema.Package, error) {
	reference, err := l.LoadPackageReference(name, version)
	if err != nil {
		return nil, err
	}
	return reference.Definition()
}

func (l *loader) LoadPackageV2(_ context.Context, d *schema.PackageDescriptor) (*schema.Package, error) {
	return l.LoadPackage(d.Name, d.Version)
}
