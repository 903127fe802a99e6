package main

import (
	"bytes"
	"cmp"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"

	"github.com/pulumi/pulumi/pkg/v3/codegen/schema"
)

// javaPackage generates the Java SDK. It adds the version file that Gradle would write, so that other build tools work too.
func javaPackage(spec *schema.PackageSpec, pkg *schema.Package) (map[string][]byte, error) {
	versioned := *spec
	versioned.Version = pkg.Version.String()
	made, err := genJava(&versioned, "")
	if err != nil {
		return nil, err
	}
	made[path.Join("src/main/resources/com", cmp.Or(spec.Namespace, "pulumi"), spec.Name, "version.txt")] = []byte(versioned.Version)
	return made, nil
}

// genJava converts a PCL program to Java, or generates the SDK if program is empty.
// It runs tools/gen-java, which it finds in $GEN_JAVA or beside this executable.
func genJava(spec *schema.PackageSpec, program string) (files, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	encoded, err := json.Marshal(spec)
	if err != nil {
		return nil, err
	}
	request := struct {
		Schema  []byte
		Program string
	}{encoded, program}
	var stdin, stdout, stderr bytes.Buffer
	if err := gob.NewEncoder(&stdin).Encode(request); err != nil {
		return nil, err
	}
	command := exec.Command(cmp.Or(os.Getenv("GEN_JAVA"), filepath.Join(filepath.Dir(self), "gen-java")))
	command.Stdin, command.Stdout, command.Stderr = &stdin, &stdout, &stderr
	if err := command.Start(); err != nil {
		return nil, fmt.Errorf("%w; build it with `scripts/tools.sh gen-java`", err)
	}
	if err := command.Wait(); err != nil {
		return nil, fmt.Errorf("gen-java: %w: %s", err, bytes.TrimSpace(stderr.Bytes()))
	}
	var made files
	err = gob.NewDecoder(&stdout).Decode(&made)
	return made, err
}
