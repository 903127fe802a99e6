package main

import (
	"regexp"
	"strings"
)

var (
	goUntyped = strings.NewReplacer("pulumi.Any{", "pulumi.Any([]interface{}{", "]string{", "]interface{}{")

	csharpBareDictionary = regexp.MustCompile(`(?m)^( +)(\n +\{\n +\{ ")`)
	csharpFunctionInput  = regexp.MustCompile(`(\.Inputs\.Get\w+)InputArgs\b`)
)

// fixGoExample corrects what Pulumi's generator prints but Go rejects: a map passed to a function without inputs,
// pulumi.Any as the type of a list, and outputs in the string collections of an untyped input.
func fixGoExample(code string) string {
	lines := strings.Split(strings.ReplaceAll(code, "(ctx, map[string]interface{}{}, nil)", "(ctx)"), "\n")
	// The start of the line that closes the current untyped input, if any.
	closing := ""
	for index, line := range lines {
		if closing == "" && strings.Contains(line, " pulumi.Any") && strings.HasSuffix(line, "{") {
			closing = strings.TrimSuffix(line, strings.TrimLeft(line, "\t")) + "}"
		}
		if closing == "" {
			continue
		}
		lines[index] = goUntyped.Replace(line)
		if strings.HasPrefix(line, closing) {
			lines[index], closing = closing+"),", ""
		}
	}
	return strings.Join(lines, "\n")
}

// fixDotnetExample adds the type that Pulumi's generator omits for an object in an untyped list,
// and gives the nested inputs of a function the class name that they have in the SDK.
func fixDotnetExample(code string) string {
	code = csharpBareDictionary.ReplaceAllString(code, "${1}new Dictionary<string, object?>${2}")
	return csharpFunctionInput.ReplaceAllString(code, "${1}Args")
}
