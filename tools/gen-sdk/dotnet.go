package main

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"net/http"

	dotnet "github.com/pulumi/pulumi-dotnet/pulumi-language-dotnet/v3/codegen"
	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// dotnetPackage generates the .NET SDK offline. The generator always downloads a NuGet icon with the default HTTP client.
func dotnetPackage(_ *schema.PackageSpec, pkg *schema.Package) (map[string][]byte, error) {
	http.DefaultClient.Transport = blankIcon{}
	defer func() { http.DefaultClient.Transport = nil }()
	return dotnet.GeneratePackage("pulumi-language-dotnet", pkg, nil, nil)
}

// blankIcon responds to every request with a transparent image.
type blankIcon struct{}

func (blankIcon) RoundTrip(*http.Request) (*http.Response, error) {
	var body bytes.Buffer
	if err := png.Encode(&body, image.NewRGBA(image.Rect(0, 0, 64, 64))); err != nil {
		return nil, err
	}
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(&body)}, nil
}
