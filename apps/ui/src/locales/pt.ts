import type { UiMessages } from "../messages.ts";

export const ui: UiMessages = {
  back: "Voltar",
  close: "Fechar",
  copy: "Copiar",
  copied: "Copiado",
  notShared: "Não foi possível compartilhar. Copie o conteúdo.",
  notCopied: "Não foi possível copiar. Selecione o texto e copie manualmente.",
  share: "Compartilhar",
  qrCode: "QR Code",
  pressAgain: "Pressione de novo para confirmar",
  holdHint: "Pressione e segure para confirmar",
  loading: "Carregando",
  verified: "Verificado",
  navigation: "Principal",
  optional: "opcional",
  invalidDate: "Esta data está incompleta ou não existe",
  step: (number, total, name) => `Etapa ${number} de ${total}: ${name}`,
  showAll: "Mostrar tudo",
  showLess: "Mostrar menos",
  language: "Idioma",
  languageFailed: "Não foi possível baixar esse idioma. Confira sua conexão e tente de novo.",
};
