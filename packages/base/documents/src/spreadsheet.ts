/**
 * Matches words that can accompany digits in a spreadsheet number, time or date, including month prefixes in the
 * supported languages.
 */
const VALUE_WORDS =
  /^(?:e|t|t z|am?|pm?|(?:jan|ene|f[eé][bv]|m[aä]r|a[bpv]r|ma[iy]|ju[iln]|aug|ago|ao[uû]|se[pt]|o[cku]t|nov|d[eéi][cz])\p{L}*)?$/iu;
const BOOLEANS = /^(?:true|false|wahr|falsch|verdadero|verdadeiro|falso|vrai|faux)$/i;

/**
 * Escapes a text cell by adding an apostrophe before anything a spreadsheet would parse as a formula, number, date or
 * boolean. A file opened with the other separator is split inside text cells, so text after a separator is checked too.
 */
export function textCell(text: string): string {
  const line = text.replace(/[\r\n\t]+/g, " ").trim();
  const letters = line.replace(/[^\p{L}]+/gu, " ").trim();
  const isValue = (/\d/.test(line) && VALUE_WORDS.test(letters)) || BOOLEANS.test(line);
  const guarded = line.replace(/(^|[;,])(["'\s]*)([=+\-@＝＋－＠])/g, "$1$2'$3");
  return isValue && guarded === line ? `'${line}` : guarded;
}
