package main

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// shownFailures limits the output, because one generator bug can cause thousands of failures.
const shownFailures = 50

// example is one program of a resource's description.
type example struct {
	token string
	// Counted from 1 within the description.
	number int
	yaml   string
}

func (e example) name() string { return fmt.Sprintf("%s, example %d", e.token, e.number) }

// failure holds the diagnostics of an example.
type failure struct {
	name     string
	findings []string
}

// collect returns the examples of all resources in order of token.
func collect(spec *schema.PackageSpec) []example {
	var examples []example
	for _, token := range slices.Sorted(maps.Keys(spec.Resources)) {
		for index, yaml := range fences(spec.Resources[token].Description) {
			examples = append(examples, example{token, index + 1, yaml})
		}
	}
	return examples
}

// fences returns the contents of the blocks of YAML in a Markdown text.
func fences(markdown string) []string {
	const opening, closing = "```yaml\n", "\n```"
	var found []string
	for {
		_, rest, ok := strings.Cut(markdown, opening)
		if !ok {
			return found
		}
		block, after, _ := strings.Cut(rest, closing)
		found = append(found, block+"\n")
		markdown = after
	}
}

func report(out io.Writer, failures []failure) {
	for index, failure := range failures {
		if index == shownFailures {
			fmt.Fprintf(out, "and %d more\n", len(failures)-index)
			return
		}
		fmt.Fprintln(out, failure.name)
		for _, finding := range failure.findings {
			fmt.Fprintln(out, "  "+finding)
		}
	}
}

// failed counts the resources with failures.
func failed(failures []failure) int {
	tokens := map[string]bool{}
	for _, failure := range failures {
		token, _, _ := strings.Cut(failure.name, ",")
		tokens[token] = true
	}
	return len(tokens)
}
