// Reading what an LMS exports: every row and file gets a status.
import { describe, expect, test } from "vitest";

import { readSubmissions } from "../../src/teach/marking/read-submissions";
import { ledgerOf } from "../../src/teach/marking/class-ledger";
import { explainStatus } from "../../src/teach/marking/row-statuses";
import {
  DEPTH_MAX,
  LINES_MAX,
  MIB,
  TEXT_SIZE_MAX,
  UNPACKED_SIZE_MAX,
} from "../../src/teach/marking/size-budget";
import { type Row, rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { encodeHandIn } from "../../src/teach/playlist/hand-in-code";
import { addressOf } from "../../src/teach/playlist/playlist-format";
import { t } from "../../src/i18n/t.svelte";
import { docxOf, xlsxOf, zipOf } from "../support/archives";
import { chooseEncodings } from "../support/encodings";
import { said } from "../support/wording";

const codeOf = (student: string, name = ""): string =>
  encodeHandIn({
    assignment: "abc",
    release: "0.1.0",
    student,
    name,
    answers: [{ version: "v", choices: ["kept"], reason: "a reason that makes the code long" }],
  });
const [ADA, LI] = [codeOf("007", "Ada Lovelace"), codeOf("2023001", "李明")];

/** The line length at which MIME wraps encoded text. */
const MIME_LINE_LENGTH = 76;
const LI_MING_IN_GBK = Buffer.from("c0eec3f7", "hex");
const LI_MING_IN_BIG5 = Buffer.from("a7f5a9fa", "hex");
/** The start of an OLE compound file, such as a binary .xls file. */
const OLE_HEADER = Buffer.from("d0cf11e00000", "hex");
/** The offset of the uncompressed size in an entry of a ZIP file's central directory. */
const ZIP_UNPACKED_SIZE_OFFSET = 24;

const wrap = (code: string, end: string): string =>
  code.replace(new RegExp(`.{${MIME_LINE_LENGTH}}`, "g"), `$&${end}`);
const entriesOf = (rows: readonly Row[]) => ledgerOf(rows).entries;
const summarizeRows = (rows: readonly Row[]): string[] =>
  entriesOf(rows).map(({ row, status }) => `${row.label}: ${status}`);
const readFile = (content: BlobPart, name = "export.zip") =>
  readSubmissions([new File([content], name)]);
const summarizeFile = async (content: BlobPart, name?: string) =>
  summarizeRows((await readFile(content, name)).rows);

describe("pasted text", () => {
  test.each([
    "<br>",
    "<br />\r\n",
    "</p><p>",
    '</p>\n<p dir=""ltr"">',
    "<wbr>",
    "&lt;br&gt;",
    "&nbsp;",
    "&amp;nbsp;",
    "&#8203;",
    "&#xA;",
    "\\n",
    "_x000D_\n",
    "\n> ",
  ])("can wrap a code with %j", (end) => {
    const text = `"007";"<p>${wrap(ADA, end)}</p>";"late"\r\n"008";""`;
    expect(summarizeRows(rowsOf(text))).toEqual(["007 · late: read", "008: none"]);
  });

  test("loses nothing between angle brackets that are not a tag", () => {
    const text = `if a<b then\nBob, absent\nAda <007@example.org> <${ADA}>`;
    expect(entriesOf(rowsOf(text)).map(({ status }) => status)).toEqual(["none", "none", "read"]);
  });

  test("has one row for a field with several lines, and for a wrapped damaged code", () => {
    const text = `7,"Hello &quot;Prof&quot;\n\n${ADA}\nthanks"\n\n${wrap(LI.slice(0, -9), "\n")}\nBob`;
    const rows = entriesOf(rowsOf(text)).map(({ row, status }) => [row.line, status]);
    expect(rows).toEqual([
      [1, "read"],
      [6, "damaged"],
      [text.split("\n").length, "none"],
    ]);
  });

  test.each([`"late`, `"late" or "ill`])(
    "has separate rows after the stray quote in %s",
    (note) => {
      for (const name of ["李明", `李"明"`]) {
        const rows = rowsOf(`007,${ADA},${note}\n2023001,${name},${LI}`);
        expect(rows.map(({ line, findings }) => [line, findings.length])).toEqual([
          [1, 1],
          [2, 1],
        ]);
      }
    },
  );

  test("does not take a quoted character for the delimiter", () => {
    expect(rowsOf(`1,"a;b"\n2,"c\n;\td"`).map(({ cells }) => cells)).toEqual([
      ["1", "a;b"],
      ["2", "c ; d"],
    ]);
  });

  test("attributes a code to its student's row, even after the copy", () => {
    const [copy, own] = entriesOf(rowsOf(`1007,Bob,${ADA}\n007,A.,${ADA}`));
    expect([copy?.status, own?.status]).toEqual(["copied", "read"]);
    expect(copy?.submissions[0]?.related).toEqual([own?.row]);
  });

  test("tells a namesake's copy from the same student in another export", () => {
    const rows = [
      ...rowsOf(`2023001,李明,${LI}\n2023002,李明,${LI}`),
      ...rowsOf(`李明,${LI}`, "b.csv"),
    ];
    expect(entriesOf(rows).map(({ status }) => status)).toEqual(["read", "copied", "repeated"]);
  });

  test("expects the student's id or name in a table, but not in a chat", () => {
    const link = `https://example.org/${addressOf({ use: "assignment", title: "", items: [] })}`;
    const rows = entriesOf(rowsOf(`${link}\n008\tBob\t${ADA}\n老师好，作业：${LI}`));
    expect(rows.map(({ status }) => status)).toEqual(["link", "mismatch", "read"]);
  });

  /** Returns the rows of student `n`. Half of the students hand in one valid code. */
  function handInsOf(n: number): [status: string, code: string][] {
    const own = codeOf(`S${n}`);
    switch (n % 10) {
      case 0:
        return [["copied", codeOf(`S${n - 1}`)]];
      case 1:
        return [["none", "-"]];
      case 2:
        return [
          ["read", own],
          ["repeated", own.toUpperCase()],
        ];
      case 3:
        return [["damaged", own.slice(0, -10)]];
      case 4:
        // The first digit of a code is the version of its format.
        return [["newer", own.replace("1", "2")]];
      default:
        return [["read", own]];
    }
  }

  test("of a class of 300 is accounted for row by row", () => {
    const expected = ["heading"];
    const lines = ["\ufeff学号;姓名;作业"];
    for (let n = 1; n <= 300; n += 1) {
      for (const [status, code] of handInsOf(n)) {
        lines.push(`"s${n}";"学生";"${wrap(code, "<br>\n")}"`);
        expected.push(status);
      }
    }
    expect(entriesOf(rowsOf(lines.join("\r\n"))).map(({ status }) => status)).toEqual(expected);
  });
});

describe("an export", () => {
  test("from Moodle names the student in the folder, not in a copied file's name", async () => {
    const zip = await zipOf({
      "Ada Lovelace_11_assignsubmission_onlinetext/onlinetext.html": `<!DOCTYPE html><html><body><p>${wrap(ADA, "<br>")}</p></body></html>`,
      "Ada Lovelace_11_assignsubmission_file/notes.pdf": "%PDF",
      "Bob_12_assignsubmission_file_/007-code.txt": ADA,
      "Eve_13_assignsubmission_file_photo.jpg": "",
      "__MACOSX/._x": "",
    });
    expect(await summarizeFile(zip)).toEqual([
      "Ada Lovelace_11: attachment",
      "Ada Lovelace_11: read",
      "Bob_12: copied",
      "Eve_13: unsupported",
    ]);
  });

  test("from Canvas and Blackboard names the student in each file", async () => {
    const canvas = await zipOf({
      "bob_LATE_12_99_007-code.txt": ADA,
      "lovelaceada_11_text.html": ADA,
    });
    expect(await summarizeFile(canvas)).toEqual(["bob_LATE_12: copied", "lovelaceada_11: read"]);
    const attempt = "HW_2023001_attempt_2026-03-01-10-00-00";
    const blackboard = await zipOf({ [`${attempt}.txt`]: "Name: 李明", [`${attempt}_a.txt`]: LI });
    expect(await summarizeFile(blackboard)).toEqual(["HW_2023001: attachment", "HW_2023001: read"]);
  });

  test("can have a folder or an archive for each student, with documents in it", async () => {
    const zip = await zipOf({
      "1班/": "",
      "1班/007/a.doc": `<?xml version="1.0"?><w:p><w:t>${wrap(ADA, "</w:t><w:t>")}</w:t></w:p>`,
      "1班/2023001-李明.zip": await zipOf({ "作业.docx": await docxOf(LI), "截图.png": "" }),
      "1班/2023002-王芳/": "",
      "1班/2023003.zip": "PK\x03\x04 truncated",
      "2班/2023004/2023001-code.txt": LI,
      "2班/2023005/code.txt": codeOf("2023005"),
    });
    expect(await summarizeFile(zip)).toEqual([
      "007: read",
      "2023001-李明.zip: read",
      "2023001-李明.zip: attachment",
      "2023002-王芳: none",
      "2023003.zip: unreadable",
      "2023004: copied",
      "2023005: read",
    ]);
  });

  test.each([
    ["李明", "GBK", LI_MING_IN_GBK],
    ["李明", "Big5", LI_MING_IN_BIG5],
    ["Müller", "CP437", Buffer.from("M\x81ller", "latin1")],
    ["李明", null, Buffer.from("李明")],
  ])("can have the name %s in %s, or else in undeclared UTF-8", async (name, encoding, bytes) => {
    const asked = chooseEncodings(encoding);
    const encodeText = (text: string) => new Uint8Array(Buffer.concat([bytes, Buffer.from(text)]));
    const zip = await zipOf({ 1: "", 2: "" }, { useUnicodeFileNames: false, encodeText });
    expect(await summarizeFile(zip)).toEqual([`${name}1: none`, `${name}2: none`]);
    expect(asked).toEqual(encoding ? ["export.zip"] : []);
  });

  test("in XLSX keeps its row numbers, and shows a copy although the text is stored once", async () => {
    const xlsx = await xlsxOf(
      `<row r="2"><c><v>2.023001E6</v></c><c t="s"><v>0</v></c></row>
      <row r="5"><c t="inlineStr"><is><t>王芳</t></is></c><c t="s"><v>0</v></c></row>
      <row><c><v>9</v></c><c/></row>`,
      [wrap(LI, "&lt;br&gt;\n")],
    );
    const { rows } = await readFile(xlsx, "a.xlsx");
    expect(summarizeRows(rows)).toEqual(["2023001: read", "王芳: copied", "9: none"]);
    expect(rows.map(({ line }) => line)).toEqual([2, 5, 6]);
  });

  test("can be an ODS file, or an .xls file that is HTML or UTF-16 text", async () => {
    const html = `<table><tr>\n<td>007</td>\n<td>${ADA}</td></tr><tr><td>008</td></tr></table>`;
    const xml = html
      .replaceAll("\n", "")
      .replaceAll("tr>", "t:table-row>")
      .replaceAll("td>", "t:table-cell>");
    for (const [content, name] of [
      [html, "a.xls"],
      [Buffer.from(`\ufeff"007"\t"${ADA}"\r\n"008"\t""`, "utf16le"), "a.xls"],
      [await zipOf({ mimetype: "", "content.xml": xml }), "a.ods"],
    ] as const)
      expect(await summarizeFile(content, name)).toEqual(["007: read", "008: none"]);
  });

  describe("without a readable code is listed by its name", () => {
    test("if it is empty", async () => {
      expect(await summarizeFile("", "李明.txt")).toEqual(["李明.txt: none"]);
    });

    test("if it has too many lines", async () => {
      expect(await summarizeFile("a\n".repeat(LINES_MAX + 1), "a.csv")).toEqual([
        "a.csv: tooLarge",
      ]);
    });

    test("if it is a binary .xls file", async () => {
      expect(await summarizeFile(OLE_HEADER, "a.xls")).toEqual(["a.xls: unsupported"]);
    });

    test("if it is a class list with a NUL byte, which the remark names", async () => {
      const list = `id,name,code\n007,Ada\0 Lovelace,${ADA}\n`;
      expect(await summarizeFile(list, "a.csv")).toEqual(["a.csv: binary"]);
      expect(explainStatus("binary", [])).toContain(t("rows.binary.about"));
    });

    test("if it has too many bytes", async () => {
      expect(await summarizeFile(new Uint8Array(TEXT_SIZE_MAX + 1), "a.txt")).toEqual([
        "a.txt: tooLarge",
      ]);
    });

    test("if it is encrypted", async () => {
      expect(await summarizeFile(await zipOf({ a: ADA }, { password: "x" }))).toEqual([
        "export.zip/a: unreadable",
      ]);
    });
  });
});

describe("a file that is not Unicode", () => {
  const listOf = (name: Buffer, file: string) =>
    new File(["Id,Name\r\n2023001,", new Uint8Array(name), "\r\n"], file);
  const handInOf = (file: string, ...codes: string[]) =>
    new File([new Uint8Array(LI_MING_IN_GBK), codes.join("\r\n")], file);

  test("has a question of its own if it is a class list", async () => {
    const asked = chooseEncodings("GBK", "Big5");
    const lists = [listOf(LI_MING_IN_GBK, "a.csv"), listOf(LI_MING_IN_BIG5, "b.csv")];
    const { rows, notes } = await readSubmissions(lists);
    expect(rows.map(({ cells }) => cells[1])).toEqual(["Name", "李明", "Name", "李明"]);
    expect(asked).toEqual(["a.csv", "b.csv"]);
    expect(notes).toEqual([
      t("mark.encoding", { encoding: "GBK", files: "a.csv" }),
      t("mark.encoding", { encoding: "Big5", files: "b.csv" }),
    ]);
  });

  test("needs no question for its code, and shares one with the other hand-ins", async () => {
    const asked = chooseEncodings("GBK");
    const { rows } = await readSubmissions([
      handInOf("a.txt", ADA),
      handInOf("b.txt", LI, LI),
      handInOf("c.txt", ADA, ADA),
    ]);
    expect(rows.flatMap(({ findings }) => findings)).toHaveLength(5);
    expect(asked).toEqual(["b.txt"]);
  });

  test("is left out if no encoding is chosen", async () => {
    chooseEncodings(null);
    const { rows, errors } = await readSubmissions([listOf(LI_MING_IN_BIG5, "a.csv")]);
    expect([rows, errors]).toEqual([[], [expect.stringContaining(t("input.no-encoding"))]]);
  });
});

describe("an archive", () => {
  const REFUSED = {
    rows: [],
    markings: [],
    notes: [],
    errors: [said("rows.refused", { size: 256 })],
  };

  /** Returns an archive of 1 MiB whose directory claims another size. */
  async function claiming(size: number): Promise<BlobPart> {
    const bytes = Buffer.from(await (await zipOf({ "a.txt": ADA.padEnd(MIB) })).arrayBuffer());
    bytes.writeUInt32LE(size, bytes.lastIndexOf("PK\x01\x02") + ZIP_UNPACKED_SIZE_OFFSET);
    return bytes;
  }

  test("is refused by its directory alone, also inside another archive", async () => {
    const large = await claiming(UNPACKED_SIZE_MAX + 1);
    expect(await readFile(large)).toEqual(REFUSED);
    expect(await readFile(await zipOf({ "a.txt": ADA, "b.zip": large }))).toEqual(REFUSED);
  });

  test("cannot unpack to more than it claims", async () => {
    expect(await summarizeFile(await claiming(1000))).toEqual(["export.zip/a.txt: unreadable"]);
  });

  test("is refused if it is nested too deeply", async () => {
    let zip = new Blob([ADA]);
    for (let depth = 0; depth < DEPTH_MAX; depth += 1) zip = await zipOf({ a: zip });
    expect(await summarizeFile(zip)).toEqual(["export.zip/a/a/a/a: read"]);
    expect(await readFile(await zipOf({ a: zip }))).toEqual(REFUSED);
  });

  test("is refused if it repeats a string too often", async () => {
    const rows = '<row><c t="s"><v>0</v></c></row>'.repeat(2000);
    expect(await readFile(await xlsxOf(rows, ["x".repeat(10_000)]))).toEqual(REFUSED);
  });
});
