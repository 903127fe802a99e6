// Command typecheck type-checks single-file programs against the Go SDK.
// It skips the SDK's function bodies, so it takes seconds where `go build` takes minutes.
//
// Usage, in the parent directory: go run ./typecheck SDK_MODULE_FOLDER FILE...
package main

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

const sdkModule = "github.com/pulumi/pulumi-aws-native/sdk/"

// checker imports the SDK from source and other packages from the build cache.
type checker struct {
	sdk       string
	positions *token.FileSet
	compiled  types.Importer
	packages  map[string]*types.Package
}

func main() {
	log.SetFlags(0)
	if len(os.Args) < 3 {
		log.Fatal("usage: typecheck SDK_MODULE_FOLDER FILE...")
	}
	positions := token.NewFileSet()
	c := checker{os.Args[1], positions, importer.ForCompiler(positions, "gc", exportData), map[string]*types.Package{}}
	status := 0
	for _, program := range os.Args[2:] {
		if _, err := c.check("main", program); err != nil {
			log.Print(err)
			status = 1
		}
	}
	os.Exit(status)
}

func (c checker) Import(path string) (*types.Package, error) {
	folder, inSDK := strings.CutPrefix(path, sdkModule)
	if !inSDK {
		return c.compiled.Import(path)
	}
	if pkg, ok := c.packages[path]; ok {
		return pkg, nil
	}
	names, err := filepath.Glob(filepath.Join(c.sdk, folder, "*.go"))
	if err != nil || len(names) == 0 {
		return nil, fmt.Errorf("%s has no package %s", c.sdk, folder)
	}
	pkg, err := c.check(path, names...)
	c.packages[path] = pkg
	return pkg, err
}

func (c checker) check(path string, names ...string) (*types.Package, error) {
	var files []*ast.File
	for _, name := range names {
		file, err := parser.ParseFile(c.positions, name, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	config := types.Config{Importer: c, IgnoreFuncBodies: path != "main"}
	return config.Check(path, c.positions, files, nil)
}

func exportData(path string) (io.ReadCloser, error) {
	command := exec.Command("go", "list", "-trimpath", "-export", "-f", "{{.Export}}", path)
	command.Stderr = os.Stderr
	name, err := command.Output()
	if err != nil {
		return nil, err
	}
	return os.Open(strings.TrimSpace(string(name)))
}
