import { number } from "@mobilecoin-ts/ui/format";
import type { Catalog } from "../catalog.ts";

export const settings: Pick<
  Catalog,
  | "prices"
  | "settings"
  | "settings/about"
  | "settings/appearance"
  | "settings/install"
  | "settings/lock"
  | "settings/network"
  | "settings/rates"
  | "settings/verification"
> = {
  prices: {
    title: "Moneda local",
    disclosure: (provider) =>
      `Los precios provienen de ${provider}, que ve tu dirección IP, tu moneda, el sitio web de esta billetera y cuándo la tienes abierta. Nunca ve tus direcciones, saldos ni pagos.`,
    currency: "Moneda",
    currencyOption: (code, name) => `${code} – ${name}`,
    turnOn: "Activar",
    turnOff: "Desactivar",
    saveFailed: "La billetera no pudo guardar este ajuste. Inténtalo de nuevo.",
    approximately: (value) => `≈ ${value}`,
    testFunds: "(fondos de prueba, sin valor real)",
  },
  settings: {
    title: "Ajustes",
    walletSection: "Billetera",
    privacySection: "Privacidad y red",
    appSection: "App",
    titles: {
      accounts: "Cuentas y copia de seguridad",
      lock: "Seguridad",
      devices: "Otros dispositivos",
      signing: "Firma sin conexión",
      programs: "Verificación de servidores",
      network: "Red",
      learned: "Registro de privacidad",
      rates: "Moneda local",
      look: "Idioma y apariencia",
      install: "Instalar app",
      about: "Acerca de",
    },
    backupNeeded: (accounts) => `Guarda la frase de recuperación de ${accounts}`,
    accountsDetail: "Frase de recuperación, contraseña y copias",
    lockDetail: "Llave de acceso, bloqueo automático y pagos grandes",
    devicesSeen: (count) =>
      count === 1
        ? "1 transacción desde otro dispositivo"
        : `${count} transacciones desde otros dispositivos`,
    devicesNone: "No se detectaron pagos desde otros dispositivos",
    signingDetail: "Guarda tus claves en un dispositivo sin conexión",
    verification: {
      verified: "Los servidores ejecutan el software publicado",
      rejected: "Un servidor no superó la verificación",
      simulated: "Simulada en esta red de desarrollo",
      unchecked: "Aún no se ha comprobado ningún servidor",
    },
    privacyDetail: "Consulta qué pueden saber los servidores y los destinatarios",
    ratesOff: "Muestra importes en dólares, euros y otras monedas",
    ratesUnfinished: (host) => `Termina de configurar los precios de ${host}`,
    ratesFrom: (currency, host) => `${currency}, con precios de ${host}`,
    themes: { system: "Tema del sistema", light: "Tema claro", dark: "Tema oscuro" },
    installDetail: "Agrega la billetera a tu pantalla de inicio",
    installed: "Instalada en este dispositivo",
    aboutDetail: "Versión, licencias y datos guardados",
    notFound: "Ajuste no encontrado",
    notFoundDetail: "Puede que el enlace esté desactualizado.",
    allSettings: "Ir a Ajustes",
    fileLoaded: (kilobytes) => `Archivo cargado (${kilobytes} KB)`,
    removeFile: "Quitar archivo",
    restart: "Reiniciar billetera",
    restartDetail: "Tendrás que volver a desbloquear la billetera. Esto no afecta a los pagos pendientes.",
  },
  "settings/about": {
    title: "Acerca de",
    intro:
      "Una billetera de MobileCoin de código abierto que funciona en tu navegador. Cualquiera puede examinarla, modificarla y alojarla.",
    version: "Versión",
    versionWithBuild: (version, build) => `${version} (compilación ${build})`,
    license: "Licencia",
    licenses: "Licencias de terceros",
    updateReady: "Actualización lista",
    updateReadyDetail: "Se aplicará la próxima vez que abras la billetera.",
    storedData: "Dónde se guardan tus datos",
    locations: {
      encrypted: "En este navegador, cifrados",
      encryptedDetail:
        "Las frases de recuperación, los contactos, las notas, tus pagos, los ajustes y el registro de privacidad.",
      unencrypted: "En este navegador, sin cifrar",
      unencryptedDetail:
        "El idioma, el tema, las preferencias del dispositivo, la red seleccionada, los servidores a los que puede conectarse la billetera y la propia app.",
      network: "En la red",
      networkDetail:
        "Tus fondos, a los que solo se puede acceder con tus claves. No dependen de este navegador.",
      nowhere: "Nunca se guarda",
      nowhereDetail:
        "Tu contraseña. Esta billetera no tiene cuenta en ningún servidor, así que nadie puede restablecerla por ti.",
    },
    persistence: "Protección del almacenamiento",
    persistent: "Activada. Este navegador no borrará automáticamente los datos de la billetera.",
    notPersistent:
      "Desactivada. Este navegador puede borrar los datos de la billetera si queda poco espacio o pasas un tiempo sin abrirla. Conserva tu frase de recuperación o una copia de seguridad.",
    report: "Informe de diagnóstico",
    reportDetail:
      "Comparte este informe cuando pidas ayuda. Describe la billetera y sus conexiones, y no contiene frases de recuperación, direcciones de billetera, importes ni nombres. Revísalo antes de compartirlo.",
    show: "Ver informe",
    save: "Descargar informe",
    fileName: "informe-billetera",
  },
  "settings/appearance": {
    title: "Idioma y apariencia",
    theme: "Tema",
    system: "Sistema",
    systemDetail: "Usa el modo claro u oscuro de tu dispositivo.",
    light: "Claro",
    dark: "Oscuro",
    storageNote:
      "Estas preferencias se guardan sin cifrar en este navegador, así que también se aplican cuando la billetera está bloqueada.",
  },
  "settings/install": {
    title: "Instalar app",
    intro: "Instala la billetera para abrirla como cualquier otra app, en su propia ventana.",
    install: "Instalar",
    installed: "La billetera está instalada",
    installedDetail:
      "Si eliminas la app, sus datos pueden borrarse. Guarda tu frase de recuperación en un lugar seguro.",
    manual:
      "Abre el menú del navegador y busca “Instalar” o la opción de agregar a la pantalla de inicio o al Dock. Algunos navegadores no pueden instalar apps web.",
    backUpFirst: "Primero haz una copia de seguridad",
    iosStorage:
      "En iPhone y iPad, las apps de la pantalla de inicio no comparten datos con Safari, así que la app estará vacía al principio. Necesitarás tu frase de recuperación o una copia de seguridad para restaurar en ella tu billetera. Solo la copia de seguridad incluye tus contactos y notas.",
    manualStorage:
      "En algunos navegadores, la app instalada estará vacía al principio y necesitarás tu frase de recuperación o una copia de seguridad para restaurar tu billetera.",
    backUp: "Hacer copia de seguridad",
    iosTitle: "Agregar a la pantalla de inicio",
    iosSteps: {
      share: "En Safari, toca Compartir (o ••• y luego Compartir).",
      add: "Toca “Agregar a Inicio” (o “Añadir a pantalla de inicio”) y luego Agregar (o Añadir).",
      restore: "Abre la nueva app y restaura tu billetera.",
    },
    iosEviction:
      "Safari puede borrar los datos de un sitio si no lo usas durante siete días. Este límite no se aplica a las apps de la pantalla de inicio.",
    hint: "Instala la billetera como app",
    dismiss: "Descartar sugerencia de instalación",
  },
  "settings/lock": {
    title: "Seguridad",
    autoLock: "Bloqueo automático",
    autoLockText:
      "Al bloquear la billetera, tus claves se borran de la memoria. Los pagos pendientes se reanudan al desbloquearla.",
    lockAfter: "Bloquear tras una inactividad de",
    duration: (minutes) =>
      minutes === 0
        ? "No bloquear nunca"
        : minutes === 1
          ? "1 minuto"
          : minutes === 60
            ? "1 hora"
            : `${minutes} minutos`,
    neverLockWarning:
      "Cualquiera que use este dispositivo mientras la billetera esté abierta puede enviar tus fondos.",
    lockNow: "Bloquear ahora",
    passwordReason: "Este cambio reduce la seguridad de tu billetera, por eso requiere tu contraseña.",

    passkey: "Llave de acceso",
    usePasskey: "Desbloquear con una llave de acceso",
    passkeyHint:
      "Usa tu huella, tu rostro, el PIN del dispositivo o una llave de seguridad. Tu contraseña seguirá funcionando y la necesitarás para ver tu frase de recuperación.",
    passkeyNeedsDomain:
      "Las llaves de acceso no funcionan en una dirección IP. Requieren un nombre de dominio o localhost.",
    passkeyUnsupported: "Este navegador no admite el desbloqueo con llave de acceso.",
    passkeyReason:
      "Cualquiera que pueda desbloquear este dispositivo o usar la llave de acceso podrá abrir tu billetera aquí.",
    passkeyRemoved: "Llave de acceso eliminada. También puedes borrarla de tu gestor de contraseñas.",

    largePayments: "Pagos grandes",
    requirePassword: "Pedir contraseña para pagos grandes",
    requirePasswordHint: "También se aplica a los regalos, los intercambios y la firma sin conexión.",
    limit: "Pedir contraseña a partir de",
    limitHint:
      "Se pedirá tu contraseña en cada pago igual o superior a este importe. Escribe 0 para que se pida siempre.",
    // The decimal separator depends on the region: 0,5 in Spain and 0.5 in Mexico.
    get limitInvalid() {
      return `Escribe un importe, como 100 o ${number(0.5)}.`;
    },
    networkReason:
      "Una red personalizada define las comisiones y las unidades de los tokens, así que podría eludir el control de pagos grandes.",
    saveLimit: "Guardar importe",

    privacy: "Privacidad en pantalla",
    hideBalances: "Ocultar saldos",
    hideBalancesHint: "Muestra puntos en lugar del saldo hasta que lo tocas.",
  },
  "settings/network": {
    title: "Red",
    intro: "Tus cuentas funcionan en todas las redes, pero cada red tiene sus propias monedas y saldos.",
    current: (name) => `Red actual: ${name}`,
    choose: "Elige una red",
    main: "Red principal",
    mainDetail: "Las monedas tienen valor real.",
    test: "Red de prueba",
    testDetail: "Para hacer pruebas. Las monedas no tienen valor.",
    local: "Red local",
    served: (name) => `${name} (predeterminada de este sitio)`,
    servedDetail: "Usa los ajustes de red que proporciona este sitio.",
    custom: "Personalizada",
    customDetail: "Importa un archivo de red o escribe las direcciones de los servidores.",
    next: (name) => `Reinicia para conectarte a ${name}`,
    nextDetail:
      "Tus cuentas, contactos y notas se conservan. Los fondos se quedan en la red donde los recibiste y aparecen cada vez que te conectas a ella.",
    nodes: "Nodos",
    fog: "Fog",
    noFog: "Ninguno. Sin Fog, la billetera debe revisar toda la cadena de bloques para encontrar los pagos.",
    asOf: "Última actualización",
    tokens: "Tokens",
    signedBy: "Firmado por",
    signedDetail:
      "Confirma esta clave por otro medio con quien publicó el archivo. Su titular decide en qué servidores confía tu billetera.",
    connections: "Conexiones permitidas",
    connectionsDetail:
      "Tu navegador solo permite que la billetera se conecte a estos servidores, a este sitio y a las fuentes de precios o los servidores de destinatarios que hayas aprobado.",
    file: "Archivo de red",
    fileHint: "Pega el contenido del archivo o arrastra el archivo aquí.",
    chooseFile: "Elegir archivo",
    invalidFile: (detail) => `Este archivo de red no es válido. Detalles: ${detail}`,
    invalidServers: (detail) => `Revisa las direcciones de los servidores. Detalles: ${detail}`,
    notSigned: "Este archivo no tiene una firma válida. Pide una copia nueva a quien lo publicó.",
    expired: "Este archivo venció. Pide uno nuevo a quien lo publicó.",
    use: "Usar esta red",
    servers: "Usar otros servidores",
    serversDetail: (name) =>
      `Los servidores deben pertenecer a “${name}” y ejecutar su software publicado. La billetera no envía datos a los servidores que no superan la verificación.`,
    consensus: "Nodos de consenso",
    consensusHint: "Una dirección por línea, como mc://node.example/",
    fogView: "Fog view",
    fogViewHint: "Por ejemplo, fog-view://fog.example/",
    fogLedger: "Fog ledger",
    fogLedgerHint: "Por ejemplo, fog-ledger://fog.example/",
    withServers: (name) => `${name} (servidores personalizados)`,
    useServers: "Usar estos servidores",
    insecure: "En los sitios HTTPS, los navegadores bloquean las direcciones que empiezan por “insecure-”.",
  },
  "settings/rates": {
    intro: "Consulta cuánto valen tus MOB y escribe importes en tu moneda. Solo hay precios para MOB.",
    price: (amount, value) => `${amount} ≈ ${value}`,
    priceTime: (time) =>
      `Este precio (${time}) se actualiza cada 5 minutos mientras la billetera está abierta.`,
    waiting: "Aún no hay precio",
    waitingAdvice: (provider) =>
      `La billetera no ha recibido un precio reciente de ${provider}. Lo seguirá intentando cada 5 minutos.`,

    custom: "Usar otra fuente de precios",
    url: "URL de precios",
    urlHint:
      "Una URL que devuelva el precio de MOB en JSON. Su servidor ve tu dirección IP y cuándo usas la billetera.",
    urlInvalid: "Escribe una URL completa que empiece por https://",
    load: "Cargar precios",
    reload: (host) => `Reinicia para conectarte a ${host}`,
    reloadAdvice:
      "La billetera debe reiniciarse para poder usar un servidor nuevo. Después, vuelve aquí para seleccionar el precio.",
    selectPrice: "¿Qué valor es el precio de 1 MOB?",
    noNumbers: "La respuesta no contiene precios. Busca la URL correcta en la documentación del proveedor.",
    currencyCode: "Código de moneda",
    currencyHint: "Tres letras, como USD, EUR o MXN",
    currencyInvalid: "Escribe un código de moneda válido",
    failed: "No se pudieron cargar los precios",
    httpError: (status) =>
      `El servidor devolvió el error ${status}. Puede que requiera una clave de API en la URL o que hayas alcanzado su límite de solicitudes.`,
    errors: {
      Unreachable:
        "El servidor no está disponible o no acepta solicitudes de otros sitios web. Revisa la URL y tu conexión.",
      TooLong: "La respuesta es demasiado grande. Usa una URL que devuelva solo el precio de MOB.",
      NoJson: "La respuesta no está en formato JSON. Usa la URL de la API del proveedor, no una página web.",
      NoNumber: "La respuesta ya no contiene el precio que seleccionaste. Vuelve a seleccionarlo.",
    },
  },
  "settings/verification": {
    title: "Verificación de servidores",
    howItWorks: "Cómo funciona la verificación",
    intro:
      "Los servidores de MobileCoin procesan parte de tus solicitudes dentro de enclaves seguros, diseñados para ocultar los datos incluso al operador del servidor. La billetera verifica cada enclave antes de enviarle cualquier dato. El registro de privacidad muestra lo que los operadores aún pueden ver.",
    verdict: {
      verified: "Servidores verificados",
      rejected: "Un servidor no superó la verificación",
      simulated: "La verificación es simulada",
      unchecked: "Aún no se ha comprobado ningún servidor",
    },
    verdictDetail: {
      verified:
        "Todos los servidores contactados hasta ahora ejecutan el software publicado en un enclave seguro.",
      rejected:
        "El servidor no pudo demostrar que ejecuta software de confianza, así que la billetera no le envió tus datos. Puedes seguir usándola si hay otros servidores disponibles.",
      simulated:
        "Esta red de desarrollo no tiene enclaves seguros y es su operador quien firma los certificados. El operador puede leer tus solicitudes y ver a quién pagas. No guardes nada de valor aquí.",
      unchecked: "Los resultados aparecerán en cuanto la billetera se conecte a la red.",
    },
    role: {
      fogView: "Encuentra los pagos que recibes",
      fogLedger: "Comprueba qué monedas se han gastado",
      consensus: "Procesa los pagos que envías",
      fogIngest: "Entrega los pagos a los destinatarios",
    },
    name: {
      fogView: "Fog view",
      fogLedger: "Fog ledger",
      consensus: "Nodo de consenso",
      fogIngest: "Fog ingest",
    },
    at: (name, host) => `${name} en ${host}`,
    verified: "Verificado",
    simulated: "Simulado",
    rejected: "Rechazado",
    unchecked: "Aún sin comprobar",
    uncheckedDetail: {
      fogView: "Este servidor se comprueba cuando la billetera se sincroniza.",
      fogLedger: "Este servidor se comprueba cuando la billetera se sincroniza.",
      consensus: "Este servidor se comprueba cuando envías un pago.",
      fogIngest: "Este servidor se comprueba cuando pagas a alguien cuya billetera usa Fog.",
    },
    measured: "Medido por",
    measuredBy: {
      intel: "El procesador de cada servidor (Intel SGX)",
      development: "El propio servidor, según lo que declara",
    },
    issuer: "Emitido por",
    issuedBy: {
      intel: "Intel (certificado raíz integrado en esta billetera)",
      development: "El operador de esta red",
    },
    compared: "Comparado con",
    comparedWith: (network, day) => `El software publicado para “${network}” hasta el ${day}`,
    checked: "Cuándo",
    checkedBefore: "En cada conexión, antes de enviar datos",
    software: "Software",
    exactRelease: "Coincide con la versión publicada",
    signedRelease: "Una versión aceptada del editor de confianza",
    hardware: "Hardware",
    upToDate: "Actualizado",
    mitigated: (count) =>
      count === 1
        ? "1 vulnerabilidad conocida, mitigada por este software"
        : `${count} vulnerabilidades conocidas, todas mitigadas por este software`,
    reasons: {
      software: "El software del servidor no coincide con ninguna versión publicada.",
      hardware: "El hardware del servidor tiene vulnerabilidades que podrían exponer tus datos.",
      debug: "El enclave está en modo de depuración, así que el operador del servidor podría leer tus datos.",
      time: "El certificado venció o aún no es válido. Revisa la fecha y la hora de este dispositivo.",
      copied: "El servidor presentó el certificado de otro servidor.",
      invalid: "El certificado del servidor no es válido.",
    },
    rejectionAdvice:
      "Esto puede ocurrir mientras se actualizan los servidores. Si dura más de un día, busca una actualización de la billetera o de tu archivo de red.",
    measurement: "Huella del software (MRENCLAVE)",
    signer: "Huella del editor (MRSIGNER)",
    version: "ID de producto / versión de seguridad",
    expected: "Huella esperada",
    found: "Valor encontrado",
    step: "Comprobación fallida",
    advisories: "Avisos de seguridad de Intel",
    address: "Dirección del servidor",
    ifFailed: "Si la verificación falla",
    ifFailedDetail:
      "La billetera no envía datos a ese servidor y prueba con otro. Si no hay ninguno disponible, tu saldo deja de actualizarse y no se pueden enviar pagos. Un servidor no puede llevarse tus fondos: para gastarlos hacen falta tus claves, que nunca salen de este navegador.",
    retry: "Comprobar ahora",
  },
};
