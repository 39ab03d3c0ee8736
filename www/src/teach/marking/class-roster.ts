// Joins the sources of a class into one list, which has each student once.
import { findSources, type Person, type Source } from "./class-sources";
import { claimsOf, codesOf, type Row } from "./find-codes-in-rows";
import { accountIn } from "./moodle-worksheet";
import { MultiKeyIndex } from "./multi-key-index";
import {
  idKey,
  idShape,
  nameKey,
  nameOrders,
  nameParts,
  namesConflict,
  namesMatch,
  wordsOf,
} from "./names-and-ids";
import { areTwoClasses } from "./roll-numbers";

export type Student = {
  /** As the class list or the LMS spells it. Empty if no source has one. */
  id: string;
  name: string;
  /** Each source's description. Empty if the student is known only from a code. */
  people: Person[];
  sources: Source[];
  /** The rows that no source could distinguish from another student's, and that a code's id has decided. */
  inferred: Row[];
  /** The rows that are this student's or a namesake's. */
  doubtful: Row[];
};

/** `unmatched` has the people who could be any of several students. */
export type Roster = { students: Student[]; sources: Source[]; unmatched: Person[] };

type Candidates = (person: Person) => Student[];

/** An email address may begin with the student's id. */
function idsOfPerson({ id, aliases }: Person): string[] {
  const ids = [id, ...aliases].filter(Boolean);
  return [...ids, ...ids.flatMap((one) => /^[^@]*\d[^@]*(?=@)/.exec(one) ?? [])].map(idKey);
}

/** Moodle's table has "Participant 71" for the folder `Ada Lovelace_71`. */
const accountsOf = ({ account, identifier, id, aliases }: Person): string[] =>
  [
    account,
    accountIn(identifier),
    ...[id, ...aliases].flatMap((one) => /(?<= )\d+$/.exec(one) ?? []),
  ].filter(Boolean);

/** The `idKey` of each id by which the sources know a student. */
export const idsOf = ({ people }: Student): string[] => people.flatMap(idsOfPerson);

const typedIdsOf = ({ rows }: Person): string[] =>
  rows.flatMap(claimsOf).map(({ id }) => idKey(id));

/** The ids that a student's codes should have. Without a listed id, these are the typed ones. */
export const expectedIdsOf = (student: Student): string[] =>
  student.id ? idsOf(student) : [...idsOf(student), ...student.people.flatMap(typedIdsOf)];

export const newStudent = (name: string): Student => ({
  id: "",
  name,
  people: [],
  sources: [],
  inferred: [],
  doubtful: [],
});

/** Matches the people of one source with the students that earlier sources have named. */
class Matching {
  readonly #source: Source;
  readonly #students: readonly Student[];
  readonly #open: Set<Person>;
  readonly #taken = new Set<Student>();
  /** True if the source numbers its students as the earlier ones do. */
  readonly #sharesIds: boolean;

  constructor(source: Source, students: readonly Student[]) {
    this.#source = source;
    this.#students = students;
    this.#open = new Set(source.people);
    const ids = new Set(students.map(({ id }) => idKey(id)));
    this.#sharesIds = source.people.some(({ id }) => id !== "" && ids.has(idKey(id)));
  }

  /** Returns the people whom no earlier source has, and those who cannot be matched. */
  run(): { added: Person[]; unmatched: Person[] } {
    this.#matchIds();

    const namesakes = this.#namesakes();
    this.#pairUnique(namesakes);
    this.#pairByCodes(namesakes);
    // The last of several namesakes follows from the others.
    for (const [person, student] of this.#pairUnique(namesakes))
      student.inferred.push(...person.rows);
    const unmatched = this.#setAside(namesakes);

    this.#pairByCodes(this.#claimed());
    return { added: [...this.#open], unmatched };
  }

  #matchIds(): void {
    const keysOf = (person: Person): string[] => [...idsOfPerson(person), ...accountsOf(person)];
    const index = new MultiKeyIndex(this.#students, ({ people }) => people.flatMap(keysOf));
    const sharing: Candidates = (person) => index.find(keysOf(person));
    const agreeing: Candidates = (person) =>
      sharing(person).filter(
        (one) => !this.#hasOtherId(person, one) && !namesConflict(one.name, person.name),
      );

    this.#pairUnique((person) =>
      agreeing(person).filter(({ id }) => id !== "" && id === person.id),
    );
    this.#pairUnique(agreeing);
    // Moodle's anonymous folders have a word in place of the name.
    this.#pairUnique((person) =>
      sharing(person).filter(({ people }) =>
        people.some(({ identifier }) => identifier && accountIn(identifier) === person.account),
      ),
    );
    // The id decides even if the names differ. A short alias can equal an id by coincidence.
    this.#pairUnique((person) => {
      const ids = idsOfPerson(person).filter((id) => !/^\d{1,4}$/.test(id));
      return sharing(person).filter(
        (one) =>
          (person.id !== "" && idKey(one.id) === idKey(person.id)) ||
          (!this.#hasOtherId(person, one) && idsOf(one).some((id) => ids.includes(id))),
      );
    });
  }

  /** A student number and a user name can belong to one student, but two student numbers cannot. */
  #hasOtherId({ id }: Person, student: Student): boolean {
    if (id === "" || student.id === "" || idsOf(student).includes(idKey(id))) return false;
    return this.#sharesIds || idShape(idKey(id)) === idShape(idKey(student.id));
  }

  /** Finds the students with a person's name. Other forms of it count only if none has this one. */
  #namesakes(): Candidates {
    const exact = new MultiKeyIndex(this.#students, ({ name }) => [nameKey(name)]);
    const reordered = new MultiKeyIndex(this.#students, ({ name }) => nameOrders(name));
    const similar = new MultiKeyIndex(this.#students, ({ name }) => nameParts(name));
    const found = new Map<Person, Student[]>();
    const names = new Set(this.#source.people.map(({ name }) => nameKey(name)));

    for (const person of this.#open) {
      // A name without spaces, as Canvas writes it, does not show the order of its parts.
      const index = wordsOf(person.name).length === 1 ? reordered : exact;
      let students = index.find([nameKey(person.name)]);
      if (students.length === 0) {
        students = reordered.find(nameOrders(person.name));
        if (students.length === 0)
          students = similar
            .findByRare(nameParts(person.name))
            .filter(({ name }) => namesMatch(name, person.name));
        students = students.filter(({ name }) => !names.has(nameKey(name)));
      }
      found.set(
        person,
        students.filter((one) => !this.#hasOtherId(person, one)),
      );
    }
    return (person) => found.get(person) ?? [];
  }

  /** An anonymous export, or a name in another script, leaves only the code to go by. */
  #claimed(): Candidates {
    const index = new MultiKeyIndex(this.#students, idsOf);
    return (person) =>
      person.rows
        .flatMap(claimsOf)
        .flatMap((claim) =>
          index
            .find([idKey(claim.id)])
            .filter(
              (one) => !this.#hasOtherId(person, one) && !namesConflict(one.name, claim.name),
            ),
        );
  }

  #free(person: Person, candidates: Candidates): Student[] {
    return [...new Set(candidates(person))].filter((student) => !this.#taken.has(student));
  }

  /** Returns the people that each student could be. */
  #peopleFor(candidates: Candidates): Map<Student, Person[]> {
    const people = new Map<Student, Person[]>();
    for (const person of this.#open) {
      for (const student of this.#free(person, candidates))
        people.set(student, [...(people.get(student) ?? []), person]);
    }
    return people;
  }

  /** Pairs each person and student who have no alternative. Returns the pairs. */
  #pairUnique(candidates: Candidates): [Person, Student][] {
    const pairs: [Person, Student][] = [];
    for (const [student, [person, ...others]] of this.#peopleFor(candidates)) {
      if (person && others.length === 0 && this.#free(person, candidates).length === 1)
        pairs.push([person, student]);
    }
    for (const [person, student] of pairs) this.#pair(person, student);
    return pairs;
  }

  /** Pairs a student with the person whose code has the student's id, unless that is disputed. */
  #pairByCodes(candidates: Candidates): void {
    for (const [student, people] of this.#peopleFor(candidates)) {
      const ids = expectedIdsOf(student);
      const claimants = people.filter(
        (one) => this.#open.has(one) && typedIdsOf(one).some((id) => ids.includes(id)),
      );
      // Whichever of two equal submissions is the student's, the mark is the same.
      const submissions = new Set(
        claimants.map(({ rows }) => JSON.stringify(rows.flatMap(codesOf))),
      );
      const areAttempts =
        this.#source.is === "table" &&
        claimants.every(
          (one) => candidates(one).length === 1 && nameKey(one.name) === nameKey(student.name),
        );
      if (submissions.size > 1 && !areAttempts) continue;

      for (const person of claimants) {
        this.#pair(person, student);
        if (!areAttempts) student.inferred.push(...person.rows);
        for (const other of candidates(person))
          if (other !== student) other.doubtful.push(...person.rows);
      }
    }
  }

  /** Leaves it to the teacher to match the remaining namesakes. */
  #setAside(namesakes: Candidates): Person[] {
    const unmatched: Person[] = [];
    for (const person of this.#open) {
      const students = this.#free(person, namesakes);
      const [first] = students;
      if (!first) continue;

      // A list of mere names adds nothing that could go to the wrong student.
      const isEmpty = person.rows.every(
        ({ findings, line }) => findings.length === 0 && line !== null,
      );
      if (isEmpty && person.id === "") {
        this.#pair(person, first);
        continue;
      }
      for (const student of students) student.doubtful.push(...person.rows);
      this.#open.delete(person);
      unmatched.push(person);
    }
    return unmatched;
  }

  #pair(person: Person, student: Student): void {
    this.#open.delete(person);
    this.#taken.add(student);
    describe(student, person, this.#source);
  }
}

function describe(student: Student, person: Person, source: Source): Student {
  const restoresZeros =
    /^0/.test(person.id) &&
    idKey(person.id) === idKey(student.id) &&
    person.id.length > student.id.length;
  if (student.id === "" || restoresZeros) student.id = person.id;
  student.name ||= person.name;
  student.people.push(person);
  student.sources.push(source);
  return student;
}

export const hasCodes = ({ people }: Source): boolean =>
  people.some(({ rows }) => rows.some((row) => codesOf(row).length > 0));

/** The source that comes first spells a student's id and name. */
function rankOf(source: Source): number {
  const hasIds = source.people.some(({ id }) => id !== "");
  const hasNumbers = source.people.some(
    ({ id, identifier }) => id !== identifier && /^[^@\s]*\d[^@\s]*$/.test(id),
  );
  const flaws = [!hasIds, hasIds && source.is !== "table", !hasNumbers, !hasCodes(source)];
  return flaws.reduce((rank, flaw) => 2 * rank + Number(flaw), 0);
}

/** Returns the students whom a source may describe. */
function sameClass(source: Source, { students, sources }: Roster): Student[] {
  if (source.is !== "table") return students;
  const otherClasses = sources.filter(
    (other) =>
      other !== source && other.is === "table" && areTwoClasses(other.people, source.people),
  );
  return students.filter((student) => !student.sources.some((one) => otherClasses.includes(one)));
}

/** The result does not depend on the order in which the files were added. */
export function rosterOf(rows: readonly Row[]): Roster {
  const sources = findSources(rows).sort(
    (a, b) => rankOf(a) - rankOf(b) || a.file.localeCompare(b.file, "en"),
  );

  const roster: Roster = { students: [], sources, unmatched: [] };
  for (const source of sources) {
    const { added, unmatched } = new Matching(source, sameClass(source, roster)).run();
    roster.students = [
      ...roster.students,
      ...added.map((person) => describe(newStudent(""), person, source)),
    ];
    roster.unmatched = [...roster.unmatched, ...unmatched];
  }
  return roster;
}
