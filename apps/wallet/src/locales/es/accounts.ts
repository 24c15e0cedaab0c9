import type { Catalog } from "../catalog.ts";

export const accounts: Pick<Catalog, "settings/accounts"> = {
  "settings/accounts": {
    title: "Cuentas y copia de seguridad",
    continue: "Continuar",
    phraseVerified: (date) => `Frase de recuperación verificada el ${date}`,
    phraseDue: (date) => `Vuelve a verificar tu frase de recuperación. Última verificación: ${date}`,
    phraseUnverified: "Frase de recuperación sin verificar",
    viewOnly: "Cuenta de solo lectura. Su clave de gasto está en otro dispositivo",
    addAccount: "Agregar cuenta",
    notFound: "Cuenta no encontrada",
    notFoundText: "Puede que esta cuenta se haya eliminado.",
    allAccounts: "Ver todas las cuentas",

    backup: "Copia de seguridad",
    backupText:
      "La copia de seguridad contiene todas tus cuentas y los datos que una frase de recuperación no puede restaurar: contactos, notas, recordatorios de regalos y ajustes. Se cifra con tu contraseña actual.",

    wallet: "Esta billetera",
    changePassword: "Cambiar contraseña",
    changePasswordDetail: "Sirve para desbloquear la billetera en este navegador",
    currentPassword: "Escribe tu contraseña actual.",
    newPassword: "Nueva contraseña",
    passwordChanged: "Contraseña cambiada",
    passwordChangedText:
      "Las copias de seguridad existentes siguen usando tu contraseña anterior. Si usabas una llave de acceso, vuelve a configurarla en Seguridad.",

    erase: "Borrar billetera",
    eraseDetail: "Elimina todos los datos de la billetera de este navegador",
    eraseText:
      "Se eliminarán de este navegador todas las cuentas, los contactos, las notas y los ajustes, excepto el idioma y el tema. Tus fondos seguirán en la red, y necesitarás tus frases de recuperación o una copia de seguridad para acceder a ellos.",
    eraseWarningTitle: "Podrías perder tus fondos",
    eraseWarning: (accounts) =>
      `No has verificado la frase de recuperación de ${accounts}. Si no tienes la frase ni una copia de seguridad, esos fondos se perderán para siempre.`,
    eraseAcknowledge: (accounts) => `Puedo restaurar ${accounts} de otra forma, o no hay fondos que perder`,
    holdToErase: "Mantén para borrar la billetera",

    name: "Nombre de la cuenta",
    nameHint: "Solo tú puedes ver este nombre.",
    nameRequired: "Escribe un nombre para esta cuenta.",
    phrase: "Frase de recuperación",
    viewPhrase: "Ver frase de recuperación",
    viewPhraseDetail: "Requiere tu contraseña",
    verifyPhrase: "Verificar frase de recuperación",
    accountLabel: (name) => `Cuenta: ${name}`,

    remove: "Eliminar cuenta",
    removeText:
      "La cuenta y sus datos se eliminarán de este navegador. Sus fondos seguirán en la red y podrás restaurarla con su frase de recuperación.",
    removeViewOnlyText: "La cuenta se eliminará de este navegador. Esto no afecta al dispositivo de firma.",
    openPayments: "Los pagos en curso aún pueden confirmarse",
    openPaymentsText:
      "Eliminar esta cuenta no cancela sus pagos. Revisa su estado antes de eliminarla para no pagar dos veces.",
    removePassword: "Escribe tu contraseña para quitar esta cuenta.",
    removeLastText: "Esta es tu única cuenta. Para eliminarla, borra la billetera.",

    addText:
      "Cada cuenta tiene su propia dirección, saldo y frase de recuperación. La cadena de bloques no vincula tus cuentas entre sí.",
    addNameHint: "Por ejemplo, Ahorros o Alquiler. Solo tú puedes ver este nombre.",
    createAccount: "Crear cuenta",
    restoreAccount: "Restaurar una cuenta",
    importBackupName: (name) =>
      `Si la copia agrega una cuenta, se llamará «${name}». Si agrega varias, conservarán sus nombres.`,
    importBackupText:
      "Escribe la contraseña de esta copia de seguridad. Se agregarán las cuentas y los datos que aún no estén en esta billetera. Tus ajustes no cambiarán.",

    move: {
      title: "Mover los fondos recuperados",
      intro:
        "Mueve estos fondos a la dirección de esta cuenta y aparecerán sin búsqueda cada vez que la restaures. Solo pagas la comisión de red.",
      several: (count) =>
        `Se necesitan ${count} pagos, cada uno con su comisión. Vuelve a esta página después de cada uno.`,
      action: (amount) => `Mover ${amount}`,
      hold: "Mantén pulsado para mover",
      otherWallet:
        "Los fondos siguen en esta cuenta, pero puede que otra billetera con la misma frase de recuperación deje de mostrarlos.",
      waiting: "Esperando a que termine un pago pendiente",
      checking: "Comprobando si hay fondos que mover…",
      failed: "No se pudo comprobar si hay fondos que mover. Inténtalo de nuevo más tarde.",
      done: "Si restauras esta cuenta, su saldo disponible aparecerá sin búsqueda.",
      dust: "Los fondos recuperados restantes no cubren la comisión por moverlos.",
    },
    subaddressSearch: {
      offer:
        "Esta cuenta recibió fondos en una dirección creada por otra billetera. La búsqueda puede tardar unos minutos.",
      start: "Buscar direcciones",
      stop: "Detener búsqueda",
      complete: "Búsqueda de direcciones completada",
      incomplete:
        "La búsqueda terminó y tu saldo incluye los fondos encontrados. Al menos una dirección sigue siendo desconocida. Si otra billetera muestra más fondos, envíalos desde allí a esta billetera. Si esta cuenta recibió pagos de facturas, recupéralos con el servicio de billetera.",
    },
    scan: {
      title: "Búsqueda de fondos",
      detail: "Encuentra fondos recibidos en otra billetera",
      offerTitle: "¿Usaste esta frase de recuperación en otra billetera?",
      offerText:
        "Puede que los fondos recibidos en la billetera de escritorio o mediante otro proveedor de Fog no aparezcan hasta que hagas una búsqueda de fondos.",
      providerTitle: "Tu proveedor de Fog cambió",
      providerText:
        "Puede que los fondos enviados a tu dirección anterior no aparezcan hasta que hagas una búsqueda de fondos.",
      missingTitle: "El saldo puede estar incompleto",
      missingText:
        "El proveedor de Fog no entregó un pago. Para encontrarlo, hay que buscar en todos los bloques.",
      offerAction: "Buscar fondos",
      dismiss: "Descartar",
      view: "Ver búsqueda",
      intro:
        "Los pagos a la dirección de esta billetera aparecen automáticamente. La búsqueda de fondos revisa la cadena de bloques para encontrar lo que recibiste en otras billeteras con la misma frase de recuperación. También puede corregir un saldo incorrecto.",
      cost: "La búsqueda puede tardar mucho y consumir muchos datos, así que es mejor usar wifi.",
      privacy: "Quién puede ver esta búsqueda",
      server: "Servidor",
      pausing:
        "Puedes usar la billetera durante la búsqueda. Si la bloqueas, la búsqueda se detiene y la siguiente continúa desde ese punto.",
      start: "Iniciar búsqueda",
      starting: "Iniciando búsqueda…",
      progress: (blocks, total) => `Bloques revisados: ${blocks} de ${total}`,
      running: "Búsqueda de fondos en curso",
      paused: "Búsqueda de fondos en pausa",
      pause: "Pausar",
      resume: "Reanudar",
      failed: "Búsqueda de fondos interrumpida",
      failedText: "Reanuda la búsqueda cuando la red esté disponible. Continuará donde se detuvo.",
      complete: "Búsqueda de fondos completada",
      completeText: (blocks) =>
        `Bloques revisados: ${blocks}. Si se encontraron fondos, ya están en tu saldo. Repite la búsqueda si recibes más en una dirección anterior.`,
      scanAgain: "Buscar en bloques nuevos",
      repair: "Corregir un saldo incorrecto",
      notNeeded: "No hace falta buscar",
      notNeededText: "Esta cuenta ya revisa todos los bloques en busca de pagos.",
    },
  },
};
