package main

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"

	"github.com/pulumi/pulumi/pkg/v3/codegen/pcl"
	"github.com/pulumi/pulumi/pkg/v3/importer"
	pkgresource "github.com/pulumi/pulumi/pkg/v3/resource"
	"github.com/pulumi/pulumi/sdk/v3/go/common/apitype"
	"github.com/pulumi/pulumi/sdk/v3/go/common/providers"
	"github.com/pulumi/pulumi/sdk/v3/go/common/resource"
)

// stateFile holds one imported resource, as `pulumi stack export` writes it, but with secrets as in an RPC.
const stateFile = "resource.json"

func isImported(directory string) bool {
	_, err := os.Stat(filepath.Join(directory, stateFile))
	return err == nil
}

// printImport writes the PCL that `pulumi import` passes to a language host for the resource in directory.
func printImport(directory string, loader *loader) error {
	text, err := os.ReadFile(filepath.Join(directory, stateFile))
	if err != nil {
		return err
	}
	var stored apitype.ResourceV3
	if err := json.Unmarshal(text, &stored); err != nil {
		return err
	}
	provider, err := providers.ParseReference(stored.Provider)
	if err != nil {
		return err
	}
	state := &pkgresource.State{
		Type:     stored.Type,
		URN:      stored.URN,
		Custom:   true,
		ID:       stored.ID,
		Provider: stored.Provider,
		Inputs:   resource.NewPropertyMapFromMapRepl(stored.Inputs, nil, secret),
	}
	write := func(_ io.Writer, program *pcl.Program) error {
		return os.WriteFile(filepath.Join(directory, "main.pp"), []byte(program.Source()["anonymous.pp"]), 0o644)
	}
	snapshot := []*pkgresource.State{{URN: provider.URN(), ID: provider.ID()}}
	return importer.GenerateLanguageDefinitions(io.Discard, loader, write, []*pkgresource.State{state}, snapshot, nil)
}

func secret(value any) (resource.PropertyValue, bool) {
	object, _ := value.(map[string]any)
	if object[resource.SigKey] != resource.SecretSig {
		return resource.PropertyValue{}, false
	}
	return resource.MakeSecret(resource.NewPropertyValueRepl(object["value"], nil, secret)), true
}
