// Command pulumi-session runs several commands of the Pulumi CLI in one process. Starting the CLI takes four times as
// long as deploying a small stack, and the search of stack histories runs tens of thousands of commands.
//
// Each input line is a JSON array of arguments, such as ["up", "--yes", "--json"]. The command's output is followed
// by the line {"exit": {"error": MESSAGE}}, where the message is null after a success. Leading arguments of the form
// NAME=VALUE set environment variables for this and later commands, and an empty value removes one.
package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"os"
	"os/signal"
	"strings"

	"github.com/pulumi/pulumi/pkg/v3/cmd/pulumi/operations"
	"github.com/pulumi/pulumi/pkg/v3/cmd/pulumi/stack"
	"github.com/pulumi/pulumi/sdk/v3/go/common/util/cmdutil"
	"github.com/spf13/cobra"
)

func main() {
	cmdutil.DisableInteractive = true
	if err := cmdutil.SetGlobalColorization("never"); err != nil {
		log.Fatal(err)
	}
	// A Ctrl-C that arrives just after its command has ended must not end the process.
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var arguments []string
		if err := input.Decode(&arguments); errors.Is(err, io.EOF) {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		exit := map[string]any{"error": nil}
		if err := run(arguments); err != nil {
			exit["error"] = err.Error()
		}
		if err := output.Encode(map[string]any{"exit": exit}); err != nil {
			log.Fatal(err)
		}
	}
}

// run builds the commands anew, because they keep the values of their flags.
func run(arguments []string) error {
	for ; len(arguments) > 0 && strings.Contains(arguments[0], "="); arguments = arguments[1:] {
		if err := assign(arguments[0]); err != nil {
			return err
		}
	}
	root := &cobra.Command{Use: "pulumi", SilenceErrors: true, SilenceUsage: true}
	root.AddCommand(
		stack.NewStackCmd(),
		operations.NewPreviewCmd(),
		operations.NewUpCmd(),
		operations.NewRefreshCmd(),
		operations.NewDestroyCmd(),
	)
	root.SetArgs(arguments)
	return root.Execute()
}

func assign(assignment string) error {
	name, value, _ := strings.Cut(assignment, "=")
	if value == "" {
		return os.Unsetenv(name)
	}
	return os.Setenv(name, value)
}
