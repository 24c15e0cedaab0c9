/**
 * Finds the units in a list's text. If a word's position shows that it is a unit, it must be exactly a token. In other
 * positions, only known words are units. A missed unit pays the wrong amount, but a false match only makes the user reword
 * a title, so a doubtful word in a title counts as a currency.
 */

import { findUnit, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { fold, isLabelWord } from "./label-words.ts";

/** Returns the advice for text that may be a unit. `remedy` is the fix if it is something else. */
export function adviseConversion(remedy = "remove that text"): string {
  return `if that is the unit of the amounts, convert them to a token and write that token instead; only if it is not, ${remedy}`;
}

export interface Unit {
  /** A fraction or multiple of a token, a scale and an unknown unit are of the kind `other`. */
  readonly kind: "token" | "currency" | "other";
  readonly text: string;
}

/** The ISO 4217 codes, such as USD. Many are ordinary words unless they are in upper case. */
const CODES: ReadonlySet<string> = new Set(
  // These two are far more common as words, as in ALL STAFF.
  Intl.supportedValuesOf("currency").filter((code) => code !== "ALL" && code !== "TOP"),
);

/** Returns a pattern that matches a whole word. Each string lists alternatives in lower case and without accents. */
const matchAny = (...alternatives: readonly string[]) => new RegExp(`^(?:${alternatives.join("|")})$`, "u");

/** The signs, codes and names that are rarely anything but a currency. */
const NAMES = matchAny(
  String.raw`\p{L}{0,3}\p{Sc}`,
  "usd[ct]?|[kt]?eur|gbp|chf|jpy|cny|rmb|cad|aud|nzd|brl|mxn|inr|sek|nok|dkk|pln|czk|huf|bgn|uah|zar|ngn|krw|hkd|sgd|aed|btc",
  "euros?|(?:us[ -]?)?dollars?|dolar(?:es)?|pounds|pfund|libras|livres|francs|franken|francos|pesos|reais|rupees",
  "shillings|kron[eo][rn]|z[lł]otys?|ro?ubles|cents|centavos|centimes|centimos|pence|pennies",
  "bitcoins?|m?btc|xbt|sats|satoshis|eth|ether|ethereum|gwei|xmr|monero|ltc|litecoins?|doge|dogecoins?|xrp|bnb|bch|zec|zcash|trx|xlm|tether",
);

/** The abbreviations and names that, in a cell, may be a recipient's name or initials. */
const AMBIGUOUS_NAMES = matchAny(
  "s?fr|frs|kr|z[lł]|kc|ft|tl|rs|rp|rm|ksh|f?cfa|rub|руб|грн|лв",
  "cent|rappen|satoshi|solana|pound|sterling|sterlin[ae]|libra|livre|franc|franchi|peso|rupee|shilling|krone|kroon|kronur|lir[ae]|lirası|lei|leva",
  "yen|yuan|renminbi|won|naira|rand|baht|ringgit|soles|cedis?|taka|(?:dinar|dirham|riy?al|she[kq]el)s?",
);

/** The symbols of other coins that are names or ordinary words unless they are in upper case. */
const TICKERS = /^(?:SOL|ADA|DOT|DAI|TON|ATOM|AVAX|MATIC|SHIB)$/;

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

const PREFIX = "pico|piko|nano|micro|mikro|mill?i|centi|deci|deca|hecto|kilo|mega|giga|[pnuμmck]";
const SCALE = [
  "(?:hundred|thousand|million|billion|trillion)(?:th)?s?|tenths|lakhs?|crores?|(?:smallest|base|atomic|minor|raw) units?",
  "tausend(?:en?|stel)?|tsd|millionen|mio|milliers|milli[eè]mes|miles|millones|milhares|milh[oõ]es|migliaia|pico|nano|micro|milli",
].join("|");

/** Fractions and multiples of a token, and scales such as `in thousands`, `x1000` and `'000`. */
const SCALES = new RegExp(
  [
    String.raw`(?<![\p{L}\d'’])(?:${PREFIX})[ _.-]?(?:mob|eusd|mobilecoin)s?(?!\p{L})`,
    String.raw`(?:\b(?:in|en|em) |[([])(?:${SCALE})(?!\p{L})`,
    String.raw`\b(?:${SCALE})\.?(?:$| (?:of (?:an? )?|de )?(?:mob|eusd)\b)`,
    String.raw`(?:\b(?:in|en|em|x|per|by|units? of|multiples of)|[×*÷]|(?<![\d ]) ?/|\b1/) ?(?:1[,.' ]?00+s?|1k|0[.,]0*1)(?![\d,.]?\d)`,
    String.raw`[([]k[)\]]|(?<=\b(?:amounts?|figures|mob|eusd) ?)[([/](?:[km]|mn|bn|1[,.' ]?000)(?:[)\]]|$)`,
    String.raw`(?<![\d,.]|\d )['’]?000['’]?s?\b|\b1,?000s\b|\b10 ?\^ ?-?\d+|\b1e-?\d+\b|\bin [km]\b`,
    String.raw`\b(?:unit|point|credit) ?= ?[\d.,]+|[千万萬][)]|тыс\.|\bin \p{L}{1,20} currency`,
  ].join("|"),
  "giu",
);

const AMOUNTS_IN = String.raw`\b(?:amounts?|values|figures|numbers|sums|betr(?:a|ä|ae)ge?|angaben|werte|montants?|importes?|montos?|valores)(?: (?:is|are|sind|sont|below|shown|given|stated|listed|expressed|denominated)){0,3}:? \(?(?:in|en|em) `;
const UNIT_LABEL = String.raw`(?:^(?:units?|token|coin|asset|scale|einheit|unité)|\b(?:currency|denomination|währung|devise|moneda|moeda)) ?[:=][: ]{0,3}`;

/** The phrases whose last word is the unit of the amounts. */
const DECLARATIONS = new RegExp(
  String.raw`(?:${AMOUNTS_IN}|${UNIT_LABEL})(?<unit>[\p{L}\p{Sc}]{1,30}|['’]?000|1[,.']?000|0[.,]0*1)`,
  "giu",
);

/** A token that is specified by its id, as in `Token ID: 1`. */
const TOKEN_IDS =
  /\b(?:token|(?:asset|coin|currency)(?=:|[ _]?(?:id|code)))(?:[ _]?(?:id|code))?[:=# ]{1,4}(?<id>\d{1,20})(?![.,]?\d)/giu;

/** The expressions in which a currency's name has another meaning. */
const IDIOMS = /(?<=\d )(?:per|pour)[ -]cent\b|\b(?:my|your) two cents\b/gi;

/** A number with the words or signs next to it, or the source of a conversion. */
const SUMS = /(?:[\p{L}\p{Sc}]+:? ?)?(?<number>\d(?:[\d.,'’]*\d)?)(?: ?[\p{L}\p{Sc}]+)?|\bfrom \S+/giu;

/** Returns the id in a text such as `asset id: 1`, if it has one. */
export function findTokenId(text: string): bigint | undefined {
  const [match] = normalize(text).matchAll(TOKEN_IDS);
  const id = match?.groups?.id;
  return id === undefined ? undefined : BigInt(id);
}

/** Returns the words and signs in a title or a heading that name a token, or may name another unit. */
export function findUnits(text: string, network: TokenSource): readonly Unit[] {
  const visible = normalize(text).replace(IDIOMS, " ");
  const ids = (visible.match(TOKEN_IDS) ?? []).map((id): Unit => ({ kind: "token", text: id }));
  const scales = (visible.match(SCALES) ?? []).map((scale): Unit => ({ kind: "other", text: scale }));
  // The length limit keeps the patterns fast in a file that is not a list.
  const words = new Set(visible.match(/[\p{L}\p{M}]{1,100}|\p{Sc}/gu));
  const known = [...words].flatMap((word) => readCompound(word, network));
  const declared = [
    ...Array.from(visible.matchAll(DECLARATIONS), ({ groups }) => groups?.unit ?? ""),
    ...(visible.match(/(?<=\b[Ii]n )[A-Z]{3,5}\b/g) ?? []),
  ];
  const unknown = declared.filter((word) => !isLabelWord(word) && findUnit(word, network) === undefined);
  return [...scales, ...ids, ...known, ...unknown.map((word): Unit => ({ kind: "other", text: word }))];
}

/** Returns the units that a note gives to its row's amount, as `mMOB` and `amount in cents` do, but not `my two cents`. */
export function findNoteUnits(text: string, network: TokenSource): readonly Unit[] {
  const visible = normalize(text);
  const [declaration] = visible.matchAll(DECLARATIONS);
  if (declaration !== undefined) {
    // A currency that belongs to another sum, as in "amount in USD: 20", is not the unit of the row.
    const isOtherSum = /\d|original|invoice/i.test(visible);
    const phrase = visible.slice(declaration.index, declaration.index + declaration[0].length + 20);
    const units = findUnits(isOtherSum ? declaration[0] : phrase, network);
    return isOtherSum && units.some(({ kind }) => kind === "currency") ? [] : units;
  }
  const bare = visible.replace(/^\(|\)$/g, "");
  if (/^(?:(?:pay|paid) in|amount is|in|en|em) \S{1,20}(?: of \S+| units)?$/i.test(bare)) {
    // An unknown word here is more likely to be a place than a unit.
    return findUnits(bare, network).filter((unit) => !/^[A-Z]+$/.test(unit.text) || unit.kind !== "other");
  }
  const isScale = bare.match(SCALES)?.[0] === bare && !/^\p{Lu}\p{Ll}+[^s]$|^\d+$/u.test(bare);
  return isScale || bare === "cents" ? [{ kind: "other", text: bare }] : [];
}

/** Returns the tokens and scaled tokens anywhere in a note, and its currencies unless they belong to a sum other than `amount`. */
export function findMentionedUnits(note: string, amount: string, network: TokenSource): readonly Unit[] {
  // Addresses, links and hashes contain symbols by chance.
  const words = normalize(note)
    .split(" ")
    .filter((word) => word.length <= 40 && !/@|:\/\//.test(word))
    .join(" ");
  const tokens = findUnits(words, network).filter(
    ({ kind, text }) => kind === "token" || (kind === "other" && /mob|eusd|^in /i.test(text)),
  );

  const rest = words.replace(SUMS, (sum, number?: string) =>
    number !== undefined && getDigits(number) === getDigits(amount) ? sum : " ",
  );
  // A word such as Yen is more likely to be a name, unless its position shows that it is a unit.
  const inPosition: readonly string[] = rest.match(/(?<=\b(?:in|en|em|is) |\d ?)\p{L}+/giu) ?? [];
  const currencies = findUnits(rest, network).filter(
    ({ kind, text }) => kind === "currency" && (readUnitCell(text, network) || inPosition.includes(text)),
  );
  return [...tokens, ...currencies];
}

/** Returns a number's digits, which are the same for `1,250.50` and `1250,5`. */
function getDigits(number: string): string {
  return number.replace(/[.,]00?$|(?<=[.,]\d)0$/, "").replace(/\D/g, "");
}

/**
 * Returns the units in the heading of the amounts. Its first word can be a label in any language. Each other word must be
 * a token, a date, or a word that is known not to change the unit.
 */
export function findHeadingUnits(heading: string, network: TokenSource): readonly Unit[] {
  const undated = normalize(heading).replace(/\b(?:\d\d?[-./]){0,2}20[1-9]\d(?:[-./]\d\d?){0,2}\b/g, " ");
  const words = (undated.match(/[\p{L}\p{M}]+|\d+|[%‰^×]/gu) ?? []).flatMap((word) =>
    findUnit(word, network) ? word : word.split(CASE_CHANGES),
  );
  const unknown = words.filter((word, index) => {
    if (isLabelWord(word) || findUnit(word, network) || /^[1-9]$/.test(word)) return false;
    const mayBeSymbol = /^(?:[A-Z]{1,5}|[a-zμ]{1,3}|\P{L}+)$/u.test(word);
    return index > 0 || mayBeSymbol;
  });
  return [...findUnits(heading, network), ...unknown.map((text): Unit => ({ kind: "other", text }))];
}

/** Returns the unit that a whole cell names, unless the cell is more likely to be a person's name. */
export function readUnitCell(text: string, network: TokenSource): Unit | undefined {
  if (findUnit(text, network) !== undefined) return { kind: "token", text };
  const isCurrency = CODES.has(text) || NAMES.test(fold(text));
  return isCurrency ? { kind: "currency", text } : undefined;
}

function readCompound(word: string, network: TokenSource): readonly Unit[] {
  const whole = readUnitCell(word, network);
  if (whole !== undefined) return [whole];
  // Only a label can be joined to a token, as in `amountMOB`. Any other prefix may be a factor.
  const prefix = /^(.+?)(?:MOB|[eE]USD)s?$/.exec(word)?.[1];
  if (prefix?.split(CASE_CHANGES).some((part) => !isLabelWord(part))) return [{ kind: "other", text: word }];
  const parts = word.split(CASE_CHANGES).flatMap((part) => readWord(part, network) ?? []);
  return parts.length > 0 ? parts : [readWord(word, network) ?? []].flat();
}

function readWord(text: string, network: TokenSource): Unit | undefined {
  const unit = readUnitCell(text, network);
  if (unit !== undefined) return unit;
  const folded = fold(text);
  const isCurrency =
    AMBIGUOUS_NAMES.test(folded) || TICKERS.test(text) || COMPOUNDS.test(folded) || JOINED_NAMES.test(text);
  return isCurrency ? { kind: "currency", text } : undefined;
}

function normalize(text: string): string {
  return text
    .normalize("NFKC")
    .replace(/\p{Cf}/gu, "")
    .replace(/\s+/g, " ");
}
