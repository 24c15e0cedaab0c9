import type { UiMessages } from "../messages.ts";

export const ui: UiMessages = {
  back: "Atrás",
  close: "Cerrar",
  copy: "Copiar",
  copied: "Copiado",
  notShared: "No se pudo compartir. Copia el contenido.",
  notCopied: "No se pudo copiar. Selecciona el texto y cópialo manualmente.",
  share: "Compartir",
  qrCode: "Código QR",
  pressAgain: "Presiona otra vez para confirmar",
  holdHint: "Mantén presionado para confirmar",
  loading: "Cargando",
  verified: "Verificado",
  navigation: "Principal",
  optional: "opcional",
  invalidDate: "Esta fecha está incompleta o no existe",
  step: (number, total, name) => `Paso ${number} de ${total}: ${name}`,
  showAll: "Mostrar todo",
  showLess: "Mostrar menos",
  language: "Idioma",
  languageFailed: "No se pudo descargar ese idioma. Revisa tu conexión e inténtalo de nuevo.",
};
