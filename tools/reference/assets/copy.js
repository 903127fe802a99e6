// Gives each block of code a button that copies it.
for (const code of document.querySelectorAll("pre > code")) {
  const button = Object.assign(document.createElement("button"), { className: "copy", textContent: "Copy" });
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let reset;
  button.addEventListener("click", async () => {
    try {
      // With its line break, a pasted command could run before its placeholders are replaced.
      await navigator.clipboard.writeText(code.matches(".language-sh") ? code.textContent.trimEnd() : code.textContent);
      button.textContent = "Copied";
    } catch {
      // Browsers deny the clipboard to a remote page without HTTPS.
      getSelection()?.selectAllChildren(code);
      button.textContent = "Selected";
    }
    clearTimeout(reset);
    reset = setTimeout(() => (button.textContent = "Copy"), 2000);
  });
  code.parentElement?.before(button);
}
