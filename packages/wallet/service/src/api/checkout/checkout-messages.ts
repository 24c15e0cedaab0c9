/** The text of the checkout page, in the languages of the web wallet. */

export const LANGUAGES = ["en", "de", "es", "fr", "pt"] as const;
export type Language = (typeof LANGUAGES)[number];

const en = {
  name: "English",
  language: "Language",
  invoice: "Invoice",
  network: "Network:",
  received: "Received",
  remaining: "Remaining",
  payBefore: "Pay before",
  expiredOn: "Expired on",
  timeLeft: "Time left",
  qrCode: "QR code of the payment request",
  amountDue: "Amount due",
  amountPaid: "Amount paid",
  paidOn: "Paid on",
  block: "Block",
  reference: "Reference",
  payByAddress: "Pay by address",
  payWithSignal: "Pay with Signal or by address",
  addressQrCode: "QR code of the address",
  addressAdvice: "This code contains only the address. Scan it, then enter the exact amount yourself.",
  openWebWallet: "Pay with web wallet",
  openApp: "Open in wallet app",
  copyCode: "Copy payment code",
  copy: "Copy",
  copied: "Copied",
  details: "Payment details",
  code: "Payment code",
  address: "Address",
  amount: "Amount",
  back: "Return to shop",
  doNotRepeat: "If you have already paid, do not pay again.",
  offline: "The payment status cannot be loaded. The page will keep retrying.",
  otherToken:
    "A payment in another token was received, and does not count toward this invoice. Contact the seller.",
  states: {
    open: { title: "Waiting for payment", detail: "Scan the code or open it in a MobileCoin wallet." },
    partly_paid: { title: "Partly paid", detail: "The code now requests the remaining amount." },
    syncing: {
      title: "Checking for payments",
      detail: "The code will appear here if a payment is still needed.",
    },
    checking: {
      title: "Checking for payments",
      detail: "The time to pay has ended. Do not send a payment now.",
    },
    paid: { title: "Paid", detail: "Your payment is confirmed." },
    overpaid: {
      title: "Overpaid",
      detail: "The invoice is paid. Contact the seller about a refund of the extra amount.",
    },
    expired: {
      title: "Expired",
      detail: "Do not pay this invoice. If you have already sent funds, contact the seller.",
    },
    cancelled: {
      title: "Canceled",
      detail: "The seller canceled this invoice. If you have already sent funds, contact the seller.",
    },
    paid_late: {
      title: "Paid late",
      detail: "Your payment arrived after the invoice expired. Contact the seller.",
    },
    missing: { title: "Invoice not found", detail: "Check the link, or contact the seller." },
    unavailable: {
      title: "Invoice unavailable",
      detail: "This page will update when the seller can check for payments again.",
    },
  },
};

type Messages = typeof en;

const de: Messages = {
  name: "Deutsch",
  language: "Sprache",
  invoice: "Rechnung",
  network: "Netzwerk:",
  received: "Erhalten",
  remaining: "Restbetrag",
  payBefore: "Zahlbar bis",
  expiredOn: "Abgelaufen am",
  timeLeft: "Verbleibende Zeit",
  qrCode: "QR-Code der Zahlungsanforderung",
  amountDue: "Fälliger Betrag",
  amountPaid: "Bezahlter Betrag",
  paidOn: "Bezahlt am",
  block: "Block",
  reference: "Referenz",
  payByAddress: "Per Adresse bezahlen",
  payWithSignal: "Mit Signal oder per Adresse bezahlen",
  addressQrCode: "QR-Code der Adresse",
  addressAdvice:
    "Dieser Code enthält nur die Adresse. Scanne ihn und gib dann den genauen Betrag selbst ein.",
  openWebWallet: "Mit Web-Wallet bezahlen",
  openApp: "In Wallet-App öffnen",
  copyCode: "Zahlungscode kopieren",
  copy: "Kopieren",
  copied: "Kopiert",
  details: "Zahlungsdetails",
  code: "Zahlungscode",
  address: "Adresse",
  amount: "Betrag",
  back: "Zurück zum Shop",
  doNotRepeat: "Wenn du bereits bezahlt hast, bezahle nicht erneut.",
  offline: "Der Zahlungsstatus kann nicht geladen werden. Die Seite versucht es weiter.",
  otherToken:
    "Eine Zahlung in einem anderen Token ist eingegangen und wird nicht angerechnet. Wende dich an den Verkäufer.",
  states: {
    open: {
      title: "Zahlung ausstehend",
      detail: "Scanne den Code oder öffne ihn in einer MobileCoin-Wallet.",
    },
    partly_paid: { title: "Teilweise bezahlt", detail: "Der Code gilt jetzt für den Restbetrag." },
    syncing: {
      title: "Zahlungen werden geprüft",
      detail: "Der Code erscheint hier, falls noch eine Zahlung nötig ist.",
    },
    checking: {
      title: "Zahlungen werden geprüft",
      detail: "Die Zahlungsfrist ist abgelaufen. Sende jetzt keine Zahlung mehr.",
    },
    paid: { title: "Bezahlt", detail: "Deine Zahlung ist bestätigt." },
    overpaid: {
      title: "Zu viel bezahlt",
      detail: "Die Rechnung ist bezahlt. Wende dich wegen der Erstattung des Mehrbetrags an den Verkäufer.",
    },
    expired: {
      title: "Abgelaufen",
      detail:
        "Bezahle diese Rechnung nicht. Wenn du bereits Geld gesendet hast, wende dich an den Verkäufer.",
    },
    cancelled: {
      title: "Storniert",
      detail:
        "Diese Rechnung wurde storniert. Wenn du bereits Geld gesendet hast, wende dich an den Verkäufer.",
    },
    paid_late: {
      title: "Verspätet bezahlt",
      detail: "Deine Zahlung ist nach Ablauf der Frist eingegangen. Wende dich an den Verkäufer.",
    },
    missing: { title: "Rechnung nicht gefunden", detail: "Prüfe den Link oder wende dich an den Verkäufer." },
    unavailable: {
      title: "Rechnung nicht verfügbar",
      detail: "Diese Seite wird aktualisiert, sobald der Verkäufer wieder Zahlungen prüfen kann.",
    },
  },
};

const es: Messages = {
  name: "Español",
  language: "Idioma",
  invoice: "Factura",
  network: "Red:",
  received: "Recibido",
  remaining: "Pendiente",
  payBefore: "Pagar antes del",
  expiredOn: "Caducó el",
  timeLeft: "Tiempo restante",
  qrCode: "Código QR de la solicitud de pago",
  amountDue: "Importe a pagar",
  amountPaid: "Importe pagado",
  paidOn: "Pagada el",
  block: "Bloque",
  reference: "Referencia",
  payByAddress: "Pagar con la dirección",
  payWithSignal: "Pagar con Signal o con la dirección",
  addressQrCode: "Código QR de la dirección",
  addressAdvice: "Este código solo contiene la dirección. Escanéalo y luego introduce el importe exacto.",
  openWebWallet: "Pagar con la billetera web",
  openApp: "Abrir en la app de billetera",
  copyCode: "Copiar código de pago",
  copy: "Copiar",
  copied: "Copiado",
  details: "Datos del pago",
  code: "Código de pago",
  address: "Dirección",
  amount: "Importe",
  back: "Volver a la tienda",
  doNotRepeat: "Si ya pagaste, no vuelvas a pagar.",
  offline: "No se puede cargar el estado del pago. La página seguirá intentándolo.",
  otherToken: "Se recibió un pago en otro token, que no cuenta para esta factura. Contacta al vendedor.",
  states: {
    open: {
      title: "Esperando el pago",
      detail: "Escanea el código o ábrelo en una billetera de MobileCoin.",
    },
    partly_paid: { title: "Pagada parcialmente", detail: "El código ahora solicita el importe pendiente." },
    syncing: { title: "Comprobando pagos", detail: "El código aparecerá aquí si todavía hace falta pagar." },
    checking: {
      title: "Comprobando pagos",
      detail: "El plazo de pago terminó. No envíes ningún pago ahora.",
    },
    paid: { title: "Pagada", detail: "Tu pago está confirmado." },
    overpaid: {
      title: "Pagada en exceso",
      detail: "La factura está pagada. Contacta al vendedor para que te reembolse el excedente.",
    },
    expired: {
      title: "Caducada",
      detail: "No pagues esta factura. Si ya enviaste fondos, contacta al vendedor.",
    },
    cancelled: {
      title: "Cancelada",
      detail: "Esta factura fue cancelada. Si ya enviaste fondos, contacta al vendedor.",
    },
    paid_late: {
      title: "Pagada fuera de plazo",
      detail: "Tu pago llegó después de que caducara la factura. Contacta al vendedor.",
    },
    missing: { title: "Factura no encontrada", detail: "Revisa el enlace o contacta al vendedor." },
    unavailable: {
      title: "Factura no disponible",
      detail: "Esta página se actualizará cuando el vendedor pueda volver a comprobar los pagos.",
    },
  },
};

const fr: Messages = {
  name: "Français",
  language: "Langue",
  invoice: "Facture",
  network: "Réseau\u00a0:",
  received: "Reçu",
  remaining: "Reste à payer",
  payBefore: "À payer avant le",
  expiredOn: "Expirée le",
  timeLeft: "Temps restant",
  qrCode: "Code QR de la demande de paiement",
  amountDue: "Montant dû",
  amountPaid: "Montant payé",
  paidOn: "Payée le",
  block: "Bloc",
  reference: "Référence",
  payByAddress: "Payer par adresse",
  payWithSignal: "Payer avec Signal ou par adresse",
  addressQrCode: "Code QR de l’adresse",
  addressAdvice: "Ce code ne contient que l’adresse. Scannez-le, puis saisissez vous-même le montant exact.",
  openWebWallet: "Payer avec le portefeuille web",
  openApp: "Ouvrir dans l’application",
  copyCode: "Copier le code de paiement",
  copy: "Copier",
  copied: "Copié",
  details: "Détails du paiement",
  code: "Code de paiement",
  address: "Adresse",
  amount: "Montant",
  back: "Retourner à la boutique",
  doNotRepeat: "Si vous avez déjà payé, ne payez pas une deuxième fois.",
  offline: "Impossible de charger l’état du paiement. La page réessaie automatiquement.",
  otherToken:
    "Un paiement dans un autre jeton a été reçu et ne compte pas pour cette facture. Contactez le vendeur.",
  states: {
    open: {
      title: "En attente du paiement",
      detail: "Scannez le code ou ouvrez-le dans un portefeuille MobileCoin.",
    },
    partly_paid: {
      title: "Partiellement payée",
      detail: "Le code correspond maintenant au montant restant.",
    },
    syncing: {
      title: "Vérification des paiements",
      detail: "Le code s’affichera ici si un paiement est encore nécessaire.",
    },
    checking: {
      title: "Vérification des paiements",
      detail: "Le délai de paiement est écoulé. N’envoyez plus de paiement.",
    },
    paid: { title: "Payée", detail: "Votre paiement est confirmé." },
    overpaid: {
      title: "Trop-perçu",
      detail: "La facture est payée. Contactez le vendeur pour le remboursement de l’excédent.",
    },
    expired: {
      title: "Expirée",
      detail: "Ne payez pas cette facture. Si vous avez déjà envoyé des fonds, contactez le vendeur.",
    },
    cancelled: {
      title: "Annulée",
      detail: "Cette facture a été annulée. Si vous avez déjà envoyé des fonds, contactez le vendeur.",
    },
    paid_late: {
      title: "Payée en retard",
      detail: "Votre paiement est arrivé après l’expiration de la facture. Contactez le vendeur.",
    },
    missing: { title: "Facture introuvable", detail: "Vérifiez le lien ou contactez le vendeur." },
    unavailable: {
      title: "Facture indisponible",
      detail: "Cette page s’actualisera dès que le vendeur pourra de nouveau vérifier les paiements.",
    },
  },
};

const pt: Messages = {
  name: "Português",
  language: "Idioma",
  invoice: "Fatura",
  network: "Rede:",
  received: "Recebido",
  remaining: "Restante",
  payBefore: "Pagar até",
  expiredOn: "Expirou em",
  timeLeft: "Tempo restante",
  qrCode: "Código QR da solicitação de pagamento",
  amountDue: "Valor a pagar",
  amountPaid: "Valor pago",
  paidOn: "Paga em",
  block: "Bloco",
  reference: "Referência",
  payByAddress: "Pagar pelo endereço",
  payWithSignal: "Pagar com o Signal ou pelo endereço",
  addressQrCode: "Código QR do endereço",
  addressAdvice: "Este código contém apenas o endereço. Escaneie-o e depois digite o valor exato.",
  openWebWallet: "Pagar com a carteira web",
  openApp: "Abrir no app da carteira",
  copyCode: "Copiar código de pagamento",
  copy: "Copiar",
  copied: "Copiado",
  details: "Detalhes do pagamento",
  code: "Código de pagamento",
  address: "Endereço",
  amount: "Valor",
  back: "Voltar à loja",
  doNotRepeat: "Se você já pagou, não pague novamente.",
  offline: "Não foi possível carregar o status do pagamento. A página continuará tentando.",
  otherToken:
    "Foi recebido um pagamento em outro token, que não conta para esta fatura. Entre em contato com o vendedor.",
  states: {
    open: {
      title: "Aguardando pagamento",
      detail: "Escaneie o código ou abra-o em uma carteira MobileCoin.",
    },
    partly_paid: { title: "Parcialmente paga", detail: "O código agora solicita o valor restante." },
    syncing: {
      title: "Verificando pagamentos",
      detail: "O código aparecerá aqui se ainda for preciso pagar.",
    },
    checking: {
      title: "Verificando pagamentos",
      detail: "O prazo de pagamento terminou. Não envie um pagamento agora.",
    },
    paid: { title: "Paga", detail: "Seu pagamento foi confirmado." },
    overpaid: {
      title: "Paga a mais",
      detail: "A fatura está paga. Entre em contato com o vendedor para o reembolso do excedente.",
    },
    expired: {
      title: "Expirada",
      detail: "Não pague esta fatura. Se você já enviou fundos, entre em contato com o vendedor.",
    },
    cancelled: {
      title: "Cancelada",
      detail: "Esta fatura foi cancelada. Se você já enviou fundos, entre em contato com o vendedor.",
    },
    paid_late: {
      title: "Paga com atraso",
      detail: "Seu pagamento chegou depois que a fatura expirou. Entre em contato com o vendedor.",
    },
    missing: {
      title: "Fatura não encontrada",
      detail: "Verifique o link ou entre em contato com o vendedor.",
    },
    unavailable: {
      title: "Fatura indisponível",
      detail: "Esta página será atualizada quando o vendedor puder verificar os pagamentos novamente.",
    },
  },
};

export const MESSAGES: Readonly<Record<Language, Messages>> = { en, de, es, fr, pt };
