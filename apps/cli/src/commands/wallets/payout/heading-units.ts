/**
 * Finds the units in the heading of the amounts. Its first word can be a label in any language, so that word is a unit only
 * if it is known as one. Each other word must be a token, a date, or a word that is known not to change the unit.
 */

import { findUnit, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { fold, isLabelWord } from "./label-words.ts";

export interface Unit {
  /** A currency, a fraction or multiple of a token, a scale and an unknown word are of the kind `other`. */
  readonly kind: "token" | "other";
  readonly text: string;
}

/** Returns a pattern that matches a whole word. Each string lists alternatives in lower case and without accents. */
const matchAny = (...alternatives: readonly string[]) => new RegExp(`^(?:${alternatives.join("|")})$`, "u");

/** The codes, names and abbreviations of currencies. */
const NAMES = matchAny(
  "usd[ct]?|[kt]?eur|gbp|chf|jpy|cny|rmb|cad|aud|nzd|brl|mxn|inr|sek|nok|dkk|pln|czk|huf|bgn|uah|zar|ngn|krw|hkd|sgd|aed|btc",
  "euros?|(?:us[ -]?)?dollars?|dolar(?:es)?|pounds|pfund|libras|livres|francs|franken|francos|pesos|reais|rupees",
  "shillings|kron[eo][rn]|z[lł]otys?|ro?ubles|cents|centavos|centimes|centimos|pence|pennies",
  "bitcoins?|m?btc|xbt|sats|satoshis|eth|ether|ethereum|gwei|xmr|monero|ltc|litecoins?|doge|dogecoins?|xrp|bnb|bch|zec|zcash|trx|xlm|tether",
  "s?fr|frs|kr|z[lł]|kc|ft|tl|rs|rp|rm|ksh|f?cfa|rub|руб|грн|лв",
  "cent|rappen|satoshi|solana|pound|sterling|sterlin[ae]|libra|livre|franc|franchi|peso|rupee|shilling|krone|kroon|kronur|lir[ae]|lirası|lei|leva",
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

const PREFIX = "pico|piko|nano|micro|mikro|mill?i|centi|deci|deca|hecto|kilo|mega|giga|[pnuμmck]";

/** Scales, and fractions and multiples of a token. */
const SCALES = matchAny(
  `(?:${PREFIX})(?:(?:mob|eusd|mobilecoin)s?)?`,
  "(?:hundred|thousand|million|billion|trillion)(?:th)?s?|tenths|lakhs?|crores?",
  "tausend(?:en?|stel)?|tsd|millionen|mio|milliers|milliemes|miles|millones|milhares|milhoes|migliaia|тыс|.*[千万萬]",
);

const DATES = /\b(?:\d\d?[-./]){0,2}20[1-9]\d(?:[-./]\d\d?){0,2}\b/g;

/** A word, a number or a sign. The number in `token 1` stays with its word, because it is not a part of a date. */
const WORDS =
  /\b(?:token|asset|coin|currency)(?:id|code)?[:=# ]{1,4}\d+|[\p{L}\p{M}]{1,100}|\d+|[%‰^×=\p{Sc}]/giu;

/** Returns the tokens in the heading of the amounts, and the words that may name another unit. */
export function findHeadingUnits(heading: string, network: TokenSource): readonly Unit[] {
  const visible = heading.normalize("NFKC").replace(/\p{Cf}/gu, "");
  const words = (visible.replace(DATES, " ").match(WORDS) ?? []).flatMap((word) =>
    findUnit(word, network) ? word : splitWord(word),
  );
  return words.flatMap((text, index): Unit[] => {
    if (findUnit(text, network) !== undefined) return [{ kind: "token", text }];
    if (isLabelWord(text) || /^[1-9]$/.test(text)) return [];
    return index > 0 || mayBeUnit(text) ? [{ kind: "other", text }] : [];
  });
}

/** Splits a word such as `netPayMOB`. Only labels can be joined to a token, because any other prefix may be a factor. */
function splitWord(word: string): readonly string[] {
  const prefix = /^(.+?)(?:MOB|[eE]USD)s?$/.exec(word)?.[1];
  const hasFactor = prefix?.split(CASE_CHANGES).some((part) => !isLabelWord(part));
  return hasFactor ? [word] : word.split(CASE_CHANGES);
}

/** Returns whether a word looks like a symbol, or is a known currency or scale. */
function mayBeUnit(word: string): boolean {
  const folded = fold(word);
  return (
    /^(?:[A-Z]{1,5}|[a-zμ]{1,3}|\P{L}+)$|\d|.(?:MOB|[eE]USD)s?$/u.test(word) ||
    JOINED_NAMES.test(word) ||
    [NAMES, COMPOUNDS, SCALES].some((pattern) => pattern.test(folded))
  );
}
