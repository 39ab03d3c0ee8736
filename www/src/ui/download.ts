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

const STEM_MAX = 48;

/** Prefixes a file's name with the letters and digits of a title, as in `Homework-3-script.txt`. */
export function fileName(title: string, name: string): string {
  const words = title.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  const stem = [...words.join("-")].slice(0, STEM_MAX).join("").replace(/-$/, "");
  return stem ? `${stem}-${name}` : name;
}
