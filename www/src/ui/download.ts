/** Offers `content` to the user as a file. */
export function download(name: string, content: BlobPart, type = ""): void {
  const url = URL.createObjectURL(
    new Blob([content], { type: type || (content instanceof Blob ? content.type : "") }),
  );
  const anchor = document.createElement("a");
  anchor.href = url;
  anchor.download = name;
  anchor.click();
  setTimeout(() => URL.revokeObjectURL(url), 0);
}
