// Renders one page of the manual as HTML, with links that work inside the lab.
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";

import { imageMeta } from "image-meta";
import { Parser, Renderer, type Token, type Tokens } from "marked";

import { routeOfPage, type Section } from "../../src/manual/docs/page.ts";
import { codeBlock, escapeHtml } from "./code.ts";
import { isHeaderRoute, labRouteOf } from "./lab-routes.ts";
import {
  englishOf,
  excerptSourceOf,
  isFile,
  readText,
  ROOT,
  type Target,
  targetOf,
  textOf,
} from "./markdown.ts";
import { idOf, isExample, pageAt, type Sources } from "./sources.ts";

export type Context = {
  sources: Sources;
  /** The address of the repository's files, or an empty string. */
  sourceUrl: string;
  pictureUrl: (path: string) => string;
};

/** On a phone, a table scrolls before it squeezes a cell with more characters than this. */
const LONG_CELL = 60;
const ALLOWED_TAG = /^<\/?(details|summary|kbd|br|sub|sup|code|b) ?\/?>$|^<\/a>$/;

const externalLink = (url: string, html: string): string =>
  `<a href="${escapeHtml(url)}" target="_blank" rel="noopener noreferrer">${html}</a>`;

class PageRenderer extends Renderer {
  readonly #path: string;
  readonly #context: Context;
  /** The file that the next code block is an excerpt of. */
  #excerptSource: string | undefined;
  #isInLink = false;

  constructor(path: string, context: Context) {
    super();
    this.#path = path;
    this.#context = context;
  }

  override heading(token: Tokens.Heading): string {
    const anchor = this.#context.sources.get(this.#path)?.headings.get(token)?.anchor ?? "";
    let html = this.parser.parseInline(token.tokens);
    if (token.depth > 1 && !html.includes("<a "))
      html = `<a href="${routeOfPage(idOf(this.#path), anchor)}">${html}</a>`;
    return `<h${token.depth} data-anchor="${anchor}" tabindex="-1">${html}</h${token.depth}>\n`;
  }

  /** Other tags appear as text. */
  override html({ text }: Tokens.HTML | Tokens.Tag): string {
    this.#excerptSource = excerptSourceOf(text);
    return text.replace(/<!--.*?-->/gs, "").replace(/<[^<>]*>?/g, (tag) => {
      const anchor = /^<a (?:id|name)="([^"]+)">$/.exec(tag)?.[1];
      if (anchor) return `<a data-anchor="${anchor}" tabindex="-1">`;
      return ALLOWED_TAG.test(tag) ? tag : escapeHtml(tag);
    });
  }

  override code({ text, lang = "" }: Tokens.Code): string {
    const path = this.#excerptSource;
    this.#excerptSource = undefined;
    const caption = path && this.#linkTo({ path, anchor: "" }, escapeHtml(path));
    return codeBlock(text, /^\w*/.exec(lang)?.[0] ?? "", caption);
  }

  override codespan(token: Tokens.Codespan): string {
    const html = super.codespan(token);
    return !this.#isInLink && isHeaderRoute(token.text)
      ? `<a href="${token.text}">${html}</a>`
      : html;
  }

  /** A paragraph that is only a link to an example shows that file. */
  override paragraph(token: Tokens.Paragraph): string {
    const [first, ...rest] = token.tokens;
    const target = first?.type === "link" && rest.length === 0 && targetOf(this.#path, first.href);
    // The header already has a link to the other language.
    if (target && target.path !== this.#path && idOf(target.path) === idOf(this.#path)) return "";
    if (!target || !isExample(target.path)) return super.paragraph(token);
    const { base, ext } = posix.parse(target.path);
    return codeBlock(readText(target.path), ext.slice(1), escapeHtml(base), base);
  }

  override table(token: Tokens.Table): string {
    return `<div data-scroller tabindex="0">${super.table(token)}</div>\n`;
  }

  override tablecell(token: Tokens.TableCell): string {
    const html = super.tablecell({ ...token, header: token.header && token.text !== "" });
    return textOf(token.tokens).length > LONG_CELL ? html.replace("<td", "<td data-long") : html;
  }

  /** The pictures of the READMEs would make zablab.html too large. */
  override image({ href, text }: Tokens.Image): string {
    const path = targetOf(this.#path, href)?.path;
    if (!path || !isFile(path) || !this.#path.startsWith("docs/")) return "";
    const { width, height } = imageMeta(readFileSync(join(ROOT, path)));
    const url = this.#context.pictureUrl(path);
    const html = `<img src="${url}" alt="${escapeHtml(text)}" width="${width}" height="${height}">`;
    return this.#isInLink ? html : `<button data-zoom aria-haspopup="dialog">${html}</button>`;
  }

  override link({ href, tokens }: Tokens.Link): string {
    this.#isInLink = true;
    const html = this.parser.parseInline(tokens);
    this.#isInLink = false;
    const target = targetOf(this.#path, href);
    return html && (target ? this.#linkTo(target, html) : externalLink(href, html));
  }

  #linkTo(target: Target, html: string): string {
    const { sources, sourceUrl } = this.#context;
    const { path, anchor } = target;
    const page = pageAt(sources, path);
    if (page)
      return `<a href="${routeOfPage(idOf(page), anchor)}"${this.#hreflang(page)}>${html}</a>`;
    const route = labRouteOf(target);
    if (route) return `<a href="${route}">${html}</a>`;
    if (sourceUrl) return externalLink(`${sourceUrl}/${path}${anchor && `#${anchor}`}`, html);
    // With nowhere to link to, the reader still learns where the file is.
    if (html.includes(posix.basename(path)))
      return `<span title="${escapeHtml(path)}">${html}</span>`;
    return `${html} <small>(${escapeHtml(path).replaceAll("/", "/<wbr>")})</small>`;
  }

  /** Marks a link that asks for the other language. */
  #hreflang(page: string): string {
    const english = englishOf(this.#path);
    if (this.#path === english) return page === englishOf(page) ? "" : ' hreflang="zh-CN"';
    return page === english ? ' hreflang="en"' : "";
  }
}

/** Returns one section for each heading. Anything before the title joins the first section. */
export function render(path: string, context: Context): Section[] {
  const page = context.sources.get(path);
  const parser = new Parser({ renderer: new PageRenderer(path, context) });
  const blocks: Token[] = page?.blocks ?? [];
  const starts = blocks.flatMap((block, at) => {
    const heading = page?.headings.get(block);
    return heading ? { ...heading, at } : [];
  });
  if (starts.length === 0) throw new Error(`${path}: expected a heading`);
  return starts.map(({ depth, text, anchor, at }, index) => ({
    depth,
    title: text,
    anchor,
    html: parser.parse(blocks.slice(index === 0 ? 0 : at, starts[index + 1]?.at)),
  }));
}
