import type { Catalog } from "../catalog.ts";

export const home: Pick<
  Catalog,
  | "activity"
  | "contacts"
  | "home"
  | "home/history"
  | "masking"
  | "notifications"
  | "privacy"
  | "receive"
  | "settings/devices"
  | "settings/privacy"
  | "sharing"
  | "sync"
> = {
  activity: {
    unknownDate: "Fecha desconocida",
    verifiedSender: "Remitente verificado",
    historyFailed: "No se pudo cargar toda tu actividad. La billetera seguirá intentándolo.",
    pending: "Pendiente",
    sentTo: (name) => `Enviado a ${name}`,
    burned: "Quemado",
    recipientAndOthers: (name, count) => `${name} y ${count} más`,
    transferTo: (name) => `Transferencia a ${name}`,
    transferFrom: (name) => `Transferencia desde ${name}`,
    alreadyDeducted: "Ya descontado",
    totals: { received: "Total recibido", sent: "Total enviado", fees: "Total de comisiones" },
    categories: {
      selfTransfer: "Enviado a tu propia cuenta",
      incomplete: "Cambio de saldo",
      received: "Recibido",
      sent: "Enviado",
      merged: "Fondos consolidados",
      giftCreated: "Regalo creado",
      giftClaimed: "Regalo canjeado",
      giftCanceled: "Regalo cancelado",
      giftReceived: "Regalo recibido",
      swapped: "Intercambio",
      paymentCanceled: "Pago cancelado",
      offerCanceled: "Oferta de intercambio cancelada",
      fee: "Comisión de red",
    },
  },
  contacts: {
    title: "Contactos",
    add: "Agregar contacto",
    addShort: "Agregar",
    empty:
      "Aún no tienes contactos. Guarda una dirección para encontrarla por su nombre al enviar y reconocer sus pagos.",
    search: "Buscar contactos",
    noResults: "Ningún contacto coincide con tu búsqueda.",
    lastReceived: (amount) => `Recibiste ${amount}`,
    lastSent: (amount) => `Enviaste ${amount}`,
    noPayments: "Aún no hay pagos",

    contact: "Contacto",
    notFound: "Este contacto no existe. Puede que se haya eliminado.",
    viewContacts: "Ver contactos",
    send: "Enviar",
    verified: "Dirección verificada",
    verifiedExplanation: (name) =>
      `Comparaste los números de seguridad con ${name} y confirmaste que esta dirección es suya.`,
    unverified: "Dirección sin verificar",
    unverifiedExplanation: "Compara los números de seguridad para asegurarte de que esta dirección es suya.",
    verify: "Verificar dirección",
    verifyAgain: "Volver a verificar",

    activity: "Actividad",
    seeAll: "Ver todo",
    senderVerification: "Cómo se verifica al remitente",
    senderVerificationExplanation: (name) =>
      `Un pago puede incluir un memo cifrado que identifica la dirección del remitente. Solo el titular de esa dirección puede firmarlo. ${name} aparece como remitente únicamente cuando este dispositivo ha comprobado la firma.`,
    address: "Dirección",
    note: "Nota",
    noteHint: "Solo tú puedes ver esta nota.",
    name: "Nombre",
    edit: "Editar contacto",
    save: "Guardar",
    cancel: "Cancelar",
    delete: "Eliminar",
    deleteContact: "Eliminar contacto",
    deleteTitle: (name) => `¿Eliminar a ${name}?`,
    deleteExplanation:
      "Los pagos con este contacto y sus notas seguirán en tu actividad, sin el nombre. Puedes volver a agregar la dirección cuando quieras.",

    verifyTitle: (name) => `Verificar a ${name}`,
    verifyInstructions: (name) =>
      `Habla con ${name} por teléfono o en persona. Cada uno debe abrir el contacto del otro en esta billetera, seleccionar “Verificar dirección” y leer en voz alta su número de seguridad.`,
    theirNumber: (name) => `Número de seguridad de ${name}`,
    yourNumber: "Tu número de seguridad",
    verifyWarning: "Asegúrate de reconocer su voz. Otra persona podría estar usando su cuenta de chat.",
    match: "Coinciden",
    mismatch: "No coinciden",
    mismatchTitle: "No envíes fondos a esta dirección",
    mismatchExplanation: (name) =>
      `Esta no es la dirección que usa ${name}. Elimina este contacto y vuelve a pedirle la dirección por otro medio.`,
    yourNumberFailed: "No se pudo cargar tu número de seguridad. Cierra esta ventana e inténtalo de nuevo.",

    saveContact: "Guardar contacto",
    addressHint: "Pega una dirección o un enlace, escanea un código QR o arrastra su imagen aquí.",
    addressOptionalHint:
      "Agrega su dirección para verificar quién envió un pago. Sin ella, el nombre es solo una etiqueta.",
    addressValid: "Dirección válida",
    addressMatches: "Esta dirección coincide con la del pago.",
    addressDiffers: "Esta dirección no coincide con la del pago.",
    errors: {
      noCode:
        "Esto no es una dirección de MobileCoin. Copia toda la dirección o el enlace e inténtalo de nuevo.",
      mistyped: "Esta dirección está incompleta o mal escrita. Vuelve a copiarla.",
      several: "Este texto contiene más de una dirección o código. Pega solo el que quieras usar.",
      newer: "Este código es de una app más reciente. Actualiza esta billetera o pide otro código.",
      otherCurrency: "Esta dirección es de otra criptomoneda.",
      phrase:
        "Esto parece una frase de recuperación. Bórrala de este campo y nunca la compartas. Cualquiera que la tenga puede gastar los fondos de la cuenta.",
      noQrCode: "No se encontró ningún código QR en esta imagen.",
      gift: "Esto es un código de regalo, no una dirección. Para canjearlo, pégalo en Enviar.",
      noName: "Escribe un nombre.",
      notSaved: "No se pudieron guardar los cambios. Inténtalo de nuevo.",
    },
    duplicate: (name) => `Esta dirección ya está guardada como ${name}`,
    viewContact: "Ver contacto",
    scan: "Escanear código QR",
  },
  home: {
    title: "Inicio",
    send: "Enviar",
    receive: "Recibir",
    updatedJustNow: "Actualizado ahora mismo",
    updated: (when) => `Actualizado ${when}`,
    updating: "Actualizando…",
    notUpdated: "Se muestra tu último saldo conocido",
    asOfBlock: (block) => `Saldo hasta el bloque ${block}`,
    delayed: "Actualización con retraso",
    delayedExplanation: (blocks) =>
      `El servidor va ${blocks} ${blocks === "1" ? "bloque" : "bloques"} por detrás de la red, así que pueden faltar pagos recientes.`,
    offline: "Sin conexión",
    tryAgain: "Reintentar",
    unreachable: "No hay conexión con la red",
    unreachableAdvice:
      "Tu saldo aún no se ha cargado, pero esto no afecta a tus fondos. La billetera seguirá intentándolo.",
    checkConnection: "Revisa tu conexión.",
    archivedPayments: "Pagos anteriores a la resincronización",
    loading: "Cargando tu saldo. La primera vez tarda unos segundos.",
    available: (amount) => `Disponible para enviar: ${amount}`,
    availableExplanation: "El resto está reservado para pagos pendientes u ofertas de intercambio abiertas.",
    unverified: (amount) =>
      `Recibiste ${amount} más. Sincroniza con tu dispositivo de firma para comprobar que ese importe no se ha gastado.`,
    openSigning: "Abrir Firma sin conexión",
    otherTokens: "Otros tokens",
    hide: "Ocultar saldos",
    hiddenToast: "Los saldos estarán ocultos cada vez que abras la billetera",
    undo: "Deshacer",

    account: "Cuenta",
    accounts: "Cuentas",
    addAccount: "Agregar cuenta",
    manageAccount: (name) => `Administrar ${name}`,
    switchFailed: "No se pudo cambiar de cuenta. Inténtalo de nuevo.",
    selected: "Seleccionada",
    notBackedUp: "Frase sin guardar",

    backupTitle: "Guarda tu frase de recuperación",
    backupExplanation:
      "La necesitarás para recuperar tus fondos si pierdes este dispositivo o borras los datos del navegador.",
    backUp: "Guardar ahora",

    otherDeviceTitle: "Actividad desde otro dispositivo",
    otherDeviceExplanation: (count) =>
      `No hay registro de que ${count === 1 ? "esta transacción se haya" : `estas ${count} transacciones se hayan`} hecho en este navegador. Es normal si también usas esta cuenta en otro lugar.`,
    otherDeviceMore: (count) => `${count} más en Actividad`,
    recognized: "Fui yo",
    notRecognized: "No fui yo",
    secureTitle: "Transfiere tus fondos a una cuenta nueva",
    secureExplanation:
      "Si no hiciste esta transacción, es posible que otra persona tenga tu frase de recuperación o tus claves y pueda gastar los fondos de esta cuenta. Cambiar la contraseña no se lo impedirá.",
    secureSteps: {
      create:
        "Crea otra cuenta con una frase de recuperación nueva. Si no confías en este dispositivo, usa otro.",
      move: "Envía cuanto antes todo el saldo de cada token a la cuenta nueva.",
      share: "Deja de usar la dirección de esta cuenta y comparte la nueva con tus contactos.",
    },

    faucetExplanation: "Los MOB de prueba son gratis y no tienen valor real.",
    faucetRequest: "Obtener MOB de prueba",
    faucetResults: {
      sent: "Tus MOB de prueba están en camino",
      unreachable:
        "No se pudo conectar con el servicio de MOB de prueba. Revisa tu conexión e inténtalo de nuevo.",
      rateLimited: "El servicio de MOB de prueba alcanzó su límite. Inténtalo más tarde.",
      failed: "El servicio de MOB de prueba no pudo completar tu solicitud. Inténtalo más tarde.",
    },

    activity: "Actividad",
    seeAll: "Ver todo",
    empty: "Aún no hay actividad. Comparte tu dirección para recibir tu primer pago.",
    emptyTestNetwork:
      "Aún no hay actividad. Para probar la billetera, obtén MOB de prueba. Son gratis y no tienen valor real.",
    unchecked: (amount) => `${amount} sin comprobar`,
    otherAccountTitle: (name) => `Actividad en ${name} desde otro dispositivo`,
    reviewActivity: "Revisar actividad",
    moreNotices: "Mostrar más avisos",
    fewerNotices: "Mostrar menos avisos",
    saveFailedAdvice:
      "Tus fondos no se ven afectados. Comprueba que el dispositivo tenga espacio libre. La billetera seguirá intentándolo.",
  },
  "home/history": {
    title: "Actividad",
    search: "Buscar en la actividad",
    searchPlaceholder: "Nombre, nota, importe o fecha",
    direction: "Tipo",
    all: "Todos",
    received: "Recibidos",
    sent: "Enviados",
    token: "Token",
    allTokens: "Todos los tokens",
    contact: "Contacto",
    allContacts: "Todos los contactos",
    resultCount: (count) => (count === 1 ? "1 transacción" : `${count} transacciones`),
    noResults: "Ninguna transacción coincide con los filtros.",
    clearFilters: "Quitar filtros",
    empty: "Aún no hay actividad. Aquí aparecerán los pagos que envíes y recibas.",
    receive: "Recibir",
    unreachable: "Tu actividad aún no se ha cargado, pero esto no afecta a tus fondos.",
    asOfBlock: (block) => `Se muestra la actividad hasta el bloque ${block}.`,

    details: "Detalles de la transacción",
    notFound: "No se encontró esta transacción. Puede que sea de otra cuenta.",
    viewActivity: "Ver actividad",
    status: "Estado",
    confirmed: "Confirmado",
    from: "De",
    to: "Para",
    address: "Dirección",
    amount: "Monto",
    unknownSender: "Remitente desconocido",
    unknownRecipient: "Destinatario desconocido",
    unsavedAddress: "Dirección no guardada",
    unverifiedSender:
      "Sin verificar. Guarda la dirección del remitente para verificar quién envió este pago.",
    verifiedSenderExplanation: (name) =>
      `Este pago incluye un memo que solo el titular de la dirección de ${name} pudo haber firmado para ti. Este dispositivo comprobó la firma.`,
    saveContact: "Guardar contacto",
    editName: "Editar nombre",
    date: "Fecha",
    time: "Hora",
    block: "Bloque",
    viewBlock: (block) => `Ver el bloque ${block} en el explorador`,
    fee: "Comisión de red",
    total: "Total",
    request: "Solicitud",
    requestId: "ID de solicitud",
    explanations: {
      merged: "Se combinaron varios importes pequeños de tu cuenta. Solo pagaste la comisión de red.",
      giftCreated:
        "El regalo se descuenta de tu saldo al crearlo. Puedes cancelarlo mientras no se haya canjeado.",
      giftClaimed: "Tu regalo fue canjeado. El importe ya se descontó de tu saldo cuando lo creaste.",
      giftCanceled: "El regalo se devolvió a tu saldo y su enlace ya no funciona.",
      giftReceived: "Se canjeó un regalo en esta cuenta.",
      swapped: "Intercambiaste un token por otro. La comisión de red, si la hubo, ya está incluida.",
      selfTransfer: "El monto se quedó en esta cuenta. Solo pagaste la comisión de red.",
      incomplete:
        "La billetera solo ve una parte de esta transacción. Puede haber gastado fondos que aún no se han encontrado o comprobado.",
      paymentCanceled: "El destinatario no recibió el pago. Solo pagaste la comisión de red.",
      offerCanceled: "La oferta de intercambio ya no se puede aceptar. Solo pagaste la comisión de red.",
      fee: "Esta transacción no tuvo ningún otro destinatario. Solo pagaste la comisión de red.",
    },
    note: "Nota",
    noteHint:
      "Solo tú puedes ver esta nota. Se guarda cifrada en este dispositivo y en tus copias de seguridad.",
    save: "Guardar",
    saved: "Nota guardada",
    saveFailed: "No se pudo guardar la nota. Inténtalo de nuevo.",

    receipt: "Comprobante",
    receiptExplanation:
      "Con el comprobante, el destinatario puede encontrar este pago y confirmar que lo enviaste tú. Nadie más puede usarlo para ver el importe.",
    createReceipt: "Crear comprobante",
    receiptFor: (name) => `Comprobante para ${name}`,
    receiptForRecipient: (position) => `Comprobante para el destinatario ${position}`,
    copy: "Copiar",
    noReceipt: "El comprobante solo está disponible en el dispositivo desde el que se envió el pago.",
    receiptFailed: "No se pudo crear el comprobante. Inténtalo de nuevo.",

    verifyReceipt: "Verificar comprobante",
    verifyInstructions: "Para confirmar que alguien te pagó, pega su comprobante o arrastra el archivo aquí.",
    verify: "Verificar",
    invalidReceipt: "Este comprobante no es válido. Copia el texto completo e inténtalo de nuevo.",
    statuses: {
      received: (amount) => `Recibiste ${amount}`,
      receivedExplanation: (block) => `Este pago se confirmó en el bloque ${block} y no se puede revertir.`,
      pending: "Aún no se encuentra el pago",
      pendingExplanation:
        "No has recibido este pago. Todavía puede llegar, así que vuelve a comprobarlo en un minuto.",
      expired: "Pago no recibido",
      expiredExplanation: "Este pago venció antes de confirmarse. Pide al remitente que lo intente de nuevo.",
      invalid: "Este comprobante no es válido para esta cuenta",
      invalidReasons: {
        encoding: "El comprobante está incompleto o dañado.",
        confirmation: "Es para otra persona o para otra de tus cuentas, o está falsificado.",
        amount: "El importe del comprobante no coincide con el del pago.",
        tombstone: "Su plazo de vencimiento supera el máximo de un pago real.",
      },
    },
    verifyFailed: "No se pudo verificar el comprobante. Inténtalo de nuevo más tarde.",

    export: "Exportar actividad",
    exportAll: (count) =>
      count === 1 ? "El archivo incluirá 1 transacción." : `El archivo incluirá las ${count} transacciones.`,
    exportFiltered: (count, total) =>
      `El archivo incluirá ${count} de ${total} ${total === 1 ? "transacción" : "transacciones"}. Quita los filtros para exportarlo todo.`,
    format: "Formato",
    csvHint: "Para Excel, LibreOffice y Hojas de cálculo de Google.",
    jsonHint: "Para otros programas, con importes exactos.",
    numberFormat: "Formato de números",
    download: "Descargar",
    exportWarning: "El archivo no está cifrado. Cualquiera que lo tenga puede ver estas transacciones.",
    columns: [
      "Fecha (UTC)",
      "Hora (UTC)",
      "Tipo",
      "Contraparte",
      "Nota",
      "Importe",
      "Comisión",
      "Token",
      "Importe exacto",
      "Bloque",
    ],
  },
  masking: {
    show: "Mostrar saldos",
    hidden: "Importe oculto",
  },
  notifications: {
    received: (amount) => `Recibiste ${amount}`,
    receivedFrom: (amount, sender) => `Recibiste ${amount} de ${sender}`,
    receivedCount: (count) => (count === 1 ? "Pago recibido" : `${count} pagos recibidos`),
    view: "Ver",

    title: "Notificaciones",
    on: "Activadas para pagos recibidos",
    off: "Desactivadas",
    enable: "Avisarme cuando reciba un pago",
    enableHint:
      "Muestra una notificación del sistema si llega un pago mientras la billetera está en segundo plano.",
    limits:
      "Las notificaciones funcionan para la cuenta seleccionada mientras la billetera está abierta y desbloqueada. No usan un servicio push, y los teléfonos pueden pausar la billetera en segundo plano.",
    privacy:
      "Las notificaciones pueden aparecer en la pantalla de bloqueo. Si los saldos están ocultos, no muestran el importe ni el remitente.",
    blocked: "Las notificaciones están bloqueadas",
    blockedAdvice:
      "Permite las notificaciones de este sitio en los ajustes del navegador y luego actívalas aquí.",
    unsupported: "Este navegador no admite notificaciones",
    unsupportedAdvice:
      "En iPhone y iPad, agrega primero la billetera a la pantalla de inicio. De todos modos, verás los pagos recibidos en la billetera.",
  },
  privacy: {
    learned: "Puede ver",
    notLearned: "No puede ver",
    titles: {
      payment: "Quién puede ver este pago",
      gift: "Quién puede ver este regalo",
      offer: "Quién puede ver este intercambio",
    },
    parties: {
      recipient: "Destinatario",
      servers: "Servidores",
      recipientServer: (host) => `Fog del destinatario (${host})`,
      public: "Cualquiera que consulte la cadena de bloques pública",
      holder: "Cualquiera que tenga el enlace",
      giftSender: "Remitente del regalo",
      offerMaker: "Creador de la oferta",
    },
    facts: {
      internetAddress: "Tu dirección IP y tu ubicación aproximada",
      connectionTimes: "Cuándo y con qué frecuencia te conectas",
      rateTimes: "Cuándo y con qué frecuencia consultas precios",
      paymentCount:
        "Aproximadamente cuántos pagos recibiste desde la última sincronización y cuántas monedas tienes",
      thatYouPay: "Que alguien con tu dirección IP está enviando un pago, y qué bloque lo contiene",
      someonePays: "Que alguien con tu dirección IP va a pagar a uno de sus usuarios",
      amount: "El importe y la hora del pago",
      sender: "Tu dirección, que te identifica como remitente",
      transaction: "Que se hizo un pago y en qué bloque",
      feeClass: "El nivel de prioridad de la comisión y si se paga en MOB",
      giftClaimed: "Que el regalo se canjeó y cuándo",
      site: "El sitio web que aloja tu billetera",
      allRequests:
        "Todo el contenido de tus solicitudes, incluido a quién pagas y qué pagos y monedas son tuyos, porque esta red no tiene enclaves seguros",
      balance: "Tu saldo",
      ownPayments: "Qué pagos entrantes son tuyos",
      payer: "El remitente",
      payee: "La dirección del destinatario",
      amounts: "Ningún importe",
      otherPayments: "Tus otros pagos",
      accounts: "Ningún dato de tus cuentas",
      spentCoins: "A menudo, qué monedas gastas y aproximadamente cuándo las recibiste",
      linkedPayments: "Que tus pagos proceden de la misma billetera",
      scanStart: "Que estás buscando y desde qué fecha, lo que sugiere la antigüedad de tu cuenta",
      gift: "Qué regalo comprobaste",
      burn: "El importe y el memo de la quema",
      paymentAmount: "El importe",
      unburnedAmount: "El importe, salvo que se queme",
      yourAddress: "Tu dirección",
      linkAmount: "El importe, salvo que tengan el enlace",
      linkUsed: "Que el enlace ya no se puede usar, y desde cuándo",
      giftAmount: "El importe del regalo, cuándo lo creaste y si se ha canjeado",
      whichGift:
        "A menudo, de qué regalo se trata, lo que puede vincular a su remitente con quien lo consulte o lo canjee",
      whichOffer: "A menudo, de qué oferta se trata, lo que puede vincular a su creador con quien la acepte",
      offerTerms: "Los importes y los tokens de la oferta, y si sigue abierta",
      offerCoin: "El valor total de la moneda que respalda la oferta y, aproximadamente, cuándo la recibiste",
      offerTaken: "Que se aceptó la oferta, cuándo y por qué importe",
      laterTransaction: "Solo si se acepta la oferta: que hubo un pago y en qué bloque",
      swapParties: "Quién participa en el intercambio",
      swapAddresses: "Las direcciones de las partes",
    },
  },
  receive: {
    title: "Recibir",
    yourAddress: "Tu dirección",
    accountAddress: (account) => `Tu dirección · ${account}`,
    addressExplanation:
      "Puedes usar esta dirección todas las veces que quieras. No revela tu saldo ni tu actividad.",
    copyAddress: "Copiar dirección",
    requestAmount: "Solicitar un importe",
    openRequests: "Solicitudes abiertas",
    paidRequests: "Solicitudes pagadas",

    amountHint: "Déjalo en blanco para que el remitente elija el importe.",
    note: "Nota",
    noteHint: "Cualquiera que tenga el enlace de la solicitud puede ver esta nota.",
    noteTooLong: "Acorta la nota para que el código QR sea fácil de escanear.",
    create: "Crear solicitud",
    createFailed: "No se pudo crear la solicitud",
    createFailedAdvice:
      "Puede que tu navegador se haya quedado sin espacio. Libera espacio e inténtalo de nuevo.",

    request: "Solicitud de pago",
    anyAmount: "Cualquier importe",
    states: { open: "Pendiente de pago", partial: "Pagada en parte", paid: "Pagada" },
    openExplanation:
      "Esta página se actualiza cuando llega un pago de esta solicitud. Algunas billeteras no vinculan sus pagos a las solicitudes, así que revisa también Actividad.",
    partialExplanation: (received, remaining) => `Recibiste ${received}. Falta recibir ${remaining}.`,
    receivedTotal: (amount) => `Recibiste ${amount}`,
    payments: "Pagos",
    wrongToken: "Pago en otro token",
    wrongTokenExplanation: (symbol) =>
      `Esta solicitud es en ${symbol}. Los pagos en otros tokens están en tu saldo, pero no cuentan para la solicitud.`,
    copyLink: "Copiar enlace",
    requestCode: "Código de solicitud",
    delete: "Eliminar solicitud",
    deleteExplanation:
      "La solicitud solo se quita de tu lista. Cualquiera que tenga el enlace todavía puede pagarla.",
    deleted: "Solicitud eliminada",
    saveFailed: "No se pudieron guardar los cambios. Inténtalo de nuevo.",
    undo: "Deshacer",
    notFound: "Esta solicitud no está guardada en esta cuenta en este dispositivo.",
    offline: "No hay conexión con la red",
    offlineAdvice:
      "Este código QR sigue funcionando. Los pagos nuevos aparecerán cuando la billetera vuelva a conectarse.",
    lagging: "Los pagos nuevos pueden tardar más en aparecer",
  },
  "settings/devices": {
    title: "Otros dispositivos",
    intro:
      "Puedes usar la misma frase de recuperación en varios dispositivos. Todos tienen acceso total a los fondos de la cuenta.",
    detected: "Se enviaron fondos desde otro dispositivo",
    used: "Actividad desde otro dispositivo",
    detectedText:
      "Si no fuiste tú, otra persona tiene tu frase de recuperación. Crea una cuenta nueva ahora y envía a ella todos tus fondos.",
    wasMe: "Fui yo",
    wasNotMe: "No fui yo",
    none: "No se detectaron pagos desde otros dispositivos",
    unchecked: (names) => `Sin comprobar: ${names}`,
    uncheckedText:
      "Una cuenta debe estar actualizada para comprobarla. Una cuenta Ledger o de solo lectura también necesita su dispositivo de firma para comprobar los fondos nuevos.",
    allAccounts:
      "Todas tus cuentas se comprueban mientras la billetera está desbloqueada. El servidor puede ver que estas solicitudes vienen del mismo dispositivo.",
    detection: "Cómo funciona la detección",
    detectionText:
      "Esta billetera registra los pagos que envía. Cualquier otro pago hecho desde que agregaste la cuenta tuvo que salir de otro dispositivo. La billetera no puede detectar a quien solo consulta tu cuenta.",
    syncing: "Qué se sincroniza entre dispositivos",
    syncedBalance: "Tu saldo y tu actividad se sincronizan automáticamente desde la cadena de bloques.",
    notSynced: "Los contactos y las notas no se sincronizan. Usa una copia de seguridad para transferirlos.",
    conflict:
      "Si dos dispositivos gastan los mismos fondos a la vez, un pago se completa y el otro se reintenta automáticamente.",
  },
  "settings/privacy": {
    title: "Registro de privacidad",
    intro:
      "Consulta qué pueden saber los servidores y otras personas cuando usas la billetera. Este registro está cifrado y se guarda en este navegador y en las copias de seguridad que descargues.",
    simulated: "Esta es una red de desarrollo",
    simulatedDetail:
      "No tiene enclaves seguros, así que su operador puede leer todas las solicitudes de tu billetera.",
    empty: "Aún no se ha registrado nada.",
    clear: "Borrar registro",
    clearTitle: "¿Borrar el registro de privacidad?",
    clearDetail:
      "El registro se elimina de este navegador, pero no de las copias de seguridad existentes. Esto no cambia lo que otros ya saben.",
    cancel: "Cancelar",
    roles: {
      fog: (host) => `Fog en ${host}`,
      node: (host) => `el nodo en ${host}`,
      reports: (host) => `el Fog del destinatario en ${host}`,
      server: (host) => host,
      rates: (host) => host,
      recipient: () => "el destinatario",
      ledger: () => "cualquiera que consulte la cadena de bloques pública",
    },
    actions: {
      sync: "Sincronizaste tu cuenta",
      pay: "Enviaste un pago",
      createGift: "Creaste un regalo",
      inspectGift: "Comprobaste un regalo",
      claimGift: "Canjeaste un regalo",
      cancelGift: "Cancelaste un regalo",
      createOffer: "Creaste una oferta de intercambio",
      takeOffer: "Aceptaste una oferta de intercambio",
      cancelOffer: "Cancelaste una oferta de intercambio",
      merge: "Consolidaste fondos",
      rates: "Actualizaste el tipo de cambio",
    },
    learned: {
      allRequests: "Los servidores pudieron leer todas las solicitudes de tu billetera.",
      spentCoins:
        "Los servidores supieron tu dirección IP, que enviaste una transacción y, posiblemente, qué monedas gastaste.",
      offerCoin: "Los servidores conocieron tu dirección IP y, posiblemente, qué moneda respalda tu oferta.",
      thatYouPay: "Los servidores supieron tu dirección IP y que enviaste una transacción.",
      gift: "Los servidores supieron tu dirección IP y qué regalo consultaste.",
      paymentCount:
        "Los servidores supieron tu dirección IP, cuándo te conectaste y, aproximadamente, cuántos pagos llegaron.",
      internetAddress: "El servidor supo tu dirección IP y cuándo te conectaste.",
    },
    hidden: {
      paymentAmount:
        "El destinatario y el importe quedaron ocultos para los servidores y el público, salvo en una quema.",
      ownPayments: "Tu saldo y qué pagos son tuyos quedaron ocultos.",
      balance: "Tu saldo quedó oculto para los servidores.",
      payer: "La cadena de bloques pública no muestra que fuiste tú.",
    },
    times: (times) => `${times} veces`,
  },
  sharing: {
    otherWallets: "Formatos para otras billeteras",
    appLink: "Enlace para apps",
  },
  sync: {
    tryAgain: "Reintentar",
    chainChanged: "El historial de la red cambió",
    chainChangedAdvice:
      "Puede que la red se haya restablecido, así que tu saldo no está actualizado. Si no lo esperabas, consulta primero a su operador. Al resincronizar se conservan tus claves, contactos y registros de pagos, y no se reenvía nada. Un pago pendiente aún puede confirmarse, así que revisa tu actividad antes de volver a pagar.",
    resync: "Resincronizar",
    wrongClock: "Puede que el reloj de este dispositivo esté mal",
    wrongClockAdvice:
      "La billetera no puede verificar los servidores con la hora de este dispositivo. Esto no afecta a tus fondos. Revisa la fecha, la hora y la zona horaria. Si son correctas, inténtalo más tarde.",
    scanProgress: (blocks, total) => `Bloques revisados: ${blocks} de ${total}`,
    pauseScan: "Pausar",
    resumeScan: "Reanudar",
    scanExplanation:
      "Esta cuenta revisa la cadena de bloques para encontrar sus pagos. El progreso se guarda aunque cierres la billetera.",
    saveFailed: "No se pudieron guardar los cambios en este navegador",
    scanStart: {
      label: "¿Cuándo recibió fondos esta cuenta por primera vez?",
      hint: "Los pagos anteriores no aparecerán. Después podrás elegir un mes anterior en los ajustes de la cuenta.",
      all: "No lo sé (revisar todo)",
      allHint: "Elige un mes para acelerar la búsqueda.",
      unused: "Nunca (cuenta nueva)",
      estimating: "Calculando el tamaño de la descarga…",
      estimate: (size) => `Descarga: aprox. ${size}`,
      covered: "Este mes ya está incluido. Elige uno anterior.",
      failed: "No se pudo calcular la descarga. Inténtalo de nuevo más tarde.",
      retry: "Reintentar",
      earlier: "Revisar meses anteriores",
      earlierDetail: "Encuentra pagos anteriores a la fecha de inicio",
      earlierText: (block) =>
        `Esta cuenta muestra los pagos desde el bloque ${block}. Si eliges un mes anterior, la búsqueda se reinicia y necesitarás tu dispositivo de firma para volver a verificar el saldo.`,
      change: "Cambiar el mes de inicio",
    },
  },
};
