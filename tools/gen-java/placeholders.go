package main

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/pulumi/pulumi-java/pkg/codegen/java"
	"github.com/pulumi/pulumi/pkg/v3/codegen"
	"github.com/pulumi/pulumi/pkg/v3/codegen/hcl2/model"
	"github.com/pulumi/pulumi/pkg/v3/codegen/pcl"
	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// The printed first and last elements of a list that allOutputs has wrapped.
var (
	opening = regexp.MustCompile(`\s*"__all__",`)
	closing = regexp.MustCompile(`,\s*"__end__",\s*`)
)

// placeholders stand for code that the SDK requires but the program generator cannot print:
// enum constants, and typed lists and maps of outputs.
type placeholders struct {
	// replacements holds pairs of a quoted placeholder and its code.
	replacements []string
	imports      []string
}

// insertPlaceholders rewrites the inputs of a program's resources.
func insertPlaceholders(program *pcl.Program) *placeholders {
	p := &placeholders{}
	for _, node := range program.Nodes {
		if resource, ok := node.(*pcl.Resource); ok && resource.Schema != nil {
			for _, input := range resource.Inputs {
				input.Value = p.property(input.Value, input.Name, resource.Schema.InputProperties)
			}
		}
	}
	return p
}

// restore replaces the placeholders in printed code, and adds the imports.
func (p *placeholders) restore(code string) string {
	slices.Sort(p.imports)
	code = strings.Replace(code, "import java.", strings.Join(slices.Compact(p.imports), "")+"import java.", 1)
	code = closing.ReplaceAllString(opening.ReplaceAllString(code, "Output.all("), ")")
	return strings.NewReplacer(p.replacements...).Replace(code)
}

func (p *placeholders) property(value model.Expression, name string, properties []*schema.Property) model.Expression {
	for _, property := range properties {
		if property.Name == name {
			return p.value(value, codegen.UnwrapType(property.Type))
		}
	}
	return value
}

func (p *placeholders) value(value model.Expression, typ schema.Type) model.Expression {
	object, isObject := value.(*model.ObjectConsExpression)
	switch typ := typ.(type) {
	case *schema.EnumType:
		return p.constant(value, typ, "%s")
	case *schema.ArrayType:
		if list, ok := value.(*model.TupleConsExpression); ok {
			return p.list(list, codegen.UnwrapType(typ.ElementType))
		}
	case *schema.MapType:
		if isObject && codegen.UnwrapType(typ.ElementType) == schema.StringType && model.ContainsOutputs(value.Type()) {
			return p.mapOfOutputs(object)
		}
	case *schema.ObjectType:
		if isObject {
			for index, item := range object.Items {
				if key := stringLiteral(item.Key); key != nil {
					object.Items[index].Value = p.property(item.Value, key.Value.AsString(), typ.Properties)
				}
			}
		}
	}
	return value
}

func (p *placeholders) list(list *model.TupleConsExpression, typ schema.Type) model.Expression {
	if typ == schema.StringType && model.ContainsOutputs(list.Type()) {
		return p.allOutputs(list.Expressions, "")
	}
	for index, element := range list.Expressions {
		list.Expressions[index] = p.value(element, typ)
		// Builders have an overload for each side of a union, but not in a list.
		if union, ok := typ.(*schema.UnionType); ok {
			if enum, ok := codegen.UnwrapType(union.ElementTypes[0]).(*schema.EnumType); ok {
				p.imports = append(p.imports, "import com.pulumi.core.Either;\n")
				list.Expressions[index] = p.constant(element, enum, "Either.ofLeft(%s)")
			}
		}
	}
	return list
}

func (p *placeholders) mapOfOutputs(object *model.ObjectConsExpression) model.Expression {
	var values []model.Expression
	var entries []string
	for index, item := range object.Items {
		key := stringLiteral(item.Key)
		if key == nil {
			return object
		}
		values = append(values, item.Value)
		entries = append(entries, fmt.Sprintf("%q, values.get(%d)", key.Value.AsString(), index))
	}
	return p.allOutputs(values, ".applyValue(values -> Map.of("+strings.Join(entries, ", ")+"))")
}

// allOutputs returns a list that becomes `Output.all(values)`, followed by suffix.
func (p *placeholders) allOutputs(values []model.Expression, suffix string) model.Expression {
	elements := []model.Expression{newString("__all__")}
	for _, value := range values {
		if literal := stringLiteral(value); literal != nil {
			value = p.code(fmt.Sprintf("Output.of(%q)", literal.Value.AsString()))
		}
		elements = append(elements, value)
	}
	elements = append(elements, newString("__end__"), p.code(suffix))
	list := &model.TupleConsExpression{Syntax: &hclsyntax.TupleConsExpr{}, Expressions: elements}
	list.Typecheck(false)
	return list
}

// constant returns the enum member that has the given value, inserted into format.
func (p *placeholders) constant(value model.Expression, typ *schema.EnumType, format string) model.Expression {
	literal, token := stringLiteral(value), strings.Split(typ.Token, ":")
	module, class := strings.TrimSuffix(strings.ReplaceAll(token[0], "-", "")+"."+token[1], ".index"), token[2]
	for _, member := range typ.Elements {
		name, err := java.DocLanguageHelper{}.GetEnumName(member, class)
		if err == nil && literal != nil && member.Value == literal.Value.AsString() {
			p.imports = append(p.imports, fmt.Sprintf("import com.pulumi.%s.enums.%s;\n", module, class))
			return p.code(fmt.Sprintf(format, class+"."+name))
		}
	}
	return value
}

func (p *placeholders) code(code string) model.Expression {
	placeholder := fmt.Sprintf("__code%d__", len(p.replacements))
	p.replacements = append(p.replacements, strconv.Quote(placeholder), code)
	return newString(placeholder)
}

func newString(value string) model.Expression {
	return &model.LiteralValueExpression{Syntax: &hclsyntax.LiteralValueExpr{}, Value: cty.StringVal(value)}
}

// stringLiteral returns nil unless value is a constant string.
func stringLiteral(value model.Expression) *model.LiteralValueExpression {
	if template, ok := value.(*model.TemplateExpression); ok && len(template.Parts) == 1 {
		value = template.Parts[0]
	}
	if literal, ok := value.(*model.LiteralValueExpression); ok && literal.Value.Type() == cty.String {
		return literal
	}
	return nil
}
