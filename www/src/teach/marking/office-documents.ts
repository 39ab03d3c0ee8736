// Extracts the text of XLSX, DOCX, ODS and ODT files. A row of a table becomes a line with tabs.
import { parseXml, type XmlDocument, XmlElement, XmlText } from "@rgrove/parse-xml";

import { quoteCell } from "../../ui/csv-encoding";
import { type SizeBudget, LimitError, TEXT_SIZE_MAX } from "./size-budget";
import type { Member } from "./zip";

/** `name` is the name of a worksheet, and empty for another document. */
export type Part = { name: string; text: string };
type Parent = XmlDocument | XmlElement;

/** The number of rows in an Excel worksheet. */
const ROW_MAX = 2 ** 20;
/** The last cell of a row is repeated up to the edge of the sheet. */
const REPEATS_MAX = 40;
/** A longer cell is written once, so that repeats cannot multiply a document's size. */
const REPEATED_LENGTH_MAX = 100;

const localName = (name: string): string => name.slice(name.indexOf(":") + 1);

function descendants(parent: Parent | undefined, name: string): XmlElement[] {
  return (parent?.children ?? []).flatMap((child) => {
    if (!(child instanceof XmlElement)) return [];
    return localName(child.name) === name ? [child] : descendants(child, name);
  });
}

/** A cell with a quote is quoted as in CSV, so that the quote does not join lines. */
function cellText(text: string): string {
  const line = text.replace(/[\t\r\n]+/g, " ").trim();
  return line.includes('"') ? quoteCell(line) : line;
}

function textOf(parent: Parent): string {
  const parts = parent.children.map((child) => {
    if (!(child instanceof XmlElement)) return child instanceof XmlText ? child.text : "";
    const name = localName(child.name);
    // Phonetic guides and tracked deletions are not part of the text.
    if (name === "rPh" || name === "del") return "";
    if (name === "tc" || name === "table-cell") {
      // OpenDocument stores equal neighbors, such as empty cells, once.
      const text = cellText(textOf(child));
      const count = Number(child.attributes["table:number-columns-repeated"]) || 1;
      const repeated = text.length > REPEATED_LENGTH_MAX ? "" : text;
      return `${text}\t` + `${repeated}\t`.repeat(Math.min(Math.max(count, 1), REPEATS_MAX) - 1);
    }
    return (
      textOf(child) + (["p", "br", "line-break", "tr", "table-row"].includes(name) ? "\n" : "")
    );
  });
  return parts.join("");
}

/** Returns 0 for column A, and -1 if the cell does not name its column. */
function columnOf({ attributes }: XmlElement): number {
  const letters = /^[A-Z]{1,2}(?=\d)/.exec(attributes["r"] ?? "")?.[0] ?? "";
  return [...letters].reduce((number, letter) => 26 * number + parseInt(letter, 36) - 9, 0) - 1;
}

/** Returns the digits to which each cell style pads a number, as the format `0000000` does for ids. */
function paddingsOf(styles: XmlDocument | undefined): number[] {
  const formats = new Map(
    descendants(styles, "numFmt").map(({ attributes }) => [
      attributes["numFmtId"],
      attributes["formatCode"],
    ]),
  );
  return descendants(descendants(styles, "cellXfs")[0], "xf").map(
    ({ attributes }) => /^0+$/.exec(formats.get(attributes["numFmtId"]) ?? "")?.[0].length ?? 0,
  );
}

function valueOf(
  cell: XmlElement,
  strings: readonly string[],
  paddings: readonly number[],
): string {
  const type = cell.attributes["t"] ?? "n";
  const value = descendants(cell, type === "inlineStr" ? "is" : "v")
    .map(textOf)
    .join("");
  if (type === "s") return strings[Number(value)] ?? "";
  if (type !== "n" || value === "") return value;

  // A long student id may be stored as 2.023001E9.
  const number = String(Number(value));
  const digits = paddings[Number(cell.attributes["s"])] ?? 0;
  return /^\d+$/.test(number) ? number.padStart(digits, "0") : number;
}

/** Returns null if the archive is not an office document. Throws if it is a damaged one. */
export async function officeText(
  members: readonly Member[],
  budget: SizeBudget,
): Promise<Part[] | null> {
  async function parse(name: string): Promise<XmlDocument | undefined> {
    const member = members.find((one) => one.name === name);
    if (member && member.size > TEXT_SIZE_MAX) throw new LimitError();
    budget.spend(0, member?.size ?? 0);
    return member && parseXml(await (await member.read()).text());
  }

  const isOpenDocument = members.some(({ name }) => name === "mimetype");
  const document = await parse(isOpenDocument ? "content.xml" : "word/document.xml");
  if (document) return [{ name: "", text: textOf(document) }];
  const workbook = await parse("xl/workbook.xml");
  if (!workbook) return null;

  const strings = descendants(await parse("xl/sharedStrings.xml"), "si").map(textOf);
  const paddings = paddingsOf(await parse("xl/styles.xml"));
  const relations = descendants(await parse("xl/_rels/workbook.xml.rels"), "Relationship");
  // A shared string can be used any number of times, so the text needs a limit of its own.
  let length = 0;
  function counted(text: string): string {
    length += text.length;
    if (length > TEXT_SIZE_MAX) throw new LimitError();
    return text;
  }
  const parts: Part[] = [];
  const seen = new Set<string>();
  for (const { attributes } of descendants(workbook, "sheet")) {
    const id = Object.entries(attributes).find(([name]) => localName(name) === "id")?.[1];
    const target = relations.find((one) => one.attributes["Id"] === id)?.attributes["Target"] ?? "";
    const sheet = await parse(target.startsWith("/") ? target.slice(1) : `xl/${target}`);
    if (!sheet || seen.has(target)) throw new Error(`invalid worksheet "${target}"`);
    seen.add(target);
    const lines: string[] = [];
    for (const row of descendants(sheet, "row")) {
      const number = Math.min(Number(row.attributes["r"]) || 0, ROW_MAX);
      // A worksheet leaves out its empty cells, but the others must stay in their columns.
      const cells: string[] = [];
      for (const cell of descendants(row, "c"))
        cells[Math.max(columnOf(cell), cells.length)] = cellText(
          counted(valueOf(cell, strings, paddings)),
        );
      lines[Math.max(number - 1, lines.length)] = `${cells.join("\t")}\t`;
    }
    counted("\n".repeat(lines.length));
    parts.push({ name: attributes["name"] ?? "", text: lines.join("\n") });
  }
  return parts;
}
