// The teacher's class list: Moodle's worksheet in any language, and the list with its totals.
import { beforeEach, describe, expect, test } from "vitest";

import { classListsOf, formatClassList } from "../../src/teach/marking/class-list-csv";
import { appendRows, type Row, rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { withDistinctNames } from "../../src/teach/marking/same-file-name";
import { describeDefects } from "../../src/teach/marking/table-defects";
import { rememberAssigned } from "../../src/teach/playlist/drafts";
import { xlsxOf, xlsxOfTable, zipOf } from "../support/archives";
import { defined } from "../support/defined";
import { addFile, codeFor, HOMEWORK, markPage } from "../support/marking-page";
import { openTab } from "../support/tabs";
import { said } from "../support/wording";

beforeEach(() => {
  openTab();
  rememberAssigned(HOMEWORK);
});

const CODES = rowsOf(
  [
    codeFor(HOMEWORK, "0071234", { solved: "ab" }),
    codeFor(HOMEWORK, "202310010001", { solved: "" }),
    codeFor(HOMEWORK, "1003", { solved: "a", text: "Not marked yet" }),
  ].join("\n"),
);

/** Returns the first list without its byte-order mark, and with plain line breaks. */
async function withTotals(rows: readonly Row[], title = "HW"): Promise<string> {
  const { ledger, results } = await markPage(rows);
  const csv = formatClassList(defined(classListsOf(ledger, results)[0]), results, title);
  return csv.trim().replaceAll("\r\n", "\n");
}

describe("the class list with totals", () => {
  const WIDE = ",x".repeat(50);

  // Square brackets enclose what is added.
  test.each([
    "Id,Name[,HW]\n202310010001,王芳[,0]\n0071234,Ada[,2]\n1003,Bob[,]\n1004[,,]",
    'sep=;\n名单\n学号;姓名;备注[;HW]\n００７１２３４; Ada ;"<b>a</b>，""b""\nc &amp;"[;2]',
    'Student,ID,SIS User ID[,HW]\n    Points Possible,,[,]\n"Lovelace, Ada",11,0071234[,2]',
    'Numéro,Étudiant[,HW]\n="0071234",Ada[,2]\n1003,Bob[,]',
    "0071234,Ada[,2]\n1003,Bob[,]",
    "学号[,HW]\n0071234[,2]",
    `Id${WIDE}[,HW]\n0071234${WIDE}[,2]`,
  ])("adds one column to list %#, and changes nothing else", async (text) => {
    const list = await addFile("list.csv", text.replace(/\[.*?\]/g, ""));
    expect(await withTotals([...CODES, ...list])).toBe(text.replace(/[[\]]/g, ""));
  });

  test("makes no formula of a title or of a worksheet's text", async () => {
    const table = [
      ["Id", "Name", "Note"],
      ["0071234", '=A1&amp;"x"', "-"],
    ];
    const list = await addFile("list.xlsx", await xlsxOfTable(table));
    expect(await withTotals([...CODES, ...list], "@a,b")).toBe(
      `Id,Name,Note,"'@a,b"\n0071234,"'=A1&""x""",-,2`,
    );
  });

  test("keeps the zeros that a cell's format adds to an id", async () => {
    const styles =
      '<numFmt numFmtId="164" formatCode="0000000"/><cellXfs><xf/><xf numFmtId="164"/></cellXfs>';
    const sheet = '<row><c t="s"><v>0</v></c></row><row><c s="1"><v>71234</v></c></row>';
    const list = await addFile("list.xlsx", await xlsxOf(sheet, ["Id"], styles));
    expect(await withTotals([...CODES, ...list])).toBe("Id,HW\n0071234,2");
  });

  test("exists for each of two classes whose files have the same name", async () => {
    let rows = CODES;
    for (const students of ["0071234,Ada", "1003,Bob", "1004,Eve\n1003,Bob"]) {
      const added = await addFile("list.csv", `Id,Name\n${students}`);
      rows = appendRows(rows, withDistinctNames(rows, added));
    }
    const { ledger, results } = await markPage(rows);
    expect(classListsOf(ledger, results).map(({ file }) => file)).toEqual([
      "list (2).csv",
      "list.csv",
    ]);
    expect(await withTotals(rows)).toBe("Id,Name,HW\n1004,Eve,\n1003,Bob,");
  });

  test("is the latest copy of a file, also of one saved as Unicode text", async () => {
    const read = (rows: string) =>
      addFile("list.txt", Buffer.from(`\ufeffId\tName\r\n${rows}`, "utf16le"));
    const list = appendRows(await read("1004\tEve\r\n0071234\tAda"), await read("0071234\tAda"));
    expect(await withTotals([...CODES, ...list])).toBe("Id,Name,HW\n0071234,Ada,2");
  });
});

describe.each([
  ["Participant ", "Identifier,Full name,Email address,Status,Grade,Maximum grade"],
  ["参与人", "标识符,姓名,电子邮件地址,状态,成绩,最高成绩"],
  ["Teilnehmer/in", "ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung"],
  ["Participante", "Identificador,Nombre completo,Correo,Estado,Calificación,Calificación máxima"],
  ["Участник", "Идентификатор,Полное имя,Почта,Статус,Оценка,Максимальная оценка"],
])("Moodle's worksheet with %s", (word, heading) => {
  const lineOf = (name: string, at: number): string =>
    `${word}${71 + at},${name},202300${at}@x.org,-,,"5,00"`;
  const LINES = ["李明", "李明", "王芳"].map(lineOf);

  /** The namesakes have swapped their codes, so only the numbers of their folders give these totals. */
  test.each(["李明", "Participant"])("matches the folders of %s by their numbers", async (name) => {
    const zip = await zipOf({
      [`${name}_71_assignsubmission_file/a.txt`]: codeFor(HOMEWORK, "2023001", { solved: "a" }),
      [`${name}_72_assignsubmission_file/a.txt`]: codeFor(HOMEWORK, "2023000", { solved: "ab" }),
    });
    const sheet = await addFile("grades.csv", [heading, ...LINES].join("\n"));
    const rows = [...sheet, ...(await addFile("a.zip", zip))];

    const { results, ledger, verdicts } = await markPage(rows);
    expect(results.map(({ member, total }) => `${member.id} ${member.name} ${total}`)).toEqual([
      "2023000@x.org 李明 1",
      "2023001@x.org 李明 2",
      "2023002@x.org 王芳 null",
    ]);
    expect(ledger.entries[0]?.status).toBe("heading");
    for (const { member } of results) verdicts.rule(member, "accepted");
    const [head, first] = (await withTotals(rows)).split("\n");
    expect([head, first]).toEqual([`${heading},${heading.split(",")[4]}`, `${LINES[0]},1`]);
  });

  test("has a total for each student number, because it lists ids of other kinds", async () => {
    const lines = ["Ada", "Bob"].map((name, at) => {
      const code = codeFor(HOMEWORK, `2023100${at}`, { solved: "a", name });
      return `${word}${71 + at},${name},${name}@x.org,-,,"5,00",${code}`;
    });
    const { results } = await markPage(rowsOf([`${heading},Text`, ...lines].join("\n")));
    expect(results).toMatchObject(Array(2).fill({ total: 1, needsCheck: false }));
  });

  test("can have the codes as online text", async () => {
    const code = codeFor(HOMEWORK, "2023000", { solved: "a", name: "李明" });
    const { results } = await markPage(
      rowsOf(`${heading},Text\n${LINES[0]},${code}\n${LINES[1]},`),
    );
    expect(results).toMatchObject([{ total: 1, remarks: [] }, { total: null }]);
  });
});

describe("a doubtful mark", () => {
  const ada = codeFor(HOMEWORK, "1001", { solved: "ab" });
  const totalsOf = (csv: string) => csv.split("\n").map((line) => line.split(",").at(-1));

  test("is in no download until it is accepted, and a later submission asks again", async () => {
    const text = `Id,Answer\n1001,\n1002,${ada}`;
    const rows = await addFile("list.csv", text);
    const { results, verdicts } = await markPage(rows);
    const { member } = defined(results.find(({ total }) => total === 2));
    expect(totalsOf(await withTotals(rows))).toEqual(["HW", "", ""]);

    verdicts.rule(member, "accepted");
    expect(totalsOf(await withTotals(rows))).toEqual(["HW", "", "2"]);
    const later = await addFile("list.csv", `${text}\n1003,${ada}`);
    expect(totalsOf(await withTotals(later))).toEqual(["HW", "", "", ""]);
  });

  test.each(["2.02301E+11", '"2,02301E+11"', "2E+11"])("is not shared through %s", async (id) => {
    const lines = ["a", "ab"].map(
      (solved, at) => `${id},${codeFor(HOMEWORK, `20230101010${at}`, { solved })}`,
    );
    const rows = await addFile("export.csv", ["Id,Answer", ...lines].join("\n"));
    const { results } = await markPage(rows);
    expect(results.map(({ member, total }) => [member.id, total])).toEqual([
      ["202301010100", 1],
      ["202301010101", 2],
    ]);
    expect(describeDefects(rows)).toEqual([said("rows.rounded")]);
  });

  test.each([
    ["email addresses", "Email", "a@x.org b@x.org c@x.org", "2301 2302 2303", []],
    ["user names", "Username", "ada bob eve", "2301 2302 2303", []],
    ["an LMS's numbers", "ID", "7711 7712 7713", "2301 2302 2303", []],
    ["emails, of which one is typed", "Email", "a@x.org b@x.org c@x.org", "a@x.org 2302 2303", []],
    ["numbers, with one mistyped", "Id", "2301 2302 2303", "2301 2302 23", ["Eve"]],
    [
      "emails, with a number typed twice",
      "Email",
      "a@x.org b@x.org c@x.org",
      "1 2 2",
      ["Bob", "Eve"],
    ],
  ])("is only one whose id is wrong, in a list of %s", async (_, column, listed, typed, names) => {
    const lines = ["Ada", "Bob", "Eve"].map((name, at) => {
      const code = codeFor(HOMEWORK, defined(typed.split(" ")[at]), { solved: "a", name });
      return `${listed.split(" ")[at]},${name},${code}`;
    });
    const { results } = await markPage(rowsOf([`${column},Name,Text`, ...lines].join("\n")));
    const doubtful = results.filter(({ needsCheck }) => needsCheck);
    expect(doubtful.map(({ member }) => member.name)).toEqual(names);
  });

  test("does not come from a roster with two students in one row", async () => {
    const roster = await addFile(
      "roster.csv",
      "Student id,Name,Student id,Name\n1001,Ada,1003,Eve\n1002,Bob,1004,Dan",
    );
    const { ledger, results } = await markPage([...rowsOf(ada), ...roster]);
    expect(results).toMatchObject([{ member: { id: "1001", name: "" }, total: 2, remarks: [] }]);
    expect(classListsOf(ledger, results)).toEqual([]);
    expect(describeDefects(roster)).toEqual([said("rows.sideBySide")]);
  });
});
