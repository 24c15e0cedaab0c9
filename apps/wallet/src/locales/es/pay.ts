import { number } from "@mobilecoin-ts/ui/format";
import type { Catalog } from "../catalog.ts";

export const pay: Pick<
  Catalog,
  | "errors/transfers"
  | "gateway"
  | "pay"
  | "pay/amount"
  | "pay/gifts"
  | "pay/scan"
  | "pay/swaps"
  | "payments"
  | "settings/signing"
  | "spend"
> = {
  "errors/transfers": {
    failures: {
      unreachable: "La billetera no puede conectarse a la red. Revisa tu conexión.",
      outage: "La billetera no puede conectarse a la red en este momento. Inténtalo de nuevo más tarde.",
      heldByOffer:
        "Una oferta de intercambio abierta tiene reservados estos fondos. Cancélala o espera a que venza.",
      notEnough: "Tu saldo no cubre el importe y la comisión de red.",
      signerSyncNeeded:
        "Tu saldo confirmado es insuficiente. Primero sincroniza con tu dispositivo de firma.",
      feeOutdated:
        "La comisión de red subió después de preparar este pago, por lo que la red lo rechazaría. Inténtalo más tarde, o cancélalo y crea otro pago cuando aparezca como cancelado.",
      nothingAfterFee: "La comisión de red consumiría todo el importe que recibes.",
      feeChanged:
        "La comisión de red subió después de la revisión, por lo que esta transacción no se envió. Es necesario revisar la nueva comisión.",
      repeated: "Este pago no se envió porque podría repetir otro. Revisa primero tu actividad.",
      fogCertificateExpired:
        "El certificado de tu servidor Fog o el del destinatario caducó. Sus usuarios no pueden enviar ni recibir pagos hasta que el operador lo renueve.",
      recipientUnreachable:
        "El servidor del destinatario no proporcionó la clave necesaria para pagarle. Inténtalo más tarde o pide otra dirección al destinatario.",
      refused: "La red rechazó la transacción.",
      expired: "La transacción venció antes de que la red la confirmara.",
      spentElsewhere: "Otro pago de esta cuenta usó los mismos fondos. Revisa tu saldo y tu actividad.",
      wrongClock:
        "Puede que el reloj de este dispositivo esté mal, así que la billetera no puede verificar el servidor. Revisa la fecha, la hora y la zona horaria, y vuelve a intentarlo.",
      untrusted:
        "Un servidor no superó la verificación, así que la billetera no lo usará. Inténtalo más tarde.",
      outdated:
        "Esta versión de la billetera está desactualizada. Vuelve a cargar la página para actualizarla.",
      storage: "La billetera no puede guardar datos en este navegador. Libera espacio e inténtalo de nuevo.",
      tooYoung:
        "Esta red aún no tiene suficientes transacciones para proteger la privacidad de la tuya. Inténtalo más tarde.",
      giftClaimed: "Este regalo ya se canjeó o se canceló.",
      giftCancelled: "Este regalo se canceló.",
      giftPending: "Este regalo aún no está confirmado. Inténtalo de nuevo en un minuto.",
      giftInvalid:
        "Este código de regalo no es válido o está incompleto. Pide al remitente que vuelva a compartirlo.",
      offerGone: "Esta oferta de intercambio ya no está disponible. Pide una nueva.",
      offerInvalid: "Esta oferta de intercambio no es válida. Pide una nueva.",
      inPieces: "Este importe está repartido en demasiados depósitos pequeños. Primero consolida tus fondos.",
      fundsUnchecked:
        "Este importe necesita fondos que tu Ledger aún no ha comprobado. Selecciona «Comprobar con el Ledger» en Inicio y vuelve a intentarlo.",
      deviceNotConnected:
        "Tu Ledger no está conectado o se desconectó. Conéctalo, cierra Ledger Live y vuelve a intentarlo.",
      deviceLocked: "Tu Ledger está bloqueado. Escribe tu PIN en él y vuelve a intentarlo.",
      deviceWrongApp: "Abre la app MobileCoin en tu Ledger y vuelve a intentarlo.",
      deviceWrongAccount:
        "Este Ledger contiene otra cuenta. Conecta el que usaste para agregar esta cuenta y usa el mismo PIN.",
      deviceRejected: "La solicitud se rechazó en tu Ledger o no se aprobó a tiempo.",
      deviceFailed:
        "Tu Ledger no pudo completar la solicitud. Abre de nuevo la app MobileCoin y vuelve a intentarlo.",
      deviceUnsupported:
        "La app MobileCoin de tu Ledger no puede firmar esta transacción, o su versión no es compatible.",
      deviceNoWebHid:
        "Para usar un Ledger necesitas Chrome, Edge u otro navegador basado en Chromium en una computadora, y un sitio que permita el acceso a dispositivos USB (WebHID).",
      deviceNotLoaded: "No se pudo descargar el módulo de Ledger. Revisa tu conexión y recarga la página.",
      deviceCanceled:
        "Cancelaste la solicitud. Si tu Ledger aún la muestra, recházala en él. Si tu Ledger muestra «Loading Transaction», pulsa ambos botones.",
      unexpected:
        "Se produjo un error inesperado. Vuelve a cargar la página y revisa Actividad antes de intentarlo de nuevo.",
    },
  },
  gateway: {
    unsupportedRecipient: "No puedes enviar a esta dirección desde este sitio",
    unsupportedRecipientDetail: (host) =>
      `La billetera del destinatario usa el servidor ${host}, al que este sitio no se conecta. Pide al operador del sitio que lo agregue, o pide otra dirección al destinatario.`,
  },
  pay: {
    send: "Enviar",
    viewOnly: "Esta cuenta es de solo lectura",
    viewOnlyAdvice:
      "Para enviar, prepara el pago aquí y fírmalo en el dispositivo que tiene las claves de la cuenta.",
    preparePayment: "Preparar un pago",

    to: "Para",
    toPlaceholder: "Nombre, dirección o enlace",
    scan: "Escanear código QR",
    matches: (count) => (count === 1 ? "1 resultado" : `${count} resultados`),
    noMatches: "Ningún contacto coincide",
    noMatchesAdvice: "Pega la dirección del destinatario o escanea su código QR.",
    contacts: "Contactos",
    noContacts: "Pega una dirección de MobileCoin o un enlace de pago, o escanea un código QR.",
    ownAccounts: "Tus cuentas",
    testRecipient: "Destinatario de prueba",
    otherWays: "Otras formas de enviar",
    gift: "Regalos",
    giftDetail: "Envía fondos con un enlace o canjea un regalo",
    more: "Más opciones",
    moreDetail: "Ofertas de intercambio, enlaces de pago y quema",
    problems: {
      mistyped: "Esta dirección está incompleta o mal escrita. Vuelve a copiarla.",
      several: "Este texto contiene más de una dirección o código. Pega solo el que quieras usar.",
      newer:
        "Este código requiere una versión más reciente de la billetera. Vuelve a cargar la página para actualizarla.",
      otherCurrency: "Esta dirección es de otra criptomoneda. Escribe una dirección de MobileCoin.",
      phrase:
        "Esto parece una frase de recuperación. Nunca la compartas: cualquiera que la tenga puede gastar tus fondos.",
      noQrCode:
        "No se encontró ningún código QR en esta imagen. Prueba con una que muestre el código completo.",
      unreadable: "La billetera no pudo leer este contenido. Vuelve a cargar la página e inténtalo de nuevo.",
    },

    newRecipient: "Nuevo destinatario",
    unsavedAddress: "Dirección no guardada",
    ownAccount: "Tu cuenta",
    burnAddress: "Dirección de quema",
    address: "Dirección",
    verified: "Dirección verificada",
    saveContact: "Guardar contacto",
    name: "Nombre",
    save: "Guardar",
    otherServer: (host) => `Este destinatario usa ${host}`,
    otherServerAdvice:
      "Para enviar, la billetera necesita una clave de ese servidor, que verá tu dirección IP. Si lo permites, la billetera se volverá a cargar y se bloqueará.",
    allowServer: "Permitir y volver a cargar",
    request: "Solicitud de pago",
    requestFor: (amount) => `Solicitud de pago de ${amount}`,
    amountChanged: "Este no es el importe solicitado",
    amountChangedAdvice: (requested, amount) =>
      `La solicitud es de ${requested}, pero vas a enviar ${amount}.`,
    requestNote: (note) => `Su nota: “${note}”`,
    requestSite: (host) => `Su enlace de regreso: ${host}`,
    requestUnverified: "Estos datos los indica quien solicita el pago. La billetera no puede verificarlos.",
    expired: "Esta solicitud venció",
    expiredAdvice: (time) =>
      `El plazo del enlace terminó el ${time}. Es posible que el destinatario no acepte un pago tardío, así que pide una nueva solicitud.`,
    ownAddress: "Esta es tu propia dirección",
    ownAddressAdvice: "Los fondos volverán a esta cuenta y pagarás la comisión de red.",
    note: "Nota",
    noteHint: "Solo tú puedes verla. Se guarda en este dispositivo y en tus copias de seguridad.",
    continue: "Continuar",
    lagging: "Puede que tu saldo no esté actualizado",
    laggingAdvice: "La billetera va por detrás de la red. Aun así, puedes enviar.",
    offline: "No hay conexión con la red",
    offlineAdvice: "Puedes completar los datos ahora y enviar cuando tengas conexión.",

    burn: "Quemar",
    burnDetail: "Destruye tokens para siempre; por ejemplo, para obtener su reembolso",
    burnWarning: "La quema no se puede deshacer",
    burnAdvice:
      "Estos fondos se destruirán y el importe será público. Algunos emisores reembolsan los tokens quemados.",
    redemption: "Memo público",
    redemptionHint:
      "Hasta 64 caracteres o exactamente 128 dígitos hexadecimales. Usa el memo que te dio el emisor.",
    redemptionTooLong:
      "Este memo es demasiado largo. Las letras con tilde, la ñ y los emojis cuentan como varios caracteres.",
    swaps: "Ofertas de intercambio",
    swapsDetail: "Cambia un token por otro directamente con alguien",
    links: "Abrir enlaces de pago aquí",
    linksDetail: "Usa esta billetera para los enlaces que empiezan por “mob:”",
    linksRequested: "Si el navegador te lo pide, permite que esta billetera abra enlaces de pago.",
    linksUnsupported: "Este navegador no admite esta función. Pega los enlaces de pago en Enviar.",

    review: "Revisar",
    holdToSend: (amount) => `Mantén para enviar ${amount}`,
    holdToBurn: (amount) => `Mantén para quemar ${amount}`,
    actionFailed: "Algo salió mal",
    changeAmount: "Cambiar importe",

    mergeTitle: "Primero consolida tus fondos",
    mergeReason: (amount) =>
      `Tu saldo está repartido en demasiados depósitos pequeños para enviar ${amount} en un solo pago. Al consolidarlos, se combinan y se envían de vuelta a tu cuenta.`,
    mergeSteps: "Transacciones",
    mergeFees: "Comisiones totales",
    mergeTime: "Tiempo estimado",
    seconds: (count) => (count === "1" ? "1 segundo" : `${count} segundos`),
    minutes: (count) => (count === "1" ? "1 minuto" : `${count} minutos`),
    merge: "Consolidar fondos",
    withoutMerging: (amount) => `Puedes enviar hasta ${amount} sin consolidar.`,
    merging: (done, total) => `Consolidando: ${done} de ${total} completadas`,
    mergingAdvice:
      "Mantén esta página abierta. Puedes detener el proceso cuando quieras sin perder lo avanzado.",
    stop: "Detener",
    stopping: "Se detendrá tras las transacciones pendientes",
    mergeStopped: "Consolidación detenida",
    mergeProgress: (done) =>
      `${done === 1 ? "Se completó 1 transacción" : `Se completaron ${done} transacciones`}. Los fondos consolidados siguen en tu cuenta, menos las comisiones de red.`,
    resumeMerging: "Seguir consolidando",
  },
  "pay/amount": {
    amount: "Importe",
    token: "Token",
    max: "Máx.",
    available: (amount) => `Disponible: ${amount}`,
    problems: {
      nothing: "Escribe un importe mayor que 0",
      // The decimal separator depends on the region: 12,5 in Spain and 12.5 in Mexico.
      get form() {
        return `Escribe un número, como ${number(12.5)}`;
      },
      unit: "Esta unidad no coincide con la moneda seleccionada",
      tooLarge: "Este importe es demasiado alto",
    },
    ambiguous: (options) => `¿Quisiste decir ${options}? Escríbelo de esa forma.`,
    tooManyPlaces: (limit) =>
      limit === 0
        ? "Escribe un número entero"
        : `Escribe como máximo ${limit} ${limit === 1 ? "decimal" : "decimales"}`,
    belowFee: (fee) => `Escribe más de ${fee}. El destinatario paga esa comisión de red con este importe.`,
    withAvailable: (problem, amount) => `${problem}. Tienes ${amount} a tu disposición.`,
    shortfalls: {
      balance: "El importe supera tu saldo",
      reserved:
        "Parte de tu saldo está reservada para un pago pendiente, un regalo o una oferta de intercambio",
      fee: "No queda saldo suficiente para la comisión de red",
      inPieces: "Este importe está repartido en demasiados depósitos pequeños para un solo pago",
    },
    enterIn: (currency) => `Escribir en ${currency}`,
    showLocalCurrency: "Mostrar en moneda local",
    noPrice: (symbol) => `No hay un precio actualizado. Escribe el importe en ${symbol}.`,
  },
  "pay/gifts": {
    gifts: "Regalos",
    gift: "Regalo",
    about: "Envía dinero con un enlace, incluso a quien aún no tiene billetera.",
    createGift: "Crear regalo",
    claimGift: "Canjear regalo",
    yourGifts: "Tus regalos",
    empty: "Aún no has creado ningún regalo.",
    refreshFailed: "No se pudieron actualizar tus regalos",
    states: { claimable: "Sin canjear", claimed: "Canjeado", cancelled: "Cancelado" },
    pending: "Pendiente",
    needsAttention: "Requiere atención",
    notCreatedTitle: "Es posible que este regalo no se haya creado",
    notCreatedText:
      "La billetera se cerró antes de poder confirmar el regalo. Si no aparece entre tus regalos, no se movieron fondos.",
    dismiss: "Descartar",
    overdue: "Tu regalo sigue sin canjear",
    overdueText:
      "Los regalos no vencen. Vuelve a compartir el enlace o cancela el regalo para recuperar los fondos.",
    reminderDue: "Recordatorio pendiente",
    dismissReminder: "Descartar recordatorio",
    viewGift: "Ver regalo",
    amountWithNote: (amount, note) => `${amount} · ${note}`,

    note: "Nota privada",
    noteHint: "Solo tú puedes ver esta nota.",
    noteTooLong: "Acorta la nota a unos 50 caracteres o menos",
    remindOn: "Avisarme si sigue sin canjear el",
    remindHint: "Los regalos no vencen. Puedes cancelar un regalo mientras no se haya canjeado.",
    remindProblems: {
      invalid: "Escribe una fecha con un año de cuatro dígitos",
      past: "Elige hoy o una fecha posterior",
    },
    supportedWallets:
      "El destinatario canjea el regalo en un navegador. La mayoría de las apps para Android, iOS y escritorio no pueden canjearlo.",
    showLink: "Mostrar enlace de regalo",
    review: "Revisar",
    reviewGift: "Revisar regalo",
    reminder: "Recordatorio",
    holdToCreate: "Mantén para crear el regalo",
    loadingLink: "Tu regalo está confirmado, pero aún no se pudo cargar su enlace",

    secretTitle: "Cuida este enlace como si fuera efectivo",
    secretText:
      "Cualquiera que lo tenga puede canjear el regalo, así que compártelo solo con el destinatario.",
    link: "Enlace de regalo",
    code: "Código de regalo",
    copyLink: "Copiar enlace",
    remindsOn: (date) => `Verás un recordatorio el ${date} si el regalo sigue sin canjear.`,
    cancel: {
      label: "Cancelar regalo",
      title: "¿Cancelar este regalo?",
      details:
        "Los fondos volverán a tu saldo, menos una comisión de red. Hasta que se confirme la cancelación, alguien todavía puede canjear el regalo.",
      failed: "El regalo no se canceló",
    },
    outcomes: {
      claimed: "Este regalo fue canjeado. La cadena de bloques pública no muestra quién lo canjeó.",
      cancelled: "Cancelaste este regalo. Los fondos se devolvieron a tu saldo, menos la comisión de red.",
    },
    notFound: "Este regalo no está en esta cuenta.",

    claimField: "Enlace o código de regalo",
    claimHint: "Pégalo o escanéalo. También sirven los códigos de transferencia antiguos.",
    scan: "Escanear código QR",
    checking: "Comprobando el regalo…",
    notGift: "Esto no es un enlace ni un código de regalo",
    mistypedGift: "Este código de regalo está incompleto o mal escrito. Vuelve a copiarlo.",
    claimFailed: "No se pudo canjear este regalo",
    viewOnly: "Una cuenta de solo lectura no puede crear ni canjear regalos. Cambia a otra cuenta.",
    otherGift: "Canjear otro regalo",
    tryAgain: "Reintentar",

    welcomeTitle: "Recibiste un regalo",
    welcomeCreate: "Crea una billetera de MobileCoin para canjearlo. Solo necesitas una contraseña.",
    welcomeUnlock: "Desbloquea tu billetera para canjearlo.",
    createWallet: "Crear billetera",
    haveWallet: "Ya tengo una billetera",
    unlockWallet: "Desbloquear billetera",
    readyToClaim: "Listo para canjear",
    noLongerAvailable: "Ya no está disponible",
    lookupPrivacy:
      "Al comprobar un regalo, el servidor de la red puede conocer tu dirección IP y qué regalo comprobaste. Nunca recibe el código de regalo.",
    problems: {
      claimed: {
        title: "Este regalo ya se canjeó o se canceló",
        text: "Un regalo solo se puede canjear una vez. Si no lo canjeaste tú, habla con el remitente.",
      },
      cancelled: { title: "Este regalo se canceló", text: "Los fondos se devolvieron al remitente." },
      pending: {
        title: "Este regalo aún no está en la red",
        text: "Inténtalo de nuevo en un minuto. Si sigue sin aparecer, puede que sea de otra red.",
      },
      invalid: {
        title: "Este enlace de regalo no es válido",
        text: "Puede que esté incompleto o sea de otra red. Pide al remitente que vuelva a compartirlo.",
      },
      unavailable: {
        title: "No se pudo comprobar este regalo",
        text: "Puedes continuar. La billetera volverá a comprobarlo antes de que lo canjees.",
      },
    },
  },
  "pay/scan": {
    scan: "Escanear código QR",
    hint: "Coloca el código QR dentro del recuadro",
    choose: "Elegir una imagen",
    camera: "Vista previa de la cámara",
    problems: {
      denied: "El acceso a la cámara está bloqueado",
      none: "No se encontró ninguna cámara",
      busy: "No se pudo iniciar la cámara",
      insecure: "Cámara no disponible",
    },
    advice: {
      denied:
        "Permite que este sitio use la cámara en los ajustes del navegador, o elige una imagen del código QR.",
      none: "Elige una imagen del código QR o pega el código como texto.",
      busy: "Puede que otra app la esté usando. Cierra esa app o elige una imagen del código QR.",
      insecure:
        "Los navegadores solo permiten usar la cámara en páginas HTTPS. Elige una imagen del código QR.",
    },
    noCode: "No se encontró ningún código QR",
    noCodeAdvice: "Prueba con una imagen nítida y de frente que muestre el código completo.",
  },
  "pay/swaps": {
    swaps: "Ofertas de intercambio",
    about:
      "Cambia un token por otro directamente con otra persona. Las dos transferencias se completan a la vez o no se completa ninguna, así que no hace falta confianza mutua.",
    createOffer: "Crear oferta",
    takeOffer: "Aceptar oferta",
    empty: "No tienes ofertas de intercambio abiertas.",
    openOffers: "Ofertas abiertas",
    refreshFailed: "No se pudieron actualizar tus ofertas",
    terms: (give, receive) => `${give} por ${receive}`,
    youGive: "Entregas",
    youReceive: "Recibes",
    expiresIn: "Vence en",
    blocks: (count) => (count === "1" ? "1 bloque" : `${count} bloques`),
    atMostBlocks: (count) => `${count} bloques como máximo`,
    withTime: (blocks, time) => `${blocks} (aprox. ${time})`,
    earlyExpiry:
      "La red puede fijar un vencimiento anterior. Verás el número exacto de bloques cuando se cree la oferta.",
    minimum: "Importe mínimo",
    shareHint:
      "Cualquiera que tenga el enlace puede aceptar esta oferta, pero solo con estas condiciones. Si una app de chat corta el enlace o el destinatario usa otra app de billetera, envía el archivo.",
    copyLink: "Copiar enlace",
    saveFile: "Guardar como archivo",
    cancel: {
      label: "Cancelar oferta",
      title: "¿Cancelar esta oferta?",
      details:
        "Al cancelar se cobra una comisión de red. Hasta que se confirme la cancelación, alguien todavía puede aceptar la oferta.",
      failed: "La oferta no se canceló",
    },

    newOffer: "Crear oferta de intercambio",
    sameToken: "Elige dos tokens distintos",
    allowPartial: "Permitir intercambios parciales",
    allowPartialHint:
      "Permite aceptar una parte de la oferta al mismo tipo de cambio. El primer intercambio cierra la oferta.",
    minimumMissing: "Escribe un importe mínimo o desactiva los intercambios parciales",
    minimumTooHigh: "No puede superar el importe que entregas",
    expiryHint:
      "Las ofertas vencen tras cierto número de bloques, así que el plazo depende de la actividad de la red.",
    review: "Revisar",
    reviewOffer: "Revisar oferta",
    creatingOffer: "Creando oferta…",
    holdToOffer: (amount) => `Mantén para ofrecer ${amount}`,
    reserved:
      "Toda la moneda que respalda esta oferta queda reservada hasta que la oferta se acepte, se cancele o venza. Esa moneda puede valer mucho más que la oferta, incluso todo tu saldo.",

    offer: "Oferta de intercambio",
    offerField: "Enlace de la oferta",
    offerHint: "Pega el enlace o el texto que recibiste.",
    chooseFile: "Elegir archivo",
    notOffer: "Esto no es una oferta de intercambio completa. Copia todo el enlace e inténtalo de nuevo.",
    checkFailed: "No se pudo comprobar esta oferta",
    closed: {
      taken: "Esta oferta ya se aceptó",
      cancelled: "Esta oferta se canceló",
      expired: "Esta oferta venció",
      invalid: "Esta oferta no es válida",
      malformed: "Este enlace está incompleto",
    },
    askForNew: "Pide una oferta nueva al remitente.",
    askForFile:
      "Algunas apps de chat cortan los enlaces largos. Pide al remitente que comparta la oferta como archivo.",
    otherOffer: "Abrir otra oferta",
    ownOffer: "Esta es tu propia oferta",
    ownOfferAdvice: "Si la aceptas, ambos importes volverán a esta cuenta y pagarás la comisión de red.",
    feeNote: "La comisión de red se descuenta del importe que recibes.",
    fillAmount: "Importe que recibirás",
    fillRange: (minimum, maximum) => `Escribe un importe entre ${minimum} y ${maximum}`,
    reviewSwap: "Revisar intercambio",
    holdToSwap: (amount) => `Mantén para intercambiar ${amount}`,
    tryAgain: "Reintentar",
  },
  payments: {
    outbox: "En curso",
    needsAttention: "Requiere atención",
    preparing: "Este pago se está preparando. Mantén la aplicación abierta y no lo envíes de nuevo.",
    updatingBalance: "Tu saldo y tu actividad se actualizarán en breve.",
    feeRose:
      "La comisión de red subió después de que confirmaras este pago. Es poco probable que la red lo acepte si la comisión no baja. Si vence, los fondos se quedan en tu cuenta.",
    proofRejected:
      "Es posible que tu proveedor de Fog haya enviado datos incorrectos. Haz una búsqueda de fondos en todos los bloques. Si el problema continúa, cambia de proveedor.",
    openScan: "Abrir búsqueda de fondos",
    payment: "Pago",
    to: (name) => `Para ${name}`,
    toSeveral: (count) => `Para ${count} destinatarios`,
    burn: "Quema",
    purposes: {
      pay: "Pago",
      merge: "Consolidación de fondos",
      fundGift: "Nuevo regalo",
      claimGift: "Canje de regalo",
      cancelGift: "Cancelación de regalo",
      swap: "Intercambio",
      cancelSwap: "Cancelación de oferta",
      adopted: "Pago",
    },
    titles: {
      waiting: "Esperando un pago anterior",
      sending: "Enviando",
      notSent: "No enviado",
      pending: "Pendiente",
      delayed: "Tarda más de lo habitual",
      rejected: "Rechazado por la red",
      ready: "Listo para enviar",
      stopped: "Aún puede completarse",
      canceling: "Cancelando",
      tooLate: "Demasiado tarde: pagado",
      canceled: "Cancelado",
      confirmed: "Confirmado",
      failed: "Fallido",
      unknown: "Estado desconocido",
      unsigned: "Pendiente de firma",
    },
    details: {
      waiting:
        "Este pago se enviará cuando se confirme tu pago anterior. Mantén esta página abierta hasta entonces.",
      sending: "Mantén esta página abierta un momento.",
      notSent: "No han salido fondos de tu cuenta. Este pago no se enviará a menos que tú decidas enviarlo.",
      pending: "Esperando la confirmación de la red. Suele tardar unos segundos.",
      delayed:
        "La billetera aún no puede ver el resultado de este pago. Puede que ya se haya completado o que aún se complete, así que no lo envíes de nuevo. La billetera seguirá intentándolo mientras esté abierta.",
      rejected:
        "Es poco probable que este pago se complete, pero no se sabrá con certeza hasta que venza. Puedes reintentarlo aquí sin riesgo: nunca se pagará dos veces.",
      ready:
        "Existe una copia de esta transacción fuera de la billetera, así que podría confirmarse aunque no la envíes. Puedes enviarla aquí sin riesgo: nunca se pagará dos veces.",
      canceling:
        "El pago aún puede completarse hasta que la red confirme la cancelación, así que no vuelvas a enviarlo todavía.",
      canceled: "Cancelaste este pago y el destinatario no lo recibió. Para pagarle, inicia un pago nuevo.",
      tooLate:
        "El pago se confirmó antes de que pudiera cancelarse, así que el destinatario lo recibió. No se te cobró la cancelación.",
      exported:
        "Firma este pago en tu dispositivo sin conexión. Una vez firmado, cualquiera que tenga el archivo firmado puede enviarlo.",
      stoppedByUser:
        "Detuviste este pago y la billetera no volverá a enviarlo. Puede que ya haya llegado a la red, así que no vuelvas a pagar hasta que aparezca como cancelado.",
      stopped:
        "La billetera no enviará este pago. Si un intento anterior llegó a la red, todavía podría confirmarse y, en ese caso, aparecería en tu actividad.",
      unknown:
        "La billetera no puede determinar si este pago se completó. Revisa tu actividad antes de volver a enviarlo.",
      unsigned: "No han salido fondos de tu cuenta. Firma este pago en tu dispositivo sin conexión.",
    },
    confirmedIn: (block) => `Incluido en el bloque ${block}.`,
    expiresAt: (block, time) =>
      `Vence si no se ha confirmado al llegar al bloque ${block} (dentro de aprox. ${time}).`,
    failures: {
      expired: "Este pago venció antes de confirmarse. No salieron fondos de tu cuenta.",
      inputSpent: "Los fondos de este pago se usaron antes en otra operación, así que no se envió.",
      interrupted: "Este pago se interrumpió antes de enviarse. No salieron fondos de tu cuenta.",
      discarded: "Cancelaste este pago. No salieron fondos de tu cuenta.",
      outputTaken: "Este pago entró en conflicto con otra transacción. No salieron fondos de tu cuenta.",
      keyReused: "Este pago entró en conflicto con uno anterior. No salieron fondos de tu cuenta.",
    },
    switchedTo: (name) => `Cambiaste a la cuenta “${name}”`,
    youReceive: "Recibes",
    fee: "Comisión de red",
    note: "Nota",
    review: "Revisar",
    holdToSend: "Mantén para enviar",
    cancel: "Cancelar pago",
    cancelTitle: "¿Cancelar este pago?",
    stop: "Detener pago",
    stopDetails:
      "La billetera dejará de enviar este pago de inmediato. Es gratis y funciona sin conexión. Si el pago ya llegó a la red, aún podría completarse.",
    stopNextStep:
      "Después puedes completar la cancelación pagando una comisión de red, o esperar a que el pago venza.",
    finishCancel: "Completar cancelación",
    cancellationFee: "Comisión de cancelación",
    payCancelFee: "Pagar comisión y cancelar",
    staysStopped:
      "Si cierras esta ventana, el pago seguirá detenido y podrás completar la cancelación más tarde.",
    cancelDetails:
      "Es posible que este pago ya esté en camino. Si la red confirma primero la cancelación, solo pagas esta comisión. De lo contrario, el destinatario recibe el pago y la cancelación no cuesta nada.",
    cancellationFailed: "La cancelación no se ha completado.",
    cancelFailed: "No se pudo cancelar este pago. Consulta su estado.",
    dismiss: "Descartar",
    dismissFailed: "No se pudo guardar este cambio. Inténtalo de nuevo.",
    openSigning: "Abrir Firma sin conexión",
    done: "Listo",
    sendAnother: "Enviar otro pago",
    notFound:
      "Este dispositivo no tiene registro de este pago. Revisa tu actividad antes de volver a enviarlo.",
    goHome: "Ir a Inicio",
  },
  "settings/signing": {
    title: "Firma sin conexión",
    intro:
      "Guarda tu clave de gasto en un dispositivo que nunca se conecte a internet. Los pagos se preparan con una cuenta de solo lectura en otro dispositivo y, para firmarlos, transfieres archivos entre ambos.",
    fileHint: "Pega el contenido del archivo o arrastra el archivo aquí.",
    chooseFile: "Elegir archivo",

    sign: "Firmar una solicitud",
    signText: "Abre una solicitud de tu cuenta de solo lectura. Podrás revisarla antes de firmar.",
    requestFile: "Archivo de solicitud",
    invalidRequest:
      "Esta solicitud no es válida para esta cuenta. Cambia a la cuenta correspondiente y usa el archivo de solicitud más reciente.",
    syncRequest: (outputs) => `Solicitud de sincronización de pagos recibidos (${outputs})`,
    syncRequestText:
      "La respuesta indica cuáles de estos pagos se han gastado. No se puede usar para mover fondos.",
    downloadResponse: "Descargar respuesta",
    review: "Revisar pago",
    to: "Para",
    thisAccount: "Esta cuenta",
    amount: "Importe",
    fee: "Comisión de red",
    total: "Total",
    expiry: "Vence en el bloque",
    timeLeft: "Tiempo restante estimado",
    unknownRecipient: "No está en tus contactos. Confirma con el destinatario esta huella de su dirección:",
    swap: "Intercambio de tokens",
    unusualOutput: (index) => `Este pago mueve fondos a la subdirección ${index}`,
    unusualOutputText: (amount) =>
      `El importe de ${amount} no aparecerá en tu saldo a menos que tu billetera haga seguimiento de esta subdirección. Firma solo si la usas.`,
    holdToSign: "Mantén para firmar",
    signReason: "Tus ajustes de seguridad exigen la contraseña para un pago de este importe.",
    signed: "Pago firmado. Para enviarlo, importa el archivo descargado en tu cuenta de solo lectura.",
    responseSaved: "Respuesta descargada. Impórtala en tu cuenta de solo lectura.",

    exportKeys: "Exportar clave de visualización",
    exportKeysText:
      "Cualquiera que tenga este archivo puede ver todos los pagos pasados y futuros a esta cuenta, y no podrás revocar ese acceso.",
    oldGiftsTitle: "Los enlaces de regalo antiguos pueden poner en riesgo tus fondos",
    oldGiftsText:
      "Si esta cuenta creó alguna vez un regalo en la versión 0.11 o anterior, o en otra aplicación, cualquiera que tenga este archivo y ese enlace de regalo, aunque ya esté usado, puede llevarse todos tus fondos. En ese caso, mueve primero tus fondos a una cuenta nueva.",
    oldGiftFoundTitle: "Esta cuenta tiene un enlace de regalo antiguo",
    oldGiftFoundText:
      "Cualquiera que tenga este archivo y ese enlace, aunque ya esté usado, puede llevarse todos tus fondos. Mueve tus fondos a una cuenta nueva antes de compartir el archivo.",
    downloadAnyway: "Descargar de todos modos",
    exportKeysReason:
      "La clave de visualización permite ver de forma permanente los pagos que recibe esta cuenta.",
    downloadKeys: "Descargar clave",

    addViewOnly: "Agregar una cuenta de solo lectura",
    addViewOnlyText:
      "Importa una clave de visualización para ver el saldo de una cuenta y preparar pagos para firmar. La primera sincronización revisa la cadena de bloques y puede tardar un rato. Puedes pausarla.",
    name: "Nombre de la cuenta",
    nameRequired: "Escribe un nombre para esta cuenta.",
    keysFile: "Archivo de clave de visualización",
    invalidKeys: "Este archivo de clave de visualización no es válido.",
    accountExists: "Esta cuenta ya está en tu billetera.",
    addAccount: "Agregar cuenta",

    viewOnly: "Esta cuenta es de solo lectura",
    viewOnlyText:
      "Aquí puedes ver los pagos recibidos y preparar pagos nuevos, que deberás firmar en tu dispositivo de firma.",
    sync: "Sincronizar con tu dispositivo de firma",
    synced: "Tu saldo está al día. No hay nada que sincronizar.",
    unsynced: (amount) =>
      `Recibiste un importe de ${amount} que aún no está en tu saldo. Solo tu dispositivo de firma puede confirmar que no se ha gastado.`,
    downloadSyncRequest: "Descargar solicitud",

    prepare: "Preparar un pago",
    recipient: "Dirección del destinatario",
    invalidRecipient: "Escribe una dirección de MobileCoin válida.",
    preparePayment: "Preparar pago",
    prepareFailed: "No se pudo preparar el pago",
    errors: {
      other: "Revisa tu conexión e inténtalo de nuevo.",
    },

    prepared: "Pagos preparados",
    awaitingSignature: (amount) => `${amount}, pendiente de firma`,
    readyToSend: (amount) => `${amount}, firmado y listo para enviar`,
    downloadRequest: "Descargar solicitud de firma",
    cancelPayment: "Cancelar pago",
    reviewAndSend: "Revisar y enviar",

    importResponse: "Importar una respuesta",
    responseFile: "Archivo de tu dispositivo de firma",
    invalidResponse: "Este archivo no corresponde a ninguna solicitud de esta cuenta.",
    responseImported: "Respuesta importada",
  },
  spend: {
    fee: "Comisión de red",
    total: "Total",
    youReceive: "Recibes",
    remaining: "Saldo restante",
    account: "Cuenta",
    sending: "Enviando…",
    cannotPrepare: "No se pudo preparar este pago",
    tryAgain: "Reintentar",
    passwordRequired: (amount) => `Se requiere la contraseña a partir de ${amount}.`,
    unusualFee: {
      title: "La comisión de red es mucho más alta de lo habitual",
      advice:
        "Puede ser algo temporal, o un servidor podría estar indicando una comisión falsa. Inténtalo más tarde, salvo que de verdad quieras pagarla.",
      usual: "Comisión habitual",
      allow: "Permitir esta comisión",
    },
    repeats: {
      alreadyPaid: "Ya enviaste un pago para esta solicitud",
      alreadyPaidAddress: "Ya enviaste un pago a esta dirección",
      alreadyPaidAdvice: "Continúa solo si quieres enviar otro pago.",
      invoiceAdvice:
        "Antes de volver a pagar, abre la página de pago para ver el estado actual de la factura.",
      paidInFull: "Ya pagaste esta solicitud por completo",
      paidInFullAdvice: "Continúa solo si quieres pagarla de nuevo.",
      sentInTotal: (amount) => `Enviaste ${amount} en total.`,
      sentInBatch:
        "Un pago a varios destinatarios incluyó esta solicitud, pero su parte no se conoce en este dispositivo.",
      includesAccounts: (names) => `Esto incluye pagos de tus otras cuentas: ${names}.`,
      lastPaidOn: (day) => `Tu último pago fue el ${day}.`,
      justPaid: "Acabas de pagar a este destinatario",
      justPaidText: (amount) => `Tu pago de ${amount} se confirmó. Si continúas, enviarás otro pago.`,
      earlierPayment: "Ya iniciaste un pago a este destinatario",
      earlierPaymentText: (amount) =>
        `Tu pago de ${amount} no se ha confirmado. Si continúas, podrían completarse los dos pagos.`,
      viewPayment: "Ver pago",
      fromAccount: (name) => `El pago anterior es de tu cuenta “${name}”.`,
      earlierGift: "Ya iniciaste un regalo por este monto",
      morePayments: (count) =>
        count === 1 ? "Hay 1 pago similar más." : `Hay ${count} pagos similares más.`,
      notSent: "Este pago no se envió porque podría repetir otro",
    },
  },
};
