// The style rules for captions.
import type { Language } from "../../src/i18n/language";

const WORDS_MAX = 15;
/** Each Latin word or number counts as one character. */
const CHINESE_MAX = 30;

const UNFINISHED =
  /^[\s']|[{}]|undefined|null|NaN|\[object| {2}|\b(step|event|why|op|error|word)\.\w/;
/** The English words that Chinese captions keep, in addition to capitalized names. */
const KEPT =
  /\b(zxid|epoch|myid|watch|fsync|digest|sync|multi|create|delete|exists|check|ping|reconfig|reply|jute\.maxbuffer|zoo\.cfg|[a-z]*[A-Z]\w*)\b/g;

/** Returns the rules that a sentence violates. */
export function styleDefects(text: string, language: Language): string[] {
  // A quoted value or a path counts as one word, and may contain anything.
  const isEnglish = language === "en";
  const own = text
    .replace(/“[^”]*”/g, "X")
    .replace(isEnglish ? /\/\S*[^\s.:]/g : /\/[\w./…-]*/g, "X");
  const length = own.match(isEnglish ? /\S*\w\S*/g : /\p{sc=Han}|\w[\w:.·]*/gu)?.length ?? 0;
  const rules: [boolean, string][] = [
    [length <= (isEnglish ? WORDS_MAX : CHINESE_MAX), "too long"],
    [own.endsWith(isEnglish ? "." : "。"), "no full stop"],
    [!UNFINISHED.test(own), "unfinished"],
    [
      isEnglish ? !/\p{sc=Han}/u.test(own) : !/[a-z]{3,} [a-z]{3,}/.test(own.replace(KEPT, "")),
      "untranslated",
    ],
    [!/0x[\da-f]{6}/.test(own), "raw session id"],
  ];
  return rules.filter(([holds]) => !holds).map(([, defect]) => `${defect}: ${text}`);
}
