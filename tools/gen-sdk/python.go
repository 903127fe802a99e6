package main

import (
	"bytes"
	_ "embed"
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/pulumi/pulumi/pkg/v3/codegen/python"
	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

//go:embed data/_open_enum.py
var openEnumModule []byte

var dictCheck = regexp.MustCompile(`(?m)^ +if \w+ and not isinstance\(\w+, dict\):\n +raise TypeError\("Expected argument '\w+' to be a dict"\)\n`)

// pythonPackage generates the Python SDK, and corrects the code that would reject values which AWS returns.
func pythonPackage(_ *schema.PackageSpec, pkg *schema.Package) (map[string][]byte, error) {
	made, err := python.GeneratePackage("pulumi-language-python", pkg, nil, noLoader)
	if err != nil {
		return nil, err
	}
	removeDictChecks(made)
	return made, openEnums(made)
}

// removeDictChecks lets a function return a list or a string for an untyped value or a union, such as a table's key
// schema and billing mode. Pulumi's generator requires a dict for both.
func removeDictChecks(made files) {
	for name, code := range made {
		if bytes.Contains(code, []byte(" to be a dict")) {
			made[name] = dictCheck.ReplaceAll(code, nil)
		}
	}
}

// openEnums derives every enum from OpenEnum. Pulumi's runtime calls an output's enum with the value, so one that
// AWS has added since would fail the program.
func openEnums(made files) error {
	const standardImport = "\nfrom enum import Enum\n"
	for _, name := range made.paths() {
		if path.Base(name) != "_enums.py" {
			continue
		}
		before, after, found := bytes.Cut(made[name], []byte(standardImport))
		if !found {
			return fmt.Errorf("%s does not import Enum as expected; adapt openEnums to Pulumi's generator", name)
		}
		toRoot := strings.Repeat(".", strings.Count(name, "/"))
		made[name] = fmt.Appendf(nil, "%s\nfrom %s_open_enum import OpenEnum as Enum\n%s", before, toRoot, after)
		root, _, _ := strings.Cut(name, "/")
		made[path.Join(root, "_open_enum.py")] = openEnumModule
	}
	return nil
}
