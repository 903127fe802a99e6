//go:build tools

// Package tools names the programs that this module exists to build.
package tools

import (
	_ "github.com/pulumi/pulumi-yaml/cmd/pulumi-language-yaml"
	_ "github.com/pulumi/pulumi/pkg/v3/testing/pulumi-test-language"
)
