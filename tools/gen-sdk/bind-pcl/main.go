// Command bind-pcl binds PCL projects as `pulumi convert --strict` does, and generates programs from them with Pulumi's
// own generators. It loads the package schema once for all projects and needs no language plugin.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
)

const usage = `usage: bind-pcl --schema FILE [--languages import,pcl,python,nodejs,go] [--json] DIRECTORY...

Binds the project in each DIRECTORY, and writes it in each language but pcl to DIRECTORY.LANGUAGE.
Prints the diagnostics and fails on errors. With --json, prints one line per project and language instead.
The language import first writes DIRECTORY/main.pp, as "pulumi import" does for the state in DIRECTORY/resource.json.
`

var errFindings = errors.New("some projects have errors")

// result is the outcome for one project in one language.
type result struct {
	Directory string   `json:"directory"`
	Language  string   `json:"language"`
	Errors    []string `json:"errors,omitempty"`
	Warnings  []string `json:"warnings,omitempty"`
}

func main() {
	flag.Usage = func() { fmt.Fprint(os.Stderr, usage) }
	schemaFile := flag.String("schema", "", "")
	languages := flag.String("languages", "pcl", "")
	asJSON := flag.Bool("json", false, "")
	flag.Parse()
	if *schemaFile == "" || flag.NArg() == 0 {
		flag.Usage()
		os.Exit(2)
	}
	if err := run(*schemaFile, strings.Split(*languages, ","), flag.Args(), *asJSON, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "bind-pcl:", err)
		os.Exit(1)
	}
}

func run(schemaFile string, languages, directories []string, asJSON bool, stdout io.Writer) error {
	spec, err := readSpec(schemaFile, directories)
	if err != nil {
		return err
	}
	var failure error
	for _, language := range languages {
		// Generators modify the package, so each language gets its own.
		target, err := newTarget(language, spec)
		if err != nil {
			return err
		}
		for _, directory := range directories {
			outcome := target.convert(directory)
			if asJSON {
				if err := json.NewEncoder(stdout).Encode(outcome); err != nil {
					return err
				}
				continue
			}
			outcome.print(stdout)
			if len(outcome.Errors) > 0 {
				failure = errFindings
			}
		}
	}
	return failure
}

func (r result) print(stdout io.Writer) {
	for _, message := range r.Errors {
		fmt.Fprintf(stdout, "%s (%s): error: %s\n", r.Directory, r.Language, message)
	}
	for _, message := range r.Warnings {
		fmt.Fprintf(stdout, "%s (%s): warning: %s\n", r.Directory, r.Language, message)
	}
}
