/**
 * Finds the tokens and currencies in text that a payout otherwise ignores. A missed currency pays the wrong amount, but a false
 * match only makes the user pass `--token`, so a doubtful word in a title counts as a currency.
 */

export interface Unit {
  readonly kind: "token" | "currency";
  readonly text: string;
}

/** The ISO 4217 codes, such as USD. Many are ordinary words unless they are in upper case. */
const CODES: ReadonlySet<string> = new Set(Intl.supportedValuesOf("currency"));

/** Returns a pattern that matches a whole word. Each string lists alternatives in lower case and without accents. */
const matchAny = (...alternatives: readonly string[]) => new RegExp(`^(?:${alternatives.join("|")})$`, "u");

/** The signs, codes and names that are rarely anything but a currency. */
const NAMES = matchAny(
  String.raw`\p{L}{0,3}\p{Sc}`,
  "usd[ct]?|[kt]?eur|gbp|chf|jpy|cny|rmb|cad|aud|nzd|brl|mxn|inr|sek|nok|dkk|pln|czk|huf|bgn|uah|zar|ngn|krw|hkd|sgd|aed|btc",
  "euros?|(?:us[ -]?)?dollars?|dolar(?:es)?|pounds|pfund|libras|livres|francs|franken|francos|pesos|reais|rupees",
  "shillings|kron[eo][rn]|z[lł]otys?|ro?ubles|cents|bitcoins?",
);

/** The abbreviations and names that, in a cell, may be a recipient's name or initials. */
const AMBIGUOUS_NAMES = matchAny(
  "s?fr|frs|kr|z[lł]|kc|ft|tl|rs|rp|rm|ksh|f?cfa|rub|руб|грн|лв",
  "pound|sterling|sterlin[ae]|libra|livre|franc|franchi|peso|rupee|shilling|krone|kroon|kronur|lir[ae]|lirası|lei|leva",
  "yen|yuan|renminbi|won|naira|rand|baht|ringgit|soles|cedis?|taka|(?:dinar|dirham|riy?al|she[kq]el)s?",
);

/** Compounds and inflected forms, such as Eurobeträge, Nettoeuro and euroina. */
const COMPOUNDS = matchAny(
  "(?!neuro|.*europ|eurovis).*euro.*",
  ".*(?:dol+ar|pfund|franken|kronen|rubel).*",
  "(?:z[lł]ot|z[lł]ociach|forint|korun|rupi|roupi|hryvn|rubl|eura|evr[ao]|avro).*",
  "(?:usd|gbp|chf).+|.+(?:usd|gbp|chf)",
  "eur(?:amount|betra|summe|wert).*|.*(?:amount|betrag|betrae?ge|summe|montant|importe|total|netto|brutto)(?:in)?eur",
  "(?:[еє]вро(?!п|вид|бач)|рубл|дол+ар|грив[ен]|тенге|ευρω(?!π)|δολαρ).*",
);

/** Currencies in scripts that join words, or attach prepositions to them. */
const JOINED_NAMES =
  /[欧歐美日港韩韓]元|[元圓]$|円|人民[币幣]|[台臺港]幣|英[镑鎊]|ユーロ|ドル|^[만천]?원화?$|달러|유로|دولار|يورو|ريال|درهم|دينار|جنيه|שקל|דולר|אירו|יורו|रुप[यए]|डॉलर|บาท/u;

/** The boundaries within an exported heading that has no spaces, such as `amountEUR` or `EURBetrag`. */
const CASE_CHANGES = /(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})/u;

/** Returns the words and signs in a title or a heading that name a token or may name a currency. */
export function findUnits(text: string): readonly Unit[] {
  const visible = text.normalize("NFKC").replace(/\p{Cf}/gu, "");
  // The length limit keeps the patterns fast in a file that is not a list.
  const words = new Set(visible.match(/[\p{L}\p{M}]{1,100}|\p{Sc}/gu));
  return [...words].flatMap((word) => {
    const parts = word.split(CASE_CHANGES).flatMap((part) => readWord(part) ?? []);
    return readUnitCell(word) ?? (parts.length > 0 ? parts : (readWord(word) ?? []));
  });
}

/** Returns the unit that a whole cell names, unless the cell is more likely to be a person's name. */
export function readUnitCell(text: string): Unit | undefined {
  if (/^(?:mob|eusd)$/i.test(text)) return { kind: "token", text };
  return CODES.has(text) || NAMES.test(fold(text)) ? { kind: "currency", text } : undefined;
}

function readWord(text: string): Unit | undefined {
  const unit = readUnitCell(text);
  if (unit !== undefined) return unit;
  const folded = fold(text);
  const isCurrency = AMBIGUOUS_NAMES.test(folded) || COMPOUNDS.test(folded) || JOINED_NAMES.test(text);
  return isCurrency ? { kind: "currency", text } : undefined;
}

function fold(text: string): string {
  return text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
}
