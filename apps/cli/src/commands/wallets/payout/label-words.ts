/** The words, in lower case and without accents, that can describe an amount without changing its unit. */
const LABEL_WORDS: ReadonlySet<string> = new Set(
  `amount amounts amt pay payment payments payout payouts payable paid salary salaries wage wages bonus reward rewards prize
  tip tips fee fees grant refund commission compensation earnings share sum total subtotal value balance price cost qty
  quantity transfer send net gross due owed owing final base basic approved outstanding invoice take home after before tax
  taxes deductions this day week month year daily weekly monthly annual mobilecoin token tokens whole full in to be of for the
  incl excl vat rounded advance arrears dispute contract question ok new done ordnung
  betrag betrage betraege summe gesamt gesamtbetrag lohn gehalt auszahlung auszahlungsbetrag zahlung netto brutto zu zahlen
  montant montants somme salaire paie prime brut payer verser a en de du
  importe importes monto cantidad salario sueldo pago pagar neto bruto valor valores quantia pagamento liquido em do importo
  january february march april may june july august september october november december
  jan feb mar apr jun jul aug sep sept oct nov dec q
  januar februar marz mai juni juli oktober dezember`.split(/\s+/),
);

/** Returns whether a word is known to describe an amount without changing its unit, as `net` and `March` do. */
export function isLabelWord(word: string): boolean {
  return LABEL_WORDS.has(fold(word));
}

/** Returns text in lower case and without accents. */
export function fold(text: string): string {
  return text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
}
