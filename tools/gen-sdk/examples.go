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

var (
	examplesSection = regexp.MustCompile(`(?s)\{\{% examples %\}\}.*?\{\{% /examples %\}\}\n*`)
	yamlExample     = regexp.MustCompile("(?s)```yaml\n(.*?\n)```")
)

// translation is a package whose examples are in one SDK language.
type translation struct {
	spec *schema.PackageSpec
	// programs holds each distinct example in a directory named after its first resource.
	programs files
	// failures lists the examples that were omitted.
	failures []error
}

// translate replaces each YAML example, which the generators would drop, and removes those that it cannot convert.
func translate(spec *schema.PackageSpec, l language) translation {
	translated := *spec
	translated.Resources = maps.Clone(spec.Resources)
	result := translation{spec: &translated, programs: files{}}
	// Several resources can show the same program.
	converted := map[string]string{}
	for _, token := range slices.Sorted(maps.Keys(spec.Resources)) {
		resource := spec.Resources[token]
		resource.Description = examplesSection.ReplaceAllStringFunc(resource.Description, func(section string) string {
			match := yamlExample.FindStringSubmatch(section)
			if match == nil {
				return section
			}
			fence, program := match[0], match[1]
			code, isConverted := converted[program]
			if !isConverted {
				var err error
				if code, err = l.convert(spec, program); err != nil {
					result.failures = append(result.failures, fmt.Errorf("no %s example for %s: %w", l.name, token, err))
					return ""
				}
				converted[program] = code
				directory := strings.ReplaceAll(strings.TrimPrefix(token, spec.Name+":"), ":", "_")
				result.programs[path.Join(directory, l.mainFile)] = []byte(code)
			}
			return strings.Replace(section, fence, "```"+l.fence+"\n"+code+"```", 1)
		})
		translated.Resources[token] = resource
	}
	return result
}
