package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// Strings that end a comment or a literal in some language.
var awkwardStrings = []string{
	`\u and no digits`, `\u002a\u002f`, `\\\u`, `\N \x \U`, "*/", "*\x00/", `"""`, `""""`, "'''", "`*/ \\u`", "${a}", "%s",
	"</summary> <b & ]]>", "@param {@code", "\n", "\r", "\u0085", "\u2028", "\u2029", "\ufeff", "\n```java\n*/ }\n```\n", `"`, `\`,
}

// Compilers or parsers by language. Generating the Go SDK already parses it.
var syntaxChecks = map[string]func(*testing.T, string) string{
	"python": checkPython,
	"nodejs": checkNodejs,
	"java": func(t *testing.T, folder string) string {
		setting(t, "CLASSPATH")
		return output(exec.Command("../check-sdk/java/compile.sh", folder, t.TempDir()))
	},
	"dotnet": func(t *testing.T, folder string) string {
		return output(exec.Command(setting(t, "CHECK_PYTHON"), "../check-sdk/dotnet/parse_csharp.py", folder))
	},
}

func TestTextNeverBecomesCode(t *testing.T) {
	for _, l := range languages {
		t.Run(l.name, func(t *testing.T) {
			spec := awkwardSpec()
			escapeText(spec)
			expect(t, l.name, "", sdkError(t, spec, l.name, syntaxChecks[l.name]))
		})
	}
}

func TestChecksRejectUnescapedText(t *testing.T) {
	for _, l := range languages {
		t.Run(l.name, func(t *testing.T) {
			check := syntaxChecks[l.name]
			if l.name == "java" {
				check = checkJavaWithUnescapedText
			}
			if sdkError(t, awkwardSpec(), l.name, check) == "" {
				t.Errorf("the %s SDK should be rejected", l.name)
			}
		})
	}
}

// Java's generator escapes all of these strings itself, so this adds a file in which one is not escaped.
func checkJavaWithUnescapedText(t *testing.T, folder string) string {
	source := []byte(`/** Text \u002a\u002f )] */ class Unescaped {}`)
	if err := os.WriteFile(filepath.Join(folder, "src/main/java/Unescaped.java"), source, 0o600); err != nil {
		t.Fatal(err)
	}
	return syntaxChecks["java"](t, folder)
}

// awkwardSpec uses each awkward string in every kind of description and deprecation message, and as an enum value.
func awkwardSpec() *schema.PackageSpec {
	spec := specWith([]schema.EnumValueSpec{member("A", "a")})
	spec.Functions = map[string]schema.FunctionSpec{}
	for index, awkward := range awkwardStrings {
		// The brackets are a syntax error outside of a comment or literal.
		text := "Text " + awkward + " )] " + awkward
		token := func(name string) string { return fmt.Sprintf("aws-native:sample:%s%d", name, index) }
		object := func(typ string) *schema.ObjectTypeSpec {
			return &schema.ObjectTypeSpec{Type: "object", Description: text, Properties: map[string]schema.PropertySpec{
				"setting": {TypeSpec: schema.TypeSpec{Ref: "#/types/" + token(typ)}, Description: text, DeprecationMessage: text},
			}}
		}
		spec.Types[token("Kind")] = schema.ComplexTypeSpec{
			ObjectTypeSpec: schema.ObjectTypeSpec{Type: "string", Description: text},
			// Java's generator prints control characters in Go's syntax, which javac rejects.
			Enum: []schema.EnumValueSpec{{Name: "A", Value: strings.ReplaceAll(text, "\x00", ""), Description: text, DeprecationMessage: text}},
		}
		spec.Types[token("Part")] = schema.ComplexTypeSpec{ObjectTypeSpec: *object("Kind")}
		spec.Resources[token("Item")] = schema.ResourceSpec{
			ObjectTypeSpec: *object("Part"), InputProperties: object("Part").Properties, DeprecationMessage: text,
		}
		spec.Functions[token("find")] = schema.FunctionSpec{
			Description: text, DeprecationMessage: text, Inputs: object("Kind"), Outputs: object("Part"),
		}
	}
	return spec
}
