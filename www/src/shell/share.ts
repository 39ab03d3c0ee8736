// Links and files that leave the page.

/** The address of this page with a run's link (`#/lab/z1.…`) behind it. */
export const linkTo = (link: string): string => {
  const { origin, pathname } = window.location;
  return `${origin}${pathname}${link.startsWith("#") ? link : `#${link}`}`;
};

/** What shows a run's link inside another page, to be pasted there. */
export const embedOf = (link: string, title: string, language: string): string => {
  const address = new URL(link);
  address.search = `?embed&lang=${language}`;
  return `<iframe src="${address.href.replaceAll("&", "&amp;")}" title="${title}" width="800" height="450" style="border:0;max-width:100%" loading="lazy"></iframe>`;
};

/** True for a host that is another one on every computer. */
export const isLocal = (host: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(host);

/** Hands a file to the browser, which asks the reader or keeps it. */
export const save = (name: string, content: BlobPart, type = ""): void => {
  const url = URL.createObjectURL(new Blob([content], { type: type || (content instanceof Blob ? content.type : "") }));
  const anchor = document.createElement("a");
  anchor.href = url;
  anchor.download = name;
  anchor.click();
  setTimeout(() => URL.revokeObjectURL(url), 0);
};
