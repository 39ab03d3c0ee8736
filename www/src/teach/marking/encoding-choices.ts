// The encodings that the teacher chooses for the files that are added together.
import { t } from "../../i18n/t.svelte";
import { chooseEncoding, type LegacyText } from "../../ui/choose-encoding";

export class NoEncodingError extends Error {}

export class EncodingChoices {
  readonly #answers = new Map<string, string | null>();
  readonly #paths = new Map<string, Set<string>>();

  /** Asks once for each `topic`. Throws a `NoEncodingError` if the teacher has closed that dialog. */
  async decode(topic: string, path: string, text: LegacyText): Promise<string> {
    if (!this.#answers.has(topic)) this.#answers.set(topic, await chooseEncoding(path, text));
    const encoding = this.#answers.get(topic);
    if (!encoding) throw new NoEncodingError();

    this.#paths.set(encoding, (this.#paths.get(encoding) ?? new Set<string>()).add(path));
    return text.read(encoding);
  }

  /** Says which files were read in which encoding. */
  get notes(): string[] {
    return [...this.#paths].map(([encoding, paths]) =>
      t("mark.encoding", { encoding, files: [...paths] }),
    );
  }
}
