package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/pulumi/pulumi/pkg/v3/codegen/hcl2/syntax"
	"github.com/pulumi/pulumi/pkg/v3/codegen/pcl"
	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
	"github.com/pulumi/pulumi/sdk/v3/go/common/util/rpcutil"
	"github.com/pulumi/pulumi/sdk/v3/go/common/workspace"
	pulumirpc "github.com/pulumi/pulumi/sdk/v3/proto/go"
)

// hostPrefix starts the name under which the engine looks for a language host.
const hostPrefix = "pulumi-language-"

// host is the part of a language host that `pulumi import` and `pulumi convert` need to generate code.
// It cannot run programs. Tests link this binary as pulumi-language-python, so that they need no language plugin.
type host struct {
	pulumirpc.UnimplementedLanguageRuntimeServer
	language language
}

// serve announces the host's port and serves until the engine ends the process.
func serve(name string, stdout io.Writer) error {
	selected, err := selectLanguages(name)
	if err != nil {
		return err
	}
	if selected[0].program == nil {
		return fmt.Errorf("cannot act as a language host for %s; install %s%s", name, hostPrefix, name)
	}
	handle, err := rpcutil.ServeWithOptions(rpcutil.ServeOptions{Init: func(server *grpc.Server) error {
		pulumirpc.RegisterLanguageRuntimeServer(server, &host{language: selected[0]})
		return nil
	}})
	if err != nil {
		return err
	}
	fmt.Fprintln(stdout, handle.Port)
	return <-handle.Done
}

func (*host) GetPluginInfo(context.Context, *emptypb.Empty) (*pulumirpc.PluginInfo, error) {
	return &pulumirpc.PluginInfo{}, nil
}

func (*host) GetRequiredPackages(
	context.Context, *pulumirpc.GetRequiredPackagesRequest,
) (*pulumirpc.GetRequiredPackagesResponse, error) {
	return &pulumirpc.GetRequiredPackagesResponse{}, nil
}

func (h *host) GenerateProgram(
	_ context.Context, request *pulumirpc.GenerateProgramRequest,
) (*pulumirpc.GenerateProgramResponse, error) {
	loader, err := schema.NewLoaderClient(request.LoaderTarget)
	if err != nil {
		return nil, err
	}
	defer loader.Close()
	parser := syntax.NewParser()
	for path, source := range request.Source {
		if err := parser.ParseFile(strings.NewReader(source), path); err != nil {
			return nil, err
		}
	}
	program, diagnostics, err := pcl.BindProgram(parser.Files, schema.NewCachedLoader(loader), pcl.NonStrictBindOptions()...)
	if err := failure(err, diagnostics); err != nil {
		return nil, err
	}
	source, diagnostics, err := h.language.program(program)
	return &pulumirpc.GenerateProgramResponse{Source: source}, failure(err, diagnostics)
}

func (h *host) GenerateProject(
	_ context.Context, request *pulumirpc.GenerateProjectRequest,
) (*pulumirpc.GenerateProjectResponse, error) {
	var project workspace.Project
	if err := json.Unmarshal([]byte(request.Project), &project); err != nil {
		return nil, err
	}
	loader, err := schema.NewLoaderClient(request.LoaderTarget)
	if err != nil {
		return nil, err
	}
	defer loader.Close()
	program, diagnostics, err := pcl.BindDirectory(request.SourceDirectory, schema.NewCachedLoader(loader))
	if err := failure(err, diagnostics); err != nil {
		return nil, err
	}
	return &pulumirpc.GenerateProjectResponse{}, h.language.project(request.TargetDirectory, project, program)
}

// Link has nothing to do, but `pulumi convert` calls it even for a project without local packages.
func (*host) Link(context.Context, *pulumirpc.LinkRequest) (*pulumirpc.LinkResponse, error) {
	return &pulumirpc.LinkResponse{}, nil
}

func failure(err error, diagnostics hcl.Diagnostics) error {
	if err == nil && diagnostics.HasErrors() {
		return diagnostics
	}
	return err
}
