// Command pulumi-session runs several commands of the Pulumi CLI in one process, because starting the CLI takes longer
// than deploying a small stack.
//
// Each input line is a JSON request. A command prints what the CLI would print. Then a NUL byte follows on both
// streams, and on standard output the exit code and another NUL.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/signal"

	"github.com/pulumi/pulumi/pkg/v3/cmd/pulumi/cmd"
	"github.com/pulumi/pulumi/pkg/v3/cmd/pulumi/config"
	"github.com/pulumi/pulumi/pkg/v3/cmd/pulumi/hints"
	"github.com/pulumi/pulumi/pkg/v3/cmd/pulumi/operations"
	"github.com/pulumi/pulumi/pkg/v3/cmd/pulumi/stack"
	"github.com/pulumi/pulumi/pkg/v3/cmd/pulumi/state"
	"github.com/pulumi/pulumi/pkg/v3/workspace"
	"github.com/pulumi/pulumi/sdk/v3/go/common/util/cmdutil"
	"github.com/pulumi/pulumi/sdk/v3/go/common/util/logging"
	"github.com/spf13/cobra"
)

type request struct {
	// Arguments are those after `pulumi`, such as ["up", "--yes"].
	Arguments []string
	// Environment has variables to set for this and later commands.
	Environment map[string]string
}

func main() {
	cmdutil.DisableInteractive = true
	must(cmdutil.SetGlobalColorization("never"))
	logging.InitLogging(false, 0, false)
	// A Ctrl-C that arrives just after its command has ended must not end the process.
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	requests := json.NewDecoder(os.Stdin)
	// A command that reads its input must not get the next request.
	var err error
	os.Stdin, err = os.Open(os.DevNull)
	must(err)
	for {
		var next request
		err := requests.Decode(&next)
		if errors.Is(err, io.EOF) {
			return
		}
		must(err)
		for name, value := range next.Environment {
			must(os.Setenv(name, value))
		}
		code := run(next.Arguments)
		fmt.Fprint(os.Stderr, "\x00")
		fmt.Printf("\x00%d\x00", code)
	}
}

// run builds the commands anew, because they keep the values of their flags. It returns the exit code.
func run(arguments []string) int {
	// No test reads the hints of the CLI, so they are never printed.
	unshown := hints.New()
	root := &cobra.Command{Use: "pulumi", SilenceErrors: true, SilenceUsage: true}
	root.AddCommand(
		config.NewConfigCmd(workspace.Instance),
		stack.NewStackCmd(),
		state.NewStateCmd(),
		operations.NewPreviewCmd(unshown),
		operations.NewUpCmd(unshown),
		operations.NewRefreshCmd(unshown),
		operations.NewDestroyCmd(unshown),
	)
	root.SetArgs(arguments)
	if err := root.Execute(); err != nil {
		cmd.DisplayErrorMessage(root.Context(), err, os.Stderr)
		return cmd.ExitCodeFor(err)
	}
	return 0
}

func must(err error) {
	if err != nil {
		log.New(os.Stderr, "pulumi-session: ", 0).Fatal(err)
	}
}
