/** The first instances in a process load locale data, which takes a slow device 0.2 s. */
export function loadLocaleData(): void {
  new Intl.PluralRules();
  new Intl.ListFormat();
  new Intl.NumberFormat();
  new Intl.Collator();
}
