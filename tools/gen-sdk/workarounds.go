package main

import (
	"regexp"
	"strings"
)

var (
	goUntyped = strings.NewReplacer("pulumi.Any{", "pulumi.Any([]interface{}{", "]string{", "]interface{}{")

	csharpBareDictionary = regexp.MustCompile(`(?m)(^ +|var \w+ = |", )(\n +\{\n +\{ ")`)
	csharpTupleLambda    = regexp.MustCompile(`(?s)= values\.Item1;.*?\n +\}\)`)
	csharpAppliedResult  = regexp.MustCompile(`\.Apply\(get\w+Result => get\w+Result(\.\w+)\)`)
	csharpFunctionInput  = regexp.MustCompile(`(\.Inputs\.Get\w+)InputArgs\b`)
)

// fixGoExample corrects what Pulumi's generator prints but Go rejects: a map passed to a function without inputs,
// a plain map converted to pulumi.Map, pulumi.Any as the type of a list, and outputs in the string collections of an
// untyped input.
func fixGoExample(code string) string {
	code = strings.ReplaceAll(code, " pulumi.Map(", " pulumi.ToMap(")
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

// fixDotnetExample adds the type that Pulumi's generator omits for an object in a variable or an untyped collection,
// removes Apply from a function's result that a tuple has already resolved, and gives the nested inputs of a function
// the class name that they have in the SDK.
func fixDotnetExample(code string) string {
	code = csharpTupleLambda.ReplaceAllStringFunc(code, func(lambda string) string {
		return csharpAppliedResult.ReplaceAllString(lambda, "$1")
	})
	code = csharpBareDictionary.ReplaceAllString(code, "${1}new Dictionary<string, object?>${2}")
	return csharpFunctionInput.ReplaceAllString(code, "${1}Args")
}
