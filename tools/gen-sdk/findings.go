package main

import (
	"fmt"
	"strings"
)

// shownFindings limits the output, because one schema bug can cause thousands of findings.
const shownFindings = 20

// findingsError counts the findings and lists the first few. findings must not be empty.
func findingsError(findings []string) error {
	shown := findings
	more := ""
	if len(findings) > shownFindings {
		shown = findings[:shownFindings]
		more = fmt.Sprintf("\n  and %d more", len(findings)-shownFindings)
	}
	return fmt.Errorf("validation failed (%d found):\n  %s%s", len(findings), strings.Join(shown, "\n  "), more)
}
