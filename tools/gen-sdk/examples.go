package main

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// synthesizedTitle marks an example that the generator derived from the schema, not one in cf-schemas/examples.
const synthesizedTitle = "Required inputs"

var (
	examplesSection = regexp.MustCompile(`(?s)\{\{% examples %\}\}.*?\{\{% /examples %\}\}\n*`)
	yamlExample     = regexp.MustCompile("(?s)### ([^\n]*)\n.*?(```yaml\n(.*?\n)```)")
)

// translation is a package whose examples are in one SDK language.
type translation struct {
	spec *schema.PackageSpec
	// programs holds each example in a directory named after its resource.
	programs files
	// failures lists the written examples that were omitted.
	failures []error
}

// translate replaces each YAML example, which the generators would drop, and removes those that it cannot convert.
func translate(spec *schema.PackageSpec, l language) translation {
	translated := *spec
	translated.Resources = maps.Clone(spec.Resources)
	result := translation{spec: &translated, programs: files{}}
	for _, token := range slices.Sorted(maps.Keys(spec.Resources)) {
		resource := spec.Resources[token]
		resource.Description = examplesSection.ReplaceAllStringFunc(resource.Description, func(section string) string {
			match := yamlExample.FindStringSubmatch(section)
			if match == nil {
				return section
			}
			written, fence, program := match[1] != synthesizedTitle, match[2], match[3]
			if !written && !l.synthesizedExamples {
				return ""
			}
			code, err := l.convert(spec, program)
			if err != nil {
				if written {
					result.failures = append(result.failures, fmt.Errorf("no %s example for %s: %w", l.name, token, err))
				}
				return ""
			}
			directory := strings.ReplaceAll(strings.TrimPrefix(token, spec.Name+":"), ":", "_")
			result.programs[path.Join(directory, l.mainFile)] = []byte(code)
			return strings.Replace(section, fence, "```"+l.fence+"\n"+code+"```", 1)
		})
		translated.Resources[token] = resource
	}
	return result
}
