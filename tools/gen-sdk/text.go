package main

import (
	"strings"

	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// wordJoiner is invisible, and separates characters that a compiler would read as one token.
const wordJoiner = "\u2060"

// inComment covers what the generators do not escape in a description. C# ends a comment at any line separator,
// Go rejects a byte order mark, and javac reads Unicode escapes even in comments.
var inComment = strings.NewReplacer(
	"\r\n", "\n", "\r", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n",
	"\x00", " ", "\ufeff", wordJoiner, `\u`, `\`+wordJoiner+"u",
)

// inDeprecation covers deprecation messages, which generators paste unescaped into comments and Python strings.
var inDeprecation = strings.NewReplacer("\n", " ", `"`, "'", `\`, `\`+wordJoiner, "*/", "*"+wordJoiner+"/")

// escapeText ensures that no description or deprecation message becomes code in any language.
func escapeText(spec *schema.PackageSpec) {
	escapeProperties(spec.Config.Variables)
	if spec.Provider != nil {
		escapeResource(spec.Provider)
	}
	for token, resource := range spec.Resources {
		escapeResource(&resource)
		spec.Resources[token] = resource
	}
	for token, typ := range spec.Types {
		escapeObject(&typ.ObjectTypeSpec)
		for index := range typ.Enum {
			escapeMember(&typ.Enum[index].Description, &typ.Enum[index].DeprecationMessage)
		}
		spec.Types[token] = typ
	}
	for token, function := range spec.Functions {
		escapeMember(&function.Description, &function.DeprecationMessage)
		escapeObject(function.Inputs)
		escapeObject(function.Outputs)
		if function.ReturnType != nil {
			escapeObject(function.ReturnType.ObjectTypeSpec)
		}
		spec.Functions[token] = function
	}
}

func escapeResource(resource *schema.ResourceSpec) {
	escapeMember(&resource.Description, &resource.DeprecationMessage)
	escapeProperties(resource.Properties)
	escapeProperties(resource.InputProperties)
}

func escapeObject(object *schema.ObjectTypeSpec) {
	if object != nil {
		object.Description = inComment.Replace(object.Description)
		escapeProperties(object.Properties)
	}
}

func escapeProperties(properties map[string]schema.PropertySpec) {
	for name, property := range properties {
		escapeMember(&property.Description, &property.DeprecationMessage)
		properties[name] = property
	}
}

func escapeMember(description, deprecation *string) {
	*description = inComment.Replace(*description)
	*deprecation = inDeprecation.Replace(inComment.Replace(*deprecation))
}
