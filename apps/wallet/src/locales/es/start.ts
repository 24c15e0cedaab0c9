import type { Catalog } from "../catalog.ts";

export const start: Pick<
  Catalog,
  "credentials" | "errors" | "ledger-device" | "pay/return-link" | "shell" | "start"
> = {
  credentials: {
    continue: "Continuar",
    done: "Listo",
    password: "Contraseña",
    confirmPassword: "Confirmar contraseña",
    passwordHint:
      "Desbloquea la billetera en este dispositivo. Usa al menos 8 caracteres; por ejemplo, cuatro palabras al azar.",
    passwordTooShort: "Usa al menos 8 caracteres.",
    passwordTooEasy:
      "Esta contraseña es fácil de adivinar. Prueba con varias palabras sin relación entre sí.",
    passwordMismatch: "Las contraseñas no coinciden.",
    show: "Mostrar",
    hide: "Ocultar",
    showPassword: "Mostrar contraseña",
    hidePassword: "Ocultar contraseña",
    capsLock: "Bloq Mayús está activado.",
    enterPassword: "Escribe tu contraseña",

    downloadBackup: "Descargar copia",
    backupDownloaded: "Copia de seguridad descargada",
    restoreText: "Escribe tu frase de recuperación palabra por palabra o pégala completa o por partes.",
    wordLabel: (position) => `Palabra ${position}`,
    editWord: "Editar palabra",
    suggestions: "Palabras sugeridas",
    prefixHint: "Basta con las cuatro primeras letras de cada palabra.",
    enteredWords: "Palabras escritas",
    wordCount: (count) => (count === 1 ? "1 palabra escrita" : `${count} palabras escritas`),
    phraseValid: "Esta frase de recuperación es válida",
    shortPhrase: (count) => `¿Tu frase tiene solo ${count} palabras?`,
    shortPhraseAdvice:
      "La mayoría de las frases de recuperación tienen 24 palabras. Una parte de una frase puede parecer válida, pero abre otra cuenta, que estará vacía. Si tu copia tiene más palabras, escribe las que faltan.",
    useShortPhrase: (count) => `Continuar con ${count} palabras`,
    rootEntropy: "No se pueden detectar errores en la entropía raíz",
    rootEntropyAdvice:
      "Un solo carácter incorrecto abre otra cuenta, que estará vacía. Compara cada carácter con tu copia.",
    invalidRootEntropy: "Esta entropía raíz no es válida",
    invalidRootEntropyAdvice: (count) =>
      `La entropía raíz tiene 64 caracteres y solo usa 0–9 y a–f. Caracteres ingresados: ${count}.`,
    unknownWord: (position, word) => `La palabra ${position}, “${word}”, no es válida`,
    unknownWordAdvice: "Comprueba que esté escrita igual que en tu copia en papel.",
    wrongLength: (count) => (count === 1 ? "Se encontró 1 palabra" : `Se encontraron ${count} palabras`),
    wrongLengthAdvice:
      "Una frase de recuperación suele tener 12 o 24 palabras. Revisa si falta o se repite alguna.",
    wrongChecksum: "Esta frase de recuperación no es válida",
    wrongChecksumAdvice:
      "Todas las palabras son válidas, pero puede haber una equivocada o dos en el orden incorrecto. Compáralas con tu copia en papel.",
    partialPhraseAdvice:
      "La mayoría de las frases de recuperación tienen 24 palabras. Si tu copia tiene más palabras, escribe las que faltan. Si no, revisa cada palabra y su orden.",
    corrections: "Elige una corrección solo si coincide con tu copia en papel:",
    useWord: (position, word) => `Cambiar la palabra ${position} por “${word}”`,
    swapWords: (position) => `Intercambiar las palabras ${position} y ${position + 1}`,
    chooseFile: "Elegir archivo de copia o frase",
    dropFile: "También puedes arrastrar un archivo aquí.",
    fileTooLarge:
      "Este archivo es demasiado grande para ser una copia de seguridad o una frase de recuperación.",
    otherWallets: {
      signalTitle: "¿Vienes de Signal?",
      signalPhrase:
        "En Signal, abre Ajustes, luego Pagos y elige Frase de recuperación en el menú. Escribe esas 24 palabras. El PIN y la clave de copia de seguridad de Signal no sirven aquí.",
      signalBalance:
        "Signal usa el servicio Fog de MobileCoin. Si esta billetera también lo usa, ambas muestran el mismo saldo y no necesitas una búsqueda de fondos.",
      signalLimits:
        "Los nombres y las notas de Signal no aparecerán. Signal para Android muestra otra dirección para la misma cuenta. Puedes usar cualquiera de las dos.",
      desktopTitle: "¿Vienes de la billetera de escritorio?",
      desktopPhrase:
        "Escribe la frase de 24 palabras de tu cuenta. Si es una cuenta antigua, pega su entropía de 64 caracteres. Nunca escribas la frase de una billetera de hardware.",
      desktopScan:
        "A menos que hayas activado el servicio Fog de MobileCoin en esa cuenta, aquí tendrás una dirección nueva y tu saldo no aparecerá hasta que hagas una búsqueda de fondos. Si después recibes pagos en tu dirección anterior, tendrás que repetirla.",
      desktopLimits:
        "Los contactos y los códigos de regalo sin canjear no aparecerán. Cancela antes esos códigos en la billetera de escritorio.",
    },

    phraseTitle: "Tu frase de recuperación",
    phraseText: (count) =>
      `Con estas ${count} palabras puedes restaurar tu cuenta en cualquier dispositivo si este se pierde o se daña. Cualquiera que las tenga puede llevarse tus fondos.`,
    phrasePrivate: "Asegúrate de que nadie pueda ver tu pantalla.",
    phrasePaper:
      "Anota las palabras en papel. Es más fácil que otras personas accedan a tus fotos o apps de notas.",
    phraseNeverShare: "Nunca las compartas. Ningún equipo de soporte te las pedirá jamás.",
    holdToReveal: "Mantén para mostrar",
    hidePhrase: "Ocultar frase",
    phraseHidden: "Frase de recuperación oculta",
    phraseWritten: "Ya la anoté",
    passwordManager: "Guardar en un gestor de contraseñas",
    clipboardWarning:
      "Otras apps de este dispositivo pueden leer el portapapeles. Cuando termines, copia cualquier otra cosa.",
    copyPhrase: "Copiar frase",
    legacyPhrase: "Esta cuenta antigua usa 16 grupos de 4 caracteres en lugar de palabras.",

    quizText:
      "Escribe estas tres palabras de tu copia en papel para confirmar que puedes restaurar esta cuenta.",
    quizMissing: "Escribe esta parte de tu frase de recuperación.",
    quizWrong:
      "Esas palabras no coinciden con tu frase de recuperación. Revisa el número de cada una e inténtalo de nuevo.",
    verify: "Verificar",
    phraseLost: "No encuentro mi frase",
    groupLabel: (position) => `Grupo ${position}`,
    quizDone: "Frase de recuperación verificada",
    quizDoneText: (date) =>
      `Guárdala en un lugar seguro y privado. Te recomendamos volver a verificarla el ${date}.`,
  },
  errors: {
    errors: {
      WrongPassphrase: "Contraseña incorrecta. Inténtalo de nuevo.",
      WrongPasskey: "Esta llave de acceso ya no desbloquea la billetera. Usa tu contraseña.",
      PasskeyCanceled:
        "La solicitud de llave de acceso se canceló o no se pudo verificar. Inténtalo de nuevo.",
      PasskeyUnsupported:
        "Este navegador o proveedor de llaves de acceso no puede desbloquear la billetera. Usa tu contraseña.",
      NoVault:
        "Ya no hay ninguna billetera en este navegador. Vuelve a cargar la página para crear o restaurar una.",
      VaultExists:
        "Se creó otra billetera en este navegador, así que no se cambió nada. Abre la billetera en una pestaña nueva para desbloquearla.",
      Locked: "La billetera está bloqueada. Desbloquéala e inténtalo de nuevo.",
      AccountExists: "Esta cuenta ya está en tu billetera.",
      NameTaken: "Otra cuenta ya tiene este nombre. Elige uno distinto.",
      AccountsChanged:
        "Se agregó una cuenta en otra pestaña, así que no se cambió nada. Guarda su frase de recuperación o descarga una nueva copia de seguridad, y luego vuelve atrás y empieza de nuevo.",
      UnknownAccount: "Esta cuenta se eliminó.",
      InvalidPhrase: "Esta frase de recuperación no es válida.",
      UnsupportedAccountIndex:
        "Este archivo de claves corresponde a una cuenta adicional de una frase de recuperación, y esta billetera solo puede restaurar la primera. Envía los fondos desde la billetera que creó el archivo.",
      InvalidBackup:
        "Este archivo no es una copia de seguridad de la billetera o está dañado. Prueba con otra copia.",
      Damaged:
        "Algunos datos de la billetera en este navegador están dañados. Esto no afecta a tus fondos. Restaura la billetera con tu frase de recuperación o una copia de seguridad.",
      TooNew:
        "Estos datos se guardaron con una versión más reciente de la billetera. Vuelve a cargar la página para actualizarla.",
      StorageFull: "No queda espacio en este dispositivo. Libera espacio e inténtalo de nuevo.",
      StorageUnavailable:
        "Este navegador no permite que la billetera guarde datos. Permite los datos de este sitio o usa una ventana que no sea privada.",
      WorkerUnavailable:
        "No se pudo iniciar la billetera. Vuelve a cargar la página o actualiza tu navegador.",
    },
    partFailed: {
      gifts: "No se pudieron abrir tus regalos",
      requests: "No se pudieron abrir tus solicitudes de pago",
      archive: "No se pudieron abrir tus pagos anteriores a la resincronización",
      scans: "No se pudo comprobar si necesitas un escaneo de recuperación",
    },
    tryAgain: "Reintentar",
    notTextFile:
      "Este archivo no se puede leer como texto. Elige otro archivo o guárdalo con codificación UTF-8.",
    unexpectedError: "Algo salió mal. Inténtalo de nuevo.",
  },
  "ledger-device": {
    connect: "Conectar un Ledger",
    connectText: "Tu clave de gasto permanece en tu Ledger, y apruebas cada pago en él.",
    steps: {
      plugIn: "Conecta tu Ledger y desbloquéalo.",
      openApp: "Abre en él la app MobileCoin y cierra Ledger Live.",
      allow: "Selecciona Conectar, elige tu Ledger y permite la sincronización en el dispositivo.",
    },
    connectNote: "Este navegador guarda una clave de visualización que muestra tu saldo y tu actividad.",
    startText:
      "Tu Ledger está conectado. Se analizarán los bloques para encontrar los fondos de esta cuenta.",
    options: {
      title: "Opciones avanzadas",
      index: "Índice de cuenta",
      indexHint:
        "Cada índice es una cuenta distinta. Tu Ledger solo puede mostrar la dirección de la cuenta 0.",
      indexInvalid: "Introduce un número entero, como 0 o 1",
      fog: "Usar una dirección Fog",
      fogHint:
        "Permite que las apps móviles encuentren tus fondos si restauras esta cuenta en ellas. Crear la dirección expone brevemente tu clave de gasto a este equipo, así que usa solo uno de confianza.",
    },
    connectAction: "Conectar",
    connectFailed: "No se pudo conectar con tu Ledger",
    unsupported: "Este navegador no puede conectarse a un Ledger",
    passwordText: "Tu contraseña cifra la clave de visualización de tu cuenta en este navegador.",
    prompts: {
      connecting: "Conectando con tu Ledger",
      keyImages: "Comprobando tus fondos en tu Ledger",
      approveSync: "Permite la sincronización en tu Ledger",
      approveTransaction: "Revisa el pago en tu Ledger",
      signing: "Firmando. No desconectes tu Ledger.",
    },
    progress: (current, total) => `${current} de ${total}`,
    blindAdvice:
      "En esta red, tu Ledger no puede mostrar el monto ni el destinatario. Solo muestra este hash, así que aprueba el pago solo si confías en esta computadora.",
    hash: "Hash de la transacción",
    alteredAddress: (address) =>
      `Tu Ledger no conoce el servidor Fog del destinatario, por lo que muestra su dirección como ${address}.`,
    ownFundsAdvice: (address) =>
      `Estos fondos se quedan en tu cuenta, así que tu Ledger muestra «Receive» con tu dirección, ${address}. Comprueba la comisión antes de aprobar.`,
    reviewAdvice:
      "Apruébalo solo si el monto, el destinatario y la comisión que muestra el dispositivo son correctos.",
    cancel: "Cancelar",
    confirm: "Confirmar en el Ledger",
    notSent: "No se envió. No salieron fondos de tu cuenta.",
    address: {
      title: "Verificar en el Ledger",
      setFog: (setting) =>
        `En la app MobileCoin de tu Ledger, abre «Settings», elige «${setting}» y pulsa ambos botones.`,
      compare: "Abre «Address» y compara todas las páginas.",
      mismatch: "Si algo no coincide, no uses esta dirección.",
      unknownFog: "Tu Ledger no conoce este servidor Fog, así que solo puede mostrar tu dirección sin Fog.",
      otherIndex:
        "Tu Ledger solo puede mostrar la dirección de la cuenta 0. Para verificar esta cuenta, conéctalo a otro equipo y compara las direcciones.",
    },

    unverifiedTitle: "Tu saldo puede estar incompleto",
    unverified: (amounts) =>
      `Esta cuenta recibió ${amounts}, incluido el cambio, que aún no forman parte de tu saldo. Tu Ledger debe comprobar si ya se gastaron.`,
    unverifiedHidden:
      "Esta cuenta recibió fondos que aún no forman parte de tu saldo. Tu Ledger debe comprobar si ya se gastaron.",
    verify: "Comprobar con el Ledger",
    verifyFailed: "No se pudo comprobar tu saldo",
    account: "Cuenta de Ledger",
    accountText:
      "La frase de recuperación es la que anotaste al configurar tu Ledger. Nunca la escribas en esta billetera.",
    removeText: "Esto quita la cuenta de este navegador. Puedes volver a agregarla con tu Ledger.",
    unavailable:
      "Los regalos, los intercambios y la firma sin conexión no están disponibles en una cuenta de Ledger. Cambia a otra cuenta.",
  },
  "pay/return-link": {
    returnTo: (host) => `Volver a ${host}`,
  },
  shell: {
    home: "Inicio",
    send: "Enviar",
    receive: "Recibir",
    contacts: "Contactos",
    settings: "Ajustes",
    pending: "pagos pendientes",
    lock: "Bloquear",
    notFound: "Página no encontrada",
    notFoundDetail: "Puede que el enlace esté incompleto o desactualizado.",
    accountRemoved: {
      title: (name) => `Se eliminó “${name}” de esta billetera`,
      detail:
        "Comprueba qué cuenta está seleccionada antes de enviar o recibir. Un pago que ya confirmaste aún puede completarse.",
      dismiss: "Descartar",
    },
    goHome: "Ir a Inicio",
    loadFailed: "No se pudo cargar esta página",
    loadFailedDetail: "Revisa tu conexión e inténtalo de nuevo.",
    crashed: "Algo salió mal",
    crashedDetail:
      "No se pudo mostrar esta página. Si estabas enviando un pago, consulta su estado en Inicio antes de volver a enviarlo.",
    retry: "Reintentar",
    updateReady: "Hay una actualización lista. Se aplicará la próxima vez que abras la billetera.",
    openFailed: "No se pudo abrir la billetera",
    openFailedDetail:
      "Revisa tu conexión e inténtalo de nuevo. No borres los datos de este sitio a menos que tengas tu frase de recuperación o una copia de seguridad.",
    accountFailedDetail:
      "No se pudieron abrir tus cuentas. Esto no afecta a tus fondos. Descarga una copia de seguridad y anota tus frases de recuperación antes de borrar los datos de este sitio.",
    phraseOf: (name) => `Frase de recuperación de “${name}”`,
    technicalDetails: "Detalles técnicos",
    networks: {
      main: "Red principal",
      test: "Red de prueba",
      development: "Red de prueba local",
      custom: "Red personalizada",
    },
    noValue: "Monedas sin valor",
    notMain: "Revisa antes de pagar",
    networkUnknown: "No se pudieron cargar los ajustes de red",
    networkUnknownDetail:
      "La billetera no pudo determinar qué red usa este sitio. Revisa tu conexión e inténtalo de nuevo. En una red wifi pública, puede que primero debas iniciar sesión.",
    stillFailing: "¿Sigue sin funcionar?",
    useMainDetail:
      "Puede que este sitio no proporcione ajustes de red. Puedes conectarte directamente a la red principal, donde las monedas tienen valor real, y cambiar de red más tarde en Ajustes.",
    useMain: "Usar la red principal",
    networkChange: {
      title: "Este sitio cambió de red",
      detail:
        "Cada red tiene sus propios saldos. Si cambias, conservarás las mismas cuentas y tus fondos se quedarán en la red anterior. Si no esperabas este cambio, consulta al operador del sitio.",
      previous: "Red anterior",
      next: "Red nueva",
      accept: "Cambiar de red",
    },
    fogChange: {
      title: "Este sitio cambió de proveedor de Fog",
      detail:
        "El proveedor de Fog encuentra tus pagos y forma parte de tu dirección. Si cambias, tendrás una dirección nueva, y es posible que los fondos enviados a la anterior solo aparezcan tras una búsqueda de fondos. Si no esperabas este cambio, consulta al operador del sitio.",
      previous: "Proveedor anterior",
      next: "Proveedor nuevo",
      provider: "Proveedor",
      previousReportId: "ID de informe anterior",
      nextReportId: "ID de informe nuevo",
      previousKey: "Huella de la clave anterior",
      nextKey: "Huella de la clave nueva",
      accept: "Cambiar de proveedor",
    },
    otherFog: {
      backup: "Tu copia de seguridad usa otro proveedor de Fog",
      vault: "Tu billetera usó otro proveedor de Fog la última vez",
    },
    noFog: "Ninguno",
    cutOff: "Este sitio ya no se conecta a tus servidores anteriores",
    cutOffDetail:
      "Si no cambias, es posible que la billetera no pueda actualizar tu saldo ni enviar pagos aquí. Tus fondos no se ven afectados, y aún puedes ver tu frase de recuperación y descargar una copia de seguridad. Puedes cambiar más tarde en Ajustes.",
    customChain: (chainId) => `Red personalizada (ID de cadena “${chainId}”)`,
    networkNotSaved: "No se pudieron guardar tus ajustes de red. Pueden faltar en las copias de seguridad.",
    keepNetwork: "No cambiar",
    keepNetworkDetail:
      "Si no cambias, la billetera también dejará de recibir las actualizaciones de red de este sitio. Tras una actualización de los servidores, puede que no se conecte hasta que selecciones la red de este sitio en Ajustes.",
    rescueBackup:
      "Tienes una billetera en esta dirección web. Descarga su copia de seguridad y restáurala con tu contraseña en la dirección segura.",
    browser: {
      insecure: {
        title: "Se requiere una conexión segura",
        detail:
          "Esta página se cargó sin HTTPS. Otras personas de tu red podrían manipularla, y tu navegador desactiva funciones que la billetera necesita para enviar pagos.",
        advice:
          "Abre la billetera en una dirección que empiece por https://, o en localhost desde el equipo donde se ejecuta.",
      },
      storageBlocked: {
        title: "Los datos del sitio están bloqueados",
        detail: "La billetera guarda tus claves cifradas en este navegador, pero el navegador no lo permite.",
        advice:
          "Permite las cookies y los datos de este sitio en los ajustes del navegador y vuelve a cargar la página.",
      },
      unsupported: {
        title: "Este navegador no es compatible",
        detail: "La billetera necesita funciones que no existen o están desactivadas en este navegador.",
        advice:
          "Usa la última versión de Chrome, Edge, Firefox o Safari. Si tienes activado el modo hermético (modo de aislamiento) o un ajuste de seguridad similar, agrega una excepción para este sitio.",
      },
    },
    missing: (features) => `Funciones no disponibles: ${features}`,
  },
  start: {
    accountName: "Mi cuenta",
    back: "Atrás",
    continue: "Continuar",
    tryAgain: "Reintentar",

    welcomeTitle: "Te damos la bienvenida a MobileCoin",
    welcomeText:
      "Envía y recibe pagos privados. No necesitas registrarte y tus claves se quedan en este navegador.",
    createWallet: "Crear billetera",
    haveWallet: "Ya tengo una billetera",

    offer: "Oferta de intercambio",
    offerLocked:
      "Desbloquea tu billetera para revisar la oferta. No se intercambia nada hasta que confirmes.",
    offerNoWallet:
      "Este enlace contiene una oferta para intercambiar tokens. Para revisarla, restaura tu billetera o crea una. Una billetera nueva está vacía, así que tendrías que añadir fondos antes de aceptar.",
    request: "Solicitud de pago",
    requestLocked: "Desbloquea tu billetera para revisar la solicitud. No se envía nada hasta que confirmes.",
    requestNoWallet:
      "Este navegador aún no tiene una billetera. Restaura la tuya o paga con otra app. Una billetera nueva está vacía, así que primero tendrías que añadir fondos.",
    unlockTitle: "Hola de nuevo",
    unlock: "Desbloquear",
    unlockWithPasskey: "Usar llave de acceso",
    orPassword: "o usa tu contraseña",
    forgotPassword: "¿Olvidaste tu contraseña?",

    forgotTitle: "¿Olvidaste tu contraseña?",
    forgotText:
      "Tu contraseña no se puede restablecer porque solo tú la conoces. Puedes restaurar la billetera con tu frase de recuperación, o con una copia de seguridad y su contraseña.",
    forgotWarningTitle: "Al restaurar, se reemplaza esta billetera",
    forgotWarning:
      "Se reemplazarán todas las cuentas, los contactos y las notas de este navegador. Descarga antes una copia de seguridad, por si más adelante recuerdas la contraseña.",
    restoreWallet: "Restaurar billetera",

    restoreTitle: "Restaura tu billetera",
    newPasswordTitle: "Crea una contraseña",
    newPasswordText: "La contraseña cifra tu frase de recuperación en este navegador.",

    backupTitle: "Restaurar copia de seguridad",
    backupText: (name) => `Escribe la contraseña que usabas cuando guardaste “${name}”.`,

    noAccountTitle: "Agrega una cuenta",
    noAccountText: "Esta billetera aún no tiene ninguna cuenta.",
    createAccount: "Crear cuenta",
    restoreAccount: "Usar frase de recuperación",

    failedTitle: "No se pudo abrir la billetera",

    quizTitle: "Verifica tu frase de recuperación",

    storageCleared: {
      title: "No cierres ni recargues esta pestaña",
      text: "Este navegador borró los datos de tu billetera. Puede que esta pestaña tenga la única copia de tus claves, así que guarda la billetera ahora.",
      locked:
        "Este navegador borró los datos de tu billetera y puede que esta pestaña tenga la única copia de tus claves. Desbloquea la billetera para volver a guardarla.",
      save: "Volver a guardar billetera",
      viewPhrase: "Ver frase de recuperación",
      saved: "Billetera guardada. Si tenías un pago pendiente, revisa Actividad antes de volver a enviarlo.",
      saveFirst: "Vuelve a guardar la billetera antes de recargar.",
      otherWallet:
        "Ahora hay otra billetera, u otra copia de esta, guardada en este navegador. Descarga una copia de seguridad, abre la billetera en una pestaña nueva e importa la copia en Ajustes. Esa billetera conserva su contraseña y sus opciones de seguridad.",
    },

    damagedWarning: "Se reemplazarán todas las cuentas, los contactos y las notas de este navegador.",
  },
};
