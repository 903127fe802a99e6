// Gives each block of code a button that copies it.
for (const code of document.querySelectorAll("pre > code")) {
  const button = Object.assign(document.createElement("button"), { className: "copy", textContent: "Copy" });
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(code.textContent ?? "");
      button.textContent = "Copied";
    } catch {
      // Browsers deny the clipboard to a remote page without HTTPS.
      getSelection()?.selectAllChildren(code);
      button.textContent = "Selected";
    }
  });
  code.parentElement?.before(button);
}
