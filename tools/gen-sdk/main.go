// Command gen-sdk generates the Python, Node, Go, Java and .NET SDKs with the same generators as
// `pulumi package gen-sdk`, without needing language plugins.
// It fails on binder diagnostics, dangling references, duplicate Go declarations
// and, optionally, an exceeded size budget.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/blang/semver"
)

const usage = `usage: gen-sdk python|nodejs|go|java|dotnet|all --schema FILE --out FOLDER --version X.Y.Z [--check-budget] [--examples FOLDER]

Writes OUT/LANGUAGE, and for Go also OUT/go.mod, as the published module is laid out.
--examples also writes the examples to FOLDER/LANGUAGE, and fails if one cannot be converted.
`

// options holds the command-line arguments.
type options struct {
	languages   []language
	schema, out string
	examples    string
	version     semver.Version
	checkBudget bool
}

func main() {
	var err error
	if name, isHost := strings.CutPrefix(filepath.Base(os.Args[0]), hostPrefix); isHost {
		err = serve(name, os.Stdout)
	} else {
		err = run(os.Args[1:], os.Stdout, os.Stderr)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "gen-sdk:", err)
		if errors.Is(err, errUsage) {
			os.Exit(2)
		}
		os.Exit(1)
	}
}

func run(args []string, stdout io.Writer, stderr *os.File) error {
	options, err := parse(args, stderr)
	if err != nil {
		return err
	}
	progress := newProgress(stderr)
	defer progress.clear()
	progress.show("reading " + options.schema)
	spec, err := readSpec(options.schema)
	if err != nil {
		return err
	}
	escapeText(spec)
	var exceeded []error
	for _, language := range options.languages {
		progress.show("converting the examples to " + language.name)
		translated := translate(spec, language)
		progress.clear()
		if err := reportExamples(translated, options.examples, language, stderr); err != nil {
			return err
		}
		progress.show("binding the schema for " + language.name)
		// A fresh package each time, since generators rename enum members in place.
		pkg, findings, err := bind(translated.spec, options.version)
		if err != nil {
			return err
		}
		if len(findings) > 0 {
			progress.clear()
			return fmt.Errorf("%s: %w", options.schema, findingsError(findings))
		}
		progress.show("generating " + language.name)
		made, err := language.run(translated.spec, pkg)
		if err != nil {
			return err
		}
		progress.show("writing " + language.name)
		if err := write(options.out, language, made); err != nil {
			return err
		}
		progress.clear()
		size := measure(made)
		fmt.Fprint(stdout, size.report(language.name))
		if options.checkBudget {
			exceeded = append(exceeded, size.exceeds(language.name))
		}
	}
	return errors.Join(exceeded...)
}

// reportExamples warns about omitted examples. Given a folder, it writes the examples there and requires every one.
func reportExamples(translated translation, folder string, l language, stderr io.Writer) error {
	if folder != "" {
		return errors.Join(append(translated.failures, writeFiles(filepath.Join(folder, l.name), translated.programs))...)
	}
	for _, failure := range translated.failures {
		// A slim SDK is expected to lack the services of some examples.
		if !errors.Is(failure, errNotInPackage) {
			fmt.Fprintln(stderr, "gen-sdk: warning:", failure)
		}
	}
	return nil
}

var errUsage = errors.New("wrong arguments")

func parse(args []string, stderr io.Writer) (options, error) {
	var parsed options
	flags := flag.NewFlagSet("gen-sdk", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.Usage = func() { fmt.Fprint(stderr, usage) }
	flags.StringVar(&parsed.schema, "schema", "", "")
	flags.StringVar(&parsed.out, "out", "", "")
	flags.StringVar(&parsed.examples, "examples", "", "")
	version := flags.String("version", "", "")
	flags.BoolVar(&parsed.checkBudget, "check-budget", false, "")
	if len(args) == 0 {
		flags.Usage()
		return options{}, fmt.Errorf("%w: no language", errUsage)
	}
	if err := flags.Parse(args[1:]); err != nil {
		return options{}, fmt.Errorf("%w: %w", errUsage, err)
	}
	if parsed.schema == "" || parsed.out == "" || flags.NArg() > 0 {
		flags.Usage()
		return options{}, fmt.Errorf("%w: --schema and --out are required, and extra arguments are not allowed", errUsage)
	}
	var err error
	if parsed.languages, err = selectLanguages(args[0]); err != nil {
		return options{}, fmt.Errorf("%w: %w", errUsage, err)
	}
	if parsed.version, err = semver.Parse(*version); err != nil {
		return options{}, fmt.Errorf("%w: --version %q: %w", errUsage, *version, err)
	}
	parsed.out = filepath.Clean(parsed.out)
	return parsed, nil
}
