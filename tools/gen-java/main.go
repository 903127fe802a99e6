// Command gen-java runs Pulumi's Java generators for gen-sdk.
// It reads a gob-encoded request from stdin and writes the generated files to stdout, as a gob-encoded map.
package main

import (
	"encoding/gob"
	"encoding/json"
	"fmt"
	"os"

	"github.com/pulumi/pulumi-java/pkg/codegen/java"
	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// library is the SDK's dependency. tools/check-sdk/java/pom.xml has the same version.
const library = "com.pulumi:pulumi:1.36.1"

type request struct {
	// Schema is a package schema in JSON, which gen-sdk has validated.
	Schema []byte
	// Program is PCL to convert. If it is empty, the result is the package's SDK.
	Program string
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	var req request
	if err := gob.NewDecoder(os.Stdin).Decode(&req); err != nil {
		return fmt.Errorf("invalid request: %w; use `make sdk SDK=java`", err)
	}
	// The generator prints warnings to stdout.
	result := os.Stdout
	os.Stdout = os.Stderr
	files, err := generate(req)
	if err != nil {
		return err
	}
	return gob.NewEncoder(result).Encode(files)
}

func generate(req request) (map[string][]byte, error) {
	var spec schema.PackageSpec
	if err := json.Unmarshal(req.Schema, &spec); err != nil {
		return nil, err
	}
	pkg, err := schema.ImportSpec(spec, nil, schema.NewNullLoader(), schema.ValidationOptions{AllowDanglingReferences: true})
	if err != nil {
		return nil, err
	}
	if req.Program != "" {
		return convert(req.Program, pkg)
	}
	return java.GeneratePackage("pulumi-language-java", pkg, nil, map[string]string{"pulumi": library}, false, false)
}
