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
      unreachable: "A carteira não consegue acessar a rede. Confira sua conexão.",
      outage: "A carteira não consegue acessar a rede no momento. Tente de novo mais tarde.",
      heldByOffer:
        "Uma oferta de troca em aberto reservou esse saldo. Cancele-a ou espere até que ela expire.",
      notEnough: "Seu saldo não cobre o valor mais a taxa de rede.",
      signerSyncNeeded:
        "Seu saldo confirmado é insuficiente. Primeiro, sincronize com o dispositivo de assinatura.",
      feeOutdated:
        "A taxa de rede aumentou depois que este pagamento foi preparado, por isso a rede o rejeitaria. Tente mais tarde, ou cancele-o e crie outro pagamento quando ele aparecer como cancelado.",
      nothingAfterFee: "A taxa de rede consumiria todo o valor que você recebe.",
      feeChanged:
        "A taxa de rede aumentou após a revisão, por isso esta transação não foi enviada. Revise a nova taxa para continuar.",
      repeated: "Este pagamento não foi enviado porque pode repetir outro. Confira primeiro a sua atividade.",
      fogCertificateExpired:
        "O certificado do seu servidor Fog ou do servidor do destinatário expirou. Os usuários dele não podem enviar nem receber pagamentos até que o operador o renove.",
      recipientUnreachable:
        "O servidor do destinatário não forneceu a chave necessária para o pagamento. Tente de novo mais tarde ou peça outro endereço ao destinatário.",
      refused: "A rede recusou a transação.",
      expired: "A transação expirou antes de ser confirmada pela rede.",
      spentElsewhere: "Outro pagamento desta conta usou o mesmo dinheiro. Confira seu saldo e o Extrato.",
      wrongClock:
        "O relógio deste dispositivo pode estar errado, então a carteira não consegue verificar o servidor. Confira a data, a hora e o fuso horário e tente de novo.",
      untrusted:
        "Um servidor não passou na verificação, então a carteira não vai usá-lo. Tente de novo mais tarde.",
      outdated: "Esta versão da carteira está desatualizada. Recarregue a página para atualizar.",
      storage: "A carteira não consegue salvar dados neste navegador. Libere espaço e tente de novo.",
      tooYoung:
        "Esta rede ainda não tem transações suficientes para proteger a privacidade da sua. Tente de novo mais tarde.",
      giftClaimed: "Este presente já foi resgatado ou cancelado.",
      giftCancelled: "Este presente foi cancelado.",
      giftPending: "Este presente ainda não foi confirmado. Tente de novo em um minuto.",
      giftInvalid:
        "Este código de presente é inválido ou está incompleto. Peça ao remetente para compartilhar de novo.",
      offerGone: "Esta oferta de troca não está mais disponível. Peça uma nova.",
      offerInvalid: "Esta oferta de troca é inválida. Peça uma nova.",
      inPieces: "Este valor está dividido em muitos depósitos pequenos. Agrupe seu saldo primeiro.",
      fundsUnchecked:
        "Este valor precisa de saldo que sua Ledger ainda não verificou. Selecione “Verificar com a Ledger” no Início e tente de novo.",
      deviceNotConnected:
        "Sua Ledger não está conectada ou foi desconectada. Conecte-a, feche o Ledger Live e tente de novo.",
      deviceLocked: "Sua Ledger está bloqueada. Digite seu PIN nela e tente de novo.",
      deviceWrongApp: "Abra o app MobileCoin na sua Ledger e tente de novo.",
      deviceWrongAccount:
        "Esta Ledger contém outra conta. Conecte a que você usou para adicionar esta conta e use o mesmo PIN.",
      deviceRejected: "A solicitação foi rejeitada na sua Ledger ou não foi aprovada a tempo.",
      deviceFailed:
        "Sua Ledger não conseguiu concluir a solicitação. Reabra o app MobileCoin e tente de novo.",
      deviceUnsupported:
        "O app MobileCoin da sua Ledger não consegue assinar esta transação, ou a versão dele não é compatível.",
      deviceNoWebHid:
        "Para usar uma Ledger, você precisa do Chrome, do Edge ou de outro navegador baseado no Chromium em um computador, e de um site que permita o acesso a dispositivos USB (WebHID).",
      deviceNotLoaded:
        "Não foi possível baixar o módulo da Ledger. Confira sua conexão e recarregue a página.",
      deviceCanceled:
        "Você cancelou a solicitação. Se a sua Ledger ainda a mostra, rejeite-a no dispositivo. Se sua Ledger mostrar “Loading Transaction”, pressione os dois botões.",
      unexpected:
        "Ocorreu um erro inesperado. Recarregue a página e confira o Extrato antes de tentar de novo.",
    },
  },
  gateway: {
    unsupportedRecipient: "Não é possível enviar para este endereço por este site",
    unsupportedRecipientDetail: (host) =>
      `A carteira do destinatário usa o servidor ${host}, ao qual este site não se conecta. Peça ao responsável pelo site para adicionar o servidor ou peça outro endereço ao destinatário.`,
  },
  pay: {
    send: "Enviar",
    viewOnly: "Esta é uma conta de consulta",
    viewOnlyAdvice:
      "Para enviar, prepare o pagamento aqui e assine no dispositivo que tem as chaves da conta.",
    preparePayment: "Preparar pagamento",
    to: "Para",
    toPlaceholder: "Nome, endereço ou link",
    scan: "Ler QR Code",
    matches: (count) => (count === 1 ? "1 resultado" : `${count} resultados`),
    noMatches: "Nenhum contato encontrado",
    noMatchesAdvice: "Cole o endereço ou leia o QR Code do destinatário.",
    contacts: "Contatos",
    noContacts: "Cole um endereço MobileCoin ou um link de pagamento, ou leia um QR Code.",
    ownAccounts: "Suas contas",
    testRecipient: "Destinatário de teste",
    otherWays: "Outras formas de enviar",
    gift: "Presentes",
    giftDetail: "Envie dinheiro por link ou resgate um presente",
    more: "Mais opções",
    moreDetail: "Ofertas de troca, links de pagamento e queima",
    problems: {
      mistyped: "Este endereço está incompleto ou tem um erro de digitação. Copie de novo.",
      several: "Este texto contém mais de um endereço ou código. Cole apenas o que você quer usar.",
      newer: "Este código exige uma versão mais recente da carteira. Recarregue a página para atualizar.",
      otherCurrency: "Este endereço é de outra criptomoeda. Informe um endereço MobileCoin.",
      phrase:
        "Isto parece uma frase de recuperação. Nunca a compartilhe: qualquer pessoa com ela pode gastar seu dinheiro.",
      noQrCode: "Nenhum QR Code foi encontrado nesta imagem. Tente uma que mostre o código inteiro.",
      unreadable: "A carteira não conseguiu ler este conteúdo. Recarregue a página e tente de novo.",
    },
    newRecipient: "Novo destinatário",
    unsavedAddress: "Endereço não salvo",
    ownAccount: "Sua conta",
    burnAddress: "Endereço de queima",
    address: "Endereço",
    verified: "Endereço verificado",
    saveContact: "Salvar contato",
    name: "Nome",
    save: "Salvar",
    otherServer: (host) => `Este destinatário usa ${host}`,
    otherServerAdvice:
      "Para enviar, a carteira precisa de uma chave desse servidor, que vai ver seu endereço IP. Se você permitir, a carteira será recarregada e bloqueada.",
    allowServer: "Permitir e recarregar",
    request: "Cobrança",
    requestFor: (amount) => `Cobrança de ${amount}`,
    amountChanged: "Este não é o valor cobrado",
    amountChangedAdvice: (requested, amount) =>
      `A cobrança é de ${requested}, mas você vai enviar ${amount}.`,
    requestNote: (note) => `Descrição de quem cobrou: “${note}”`,
    requestSite: (host) => `Link de retorno informado: ${host}`,
    requestUnverified: "Estes dados vêm de quem cobrou. A carteira não pode verificá-los.",
    expired: "Esta cobrança expirou",
    expiredAdvice: (time) =>
      `O prazo do link terminou em ${time}. O destinatário pode não aceitar um pagamento atrasado, então peça uma nova cobrança.`,
    ownAddress: "Este é o seu próprio endereço",
    ownAddressAdvice: "O dinheiro vai voltar para esta conta, e você vai pagar a taxa de rede.",
    note: "Anotação",
    noteHint: "Só você pode ver. Fica salva neste dispositivo e nos seus backups.",
    continue: "Continuar",
    lagging: "Seu saldo pode estar desatualizado",
    laggingAdvice: "A carteira está atrasada em relação à rede. Mesmo assim, você pode enviar.",
    offline: "Sem conexão com a rede",
    offlineAdvice: "Você pode preencher os dados agora e enviar quando a conexão voltar.",
    burn: "Queimar",
    burnDetail: "Destrua tokens para sempre, por exemplo, para resgatá-los com o emissor",
    burnWarning: "A queima não pode ser desfeita",
    burnAdvice:
      "Estes tokens serão destruídos, e o valor ficará público. Alguns emissores fazem o resgate de tokens queimados.",
    redemption: "Mensagem pública",
    redemptionHint:
      "Até 64 caracteres ou exatamente 128 dígitos hexadecimais. Use a mensagem (memo) informada pelo emissor.",
    redemptionTooLong:
      "A mensagem é longa demais. Letras acentuadas e emojis contam como mais de um caractere.",
    swaps: "Ofertas de troca",
    swapsDetail: "Troque um token por outro direto com alguém",
    links: "Abrir links de pagamento aqui",
    linksDetail: "Use esta carteira para links que começam com “mob:”",
    linksRequested: "Se o navegador perguntar, permita que esta carteira abra links de pagamento.",
    linksUnsupported: "Este navegador não tem esse recurso. Cole os links de pagamento em Enviar.",
    review: "Revisar",
    holdToSend: (amount) => `Segure para enviar ${amount}`,
    holdToBurn: (amount) => `Segure para queimar ${amount}`,
    actionFailed: "Algo deu errado",
    changeAmount: "Alterar valor",
    mergeTitle: "Agrupe seu saldo primeiro",
    mergeReason: (amount) =>
      `Seu saldo está dividido em muitos depósitos pequenos, e não é possível enviar ${amount} em um só pagamento. Para agrupá-los, a carteira envia esses valores de volta para a sua conta.`,
    mergeSteps: "Transações",
    mergeFees: "Total de taxas",
    mergeTime: "Tempo estimado",
    seconds: (count) => (count === "1" ? "1 segundo" : `${count} segundos`),
    minutes: (count) => (count === "1" ? "1 minuto" : `${count} minutos`),
    merge: "Agrupar saldo",
    withoutMerging: (amount) => `Você pode enviar até ${amount} sem agrupar.`,
    merging: (done, total) => `Agrupando saldo: ${done} de ${total}`,
    mergingAdvice: "Mantenha esta página aberta. Você pode parar quando quiser, sem perder o progresso.",
    stop: "Parar",
    stopping: "Parando após as transações pendentes",
    mergeStopped: "Agrupamento interrompido",
    mergeProgress: (done) =>
      `${done === 1 ? "1 transação foi concluída" : `${done} transações foram concluídas`}. O saldo agrupado continua na sua conta, descontadas as taxas de rede.`,
    resumeMerging: "Continuar agrupando",
  },
  "pay/amount": {
    amount: "Valor",
    token: "Token",
    max: "Máx.",
    available: (amount) => `Disponível: ${amount}`,
    problems: {
      nothing: "Digite um valor maior que 0",
      form: "Digite um número, como 12,5",
      unit: "Esta unidade não corresponde à moeda selecionada",
      tooLarge: "Este valor é alto demais",
    },
    ambiguous: (options) => `Você quis dizer ${options}? Digite em um desses formatos.`,
    tooManyPlaces: (limit) =>
      limit === 0
        ? "Digite um número inteiro"
        : `Digite no máximo ${limit} ${limit === 1 ? "casa decimal" : "casas decimais"}`,
    belowFee: (fee) => `Digite mais de ${fee}. O destinatário paga essa taxa de rede com este valor.`,
    withAvailable: (problem, amount) => `${problem}. Você tem ${amount} à disposição.`,
    shortfalls: {
      balance: "O valor é maior que o seu saldo",
      reserved: "Parte do seu saldo está reservada para um pagamento, presente ou oferta de troca pendente",
      fee: "Não sobra saldo suficiente para a taxa de rede",
      inPieces: "Este valor está dividido em muitos depósitos pequenos para um único pagamento",
    },
    enterIn: (currency) => `Digitar em ${currency}`,
    showLocalCurrency: "Mostrar em moeda local",
    noPrice: (symbol) => `Não há cotação atual disponível. Digite o valor em ${symbol}.`,
  },
  "pay/gifts": {
    gifts: "Presentes",
    gift: "Presente",
    about: "Envie dinheiro por link, até para quem ainda não tem carteira.",
    createGift: "Criar presente",
    claimGift: "Resgatar presente",
    yourGifts: "Seus presentes",
    empty: "Você ainda não criou nenhum presente.",
    refreshFailed: "Não foi possível atualizar seus presentes",
    states: { claimable: "Não resgatado", claimed: "Resgatado", cancelled: "Cancelado" },
    pending: "Pendente",
    needsAttention: "Requer atenção",
    notCreatedTitle: "Este presente pode não ter sido criado",
    notCreatedText:
      "A carteira foi fechada antes de confirmar o presente. Se ele não aparece entre os seus presentes, nenhum valor foi movimentado.",
    dismiss: "Dispensar",
    overdue: "Seu presente ainda não foi resgatado",
    overdueText:
      "Presentes não expiram. Compartilhe o link de novo ou cancele o presente para receber o dinheiro de volta.",
    reminderDue: "Lembrete pendente",
    dismissReminder: "Dispensar lembrete",
    viewGift: "Ver presente",
    amountWithNote: (amount, note) => `${amount} · ${note}`,
    note: "Anotação pessoal",
    noteHint: "Só você pode ver esta anotação.",
    noteTooLong: "Encurte a anotação para até cerca de 50 caracteres",
    remindOn: "Avisar se não for resgatado até",
    remindHint: "Presentes não expiram. Você pode cancelar um presente enquanto ele não for resgatado.",
    remindProblems: {
      invalid: "Digite uma data com um ano de quatro dígitos",
      past: "Escolha hoje ou uma data futura",
    },
    supportedWallets:
      "O destinatário resgata o presente em um navegador. A maioria dos apps para Android, iOS e computador não consegue resgatá-lo.",
    showLink: "Mostrar link do presente",
    review: "Revisar",
    reviewGift: "Revisar presente",
    reminder: "Lembrete",
    holdToCreate: "Segure para criar o presente",
    loadingLink: "Seu presente está confirmado, mas ainda não foi possível carregar o link",
    secretTitle: "Cuide deste link como se fosse dinheiro",
    secretText:
      "Qualquer pessoa com o link pode resgatar o presente, então compartilhe só com quem vai receber.",
    link: "Link do presente",
    code: "Código do presente",
    copyLink: "Copiar link",
    remindsOn: (date) => `Você vai ver um lembrete em ${date} se o presente ainda não tiver sido resgatado.`,
    cancel: {
      label: "Cancelar presente",
      title: "Cancelar este presente?",
      details:
        "O dinheiro volta para o seu saldo, descontada a taxa de rede. Até o cancelamento ser confirmado, alguém ainda pode resgatar o presente.",
      failed: "O presente não foi cancelado",
    },
    outcomes: {
      claimed: "Este presente foi resgatado. A blockchain pública não mostra quem fez o resgate.",
      cancelled:
        "Você cancelou este presente. O dinheiro voltou para o seu saldo, descontada a taxa de rede.",
    },
    notFound: "Este presente não está nesta conta.",
    claimField: "Link ou código do presente",
    claimHint: "Cole aqui ou leia o QR Code. Códigos de transferência antigos também funcionam.",
    scan: "Ler QR Code",
    checking: "Consultando o presente…",
    notGift: "Isto não é um link nem um código de presente",
    mistypedGift: "Este código de presente está incompleto ou tem um erro de digitação. Copie de novo.",
    claimFailed: "Não foi possível resgatar o presente",
    viewOnly: "Uma conta de consulta não pode criar nem resgatar presentes. Troque de conta.",
    otherGift: "Informar outro presente",
    tryAgain: "Tentar de novo",
    welcomeTitle: "Você ganhou um presente",
    welcomeCreate: "Crie uma carteira MobileCoin para resgatar. Você só precisa de uma senha.",
    welcomeUnlock: "Desbloqueie sua carteira para resgatar.",
    createWallet: "Criar carteira",
    haveWallet: "Já tenho uma carteira",
    unlockWallet: "Desbloquear carteira",
    readyToClaim: "Pronto para resgatar",
    noLongerAvailable: "Não está mais disponível",
    lookupPrivacy:
      "Quando você consulta um presente, o servidor da rede pode saber seu endereço IP e qual presente foi consultado. Ele nunca recebe o código do presente.",
    problems: {
      claimed: {
        title: "Este presente já foi resgatado ou cancelado",
        text: "Um presente só pode ser resgatado uma vez. Se não foi você quem resgatou, fale com o remetente.",
      },
      cancelled: { title: "Este presente foi cancelado", text: "O dinheiro voltou para o remetente." },
      pending: {
        title: "Este presente ainda não está na rede",
        text: "Tente de novo em um minuto. Se ele continuar sem aparecer, pode ser de outra rede.",
      },
      invalid: {
        title: "Este link de presente não é válido",
        text: "Ele pode estar incompleto ou ser de outra rede. Peça ao remetente para compartilhar de novo.",
      },
      unavailable: {
        title: "Não foi possível consultar o presente",
        text: "Você pode continuar. A carteira consulta o presente de novo antes do resgate.",
      },
    },
  },
  "pay/scan": {
    scan: "Ler QR Code",
    hint: "Posicione o QR Code dentro da moldura",
    choose: "Escolher imagem",
    camera: "Imagem da câmera",
    problems: {
      denied: "O acesso à câmera está bloqueado",
      none: "Nenhuma câmera encontrada",
      busy: "Não foi possível abrir a câmera",
      insecure: "Câmera indisponível",
    },
    advice: {
      denied:
        "Permita que este site acesse a câmera nas configurações do navegador ou escolha uma imagem do QR Code.",
      none: "Escolha uma imagem do QR Code ou cole o código como texto.",
      busy: "Outro app pode estar usando a câmera. Feche esse app ou escolha uma imagem do QR Code.",
      insecure: "Os navegadores só permitem usar a câmera em páginas HTTPS. Escolha uma imagem do QR Code.",
    },
    noCode: "Nenhum QR Code encontrado",
    noCodeAdvice: "Tente uma imagem nítida, tirada de frente, que mostre o código inteiro.",
  },
  "pay/swaps": {
    swaps: "Ofertas de troca",
    about:
      "Troque um token por outro direto com outra pessoa. Ou os dois lados da troca acontecem juntos, ou nenhum acontece, então vocês não precisam confiar um no outro.",
    createOffer: "Criar oferta",
    takeOffer: "Aceitar oferta",
    empty: "Você não tem ofertas de troca em aberto.",
    openOffers: "Ofertas em aberto",
    refreshFailed: "Não foi possível atualizar suas ofertas",
    terms: (give, receive) => `${give} por ${receive}`,
    youGive: "Você paga",
    youReceive: "Você recebe",
    expiresIn: "Expira em",
    blocks: (count) => (count === "1" ? "1 bloco" : `${count} blocos`),
    atMostBlocks: (count) => `No máximo ${count} blocos`,
    withTime: (blocks, time) => `${blocks} (cerca de ${time})`,
    earlyExpiry:
      "A rede pode definir um prazo menor. Você verá o número exato de blocos assim que a oferta for criada.",
    minimum: "Valor mínimo",
    shareHint:
      "Qualquer pessoa com o link pode aceitar esta oferta, mas só nestas condições. Se o app de mensagens cortar o link ou o destinatário usar outro app de carteira, envie o arquivo.",
    copyLink: "Copiar link",
    saveFile: "Salvar arquivo",
    cancel: {
      label: "Cancelar oferta",
      title: "Cancelar esta oferta?",
      details:
        "Para cancelar, você paga uma taxa de rede. Até o cancelamento ser confirmado, alguém ainda pode aceitar a oferta.",
      failed: "A oferta não foi cancelada",
    },
    newOffer: "Criar oferta de troca",
    sameToken: "Escolha dois tokens diferentes",
    allowPartial: "Permitir troca parcial",
    allowPartialHint:
      "Permite que alguém aceite parte da oferta pela mesma cotação. A primeira troca encerra a oferta.",
    minimumMissing: "Digite um valor mínimo ou desative as trocas parciais",
    minimumTooHigh: "O mínimo não pode passar do valor que você paga",
    expiryHint:
      "As ofertas expiram após um certo número de blocos, então o prazo depende do movimento da rede.",
    review: "Revisar",
    reviewOffer: "Revisar oferta",
    creatingOffer: "Criando oferta…",
    holdToOffer: (amount) => `Segure para oferecer ${amount}`,
    reserved:
      "A moeda que cobre esta oferta fica reservada por inteiro até a oferta ser aceita, ser cancelada ou expirar. Essa moeda pode valer muito mais que a oferta, até mesmo todo o seu saldo.",
    offer: "Oferta de troca",
    offerField: "Link da oferta",
    offerHint: "Cole o link ou o texto que você recebeu.",
    chooseFile: "Escolher arquivo",
    notOffer: "Isto não é uma oferta de troca completa. Copie o link inteiro e tente de novo.",
    checkFailed: "Não foi possível consultar a oferta",
    closed: {
      taken: "Esta oferta já foi aceita",
      cancelled: "Esta oferta foi cancelada",
      expired: "Esta oferta expirou",
      invalid: "Esta oferta não é válida",
      malformed: "Este link está incompleto",
    },
    askForNew: "Peça uma nova oferta ao remetente.",
    askForFile:
      "Alguns apps de mensagens cortam links longos. Peça ao remetente para compartilhar a oferta como arquivo.",
    otherOffer: "Informar outra oferta",
    ownOffer: "Esta é a sua própria oferta",
    ownOfferAdvice:
      "Se você aceitar, os dois valores vão voltar para esta conta, e você vai pagar a taxa de rede.",
    feeNote: "A taxa de rede é descontada do valor que você recebe.",
    fillAmount: "Valor a receber",
    fillRange: (minimum, maximum) => `Digite um valor de ${minimum} a ${maximum}`,
    reviewSwap: "Revisar troca",
    holdToSwap: (amount) => `Segure para trocar ${amount}`,
    tryAgain: "Tentar de novo",
  },
  payments: {
    outbox: "Em andamento",
    needsAttention: "Requer atenção",
    preparing: "Este pagamento está sendo preparado. Mantenha a carteira aberta e não o envie de novo.",
    updatingBalance: "Seu saldo e sua atividade serão atualizados em instantes.",
    feeRose:
      "A taxa de rede subiu depois que você confirmou este pagamento. É improvável que a rede o aceite se a taxa não baixar. Se ele expirar, o valor fica na sua conta.",
    proofRejected:
      "Seu provedor Fog pode ter enviado dados incorretos. Faça uma busca de saldo em todos os blocos. Se o problema continuar, troque de provedor.",
    openScan: "Abrir busca de saldo",
    payment: "Pagamento",
    to: (name) => `Para ${name}`,
    toSeveral: (count) => `Para ${count} destinatários`,
    burn: "Queima",
    purposes: {
      pay: "Pagamento",
      merge: "Agrupamento de saldo",
      fundGift: "Novo presente",
      claimGift: "Resgate de presente",
      cancelGift: "Cancelamento de presente",
      swap: "Troca",
      cancelSwap: "Cancelamento de oferta",
      adopted: "Pagamento",
    },
    titles: {
      waiting: "Aguardando um pagamento anterior",
      sending: "Enviando",
      notSent: "Não enviado",
      pending: "Pendente",
      delayed: "Demorando mais que o normal",
      rejected: "Recusado pela rede",
      ready: "Pronto para enviar",
      stopped: "Ainda pode ser concluído",
      canceling: "Cancelando",
      tooLate: "Tarde demais: pago",
      canceled: "Cancelado",
      confirmed: "Confirmado",
      failed: "Não realizado",
      unknown: "Status desconhecido",
      unsigned: "Aguardando assinatura",
    },
    details: {
      waiting:
        "Este pagamento será enviado quando o anterior for confirmado. Mantenha a carteira aberta até lá.",
      sending: "Mantenha esta página aberta por alguns instantes.",
      notSent: "Nenhum valor saiu da sua conta. Este pagamento só será enviado se você decidir enviá-lo.",
      pending: "Aguardando a confirmação da rede. Isso costuma levar alguns segundos.",
      delayed:
        "A carteira ainda não consegue ver o resultado deste pagamento. Ele pode já ter sido concluído ou ainda ser concluído, então não envie de novo. A carteira continua tentando enquanto estiver aberta.",
      rejected:
        "É pouco provável que este pagamento seja concluído, mas só dá para ter certeza depois que ele expirar. Você pode tentar de novo por aqui com segurança: o valor nunca será pago duas vezes.",
      ready:
        "Existe uma cópia desta transação fora da carteira, então ela pode ser confirmada mesmo que você não a envie. Você pode enviá-la por aqui com segurança: o valor nunca será pago duas vezes.",
      canceling:
        "O pagamento ainda pode ser concluído até a rede confirmar o cancelamento, então não envie de novo por enquanto.",
      canceled:
        "Você cancelou este pagamento, e o destinatário não recebeu o valor. Para pagar, faça um novo pagamento.",
      tooLate:
        "O pagamento foi confirmado antes de ser cancelado, então o destinatário recebeu o valor. O cancelamento não foi cobrado.",
      exported:
        "Assine este pagamento no seu dispositivo offline. Depois de assinado, qualquer pessoa com o arquivo assinado pode enviá-lo.",
      stoppedByUser:
        "Você interrompeu este pagamento, e a carteira não vai mais enviá-lo. Ele pode já ter chegado à rede, então não pague de novo até que apareça como cancelado.",
      stopped:
        "A carteira não vai enviar este pagamento. Se uma tentativa anterior chegou à rede, ele ainda pode ser confirmado e, nesse caso, vai aparecer no seu extrato.",
      unknown:
        "A carteira não consegue saber se este pagamento foi concluído. Confira seu extrato antes de enviar de novo.",
      unsigned: "Nenhum valor saiu da sua conta. Assine este pagamento no seu dispositivo offline.",
    },
    confirmedIn: (block) => `Incluído no bloco ${block}.`,
    expiresAt: (block, time) =>
      `Ele expira se não for confirmado até o bloco ${block} (daqui a cerca de ${time}).`,
    failures: {
      expired: "Este pagamento expirou antes de ser confirmado. Nenhum valor saiu da sua conta.",
      inputSpent:
        "O dinheiro deste pagamento foi usado antes em outra transação, por isso o pagamento não foi enviado.",
      interrupted: "Este pagamento foi interrompido antes do envio. Nenhum valor saiu da sua conta.",
      discarded: "Você cancelou este pagamento. Nenhum valor saiu da sua conta.",
      outputTaken: "Este pagamento entrou em conflito com outra transação. Nenhum valor saiu da sua conta.",
      keyReused: "Este pagamento entrou em conflito com um anterior. Nenhum valor saiu da sua conta.",
    },
    switchedTo: (name) => `Você mudou para a conta “${name}”`,
    youReceive: "Você recebe",
    fee: "Taxa de rede",
    note: "Anotação",
    review: "Revisar",
    holdToSend: "Segure para enviar",
    cancel: "Cancelar pagamento",
    cancelTitle: "Cancelar este pagamento?",
    stop: "Interromper pagamento",
    stopDetails:
      "A carteira vai parar de enviar este pagamento imediatamente. É grátis e funciona sem conexão. Se o pagamento já chegou à rede, ele ainda pode ser concluído.",
    stopNextStep:
      "Depois, você pode concluir o cancelamento pagando uma taxa de rede, ou esperar o pagamento expirar.",
    finishCancel: "Concluir cancelamento",
    cancellationFee: "Taxa de cancelamento",
    payCancelFee: "Pagar taxa e cancelar",
    staysStopped:
      "Se você fechar esta janela, o pagamento continua interrompido, e você pode concluir o cancelamento mais tarde.",
    cancelDetails:
      "Este pagamento pode já estar a caminho. Se a rede confirmar o cancelamento primeiro, você paga só esta taxa. Caso contrário, o destinatário recebe o valor e o cancelamento não custa nada.",
    cancellationFailed: "O cancelamento não foi concluído.",
    cancelFailed: "Não foi possível cancelar este pagamento. Confira o status dele.",
    dismiss: "Dispensar",
    dismissFailed: "Não foi possível salvar a alteração. Tente de novo.",
    openSigning: "Abrir assinatura offline",
    done: "Concluir",
    sendAnother: "Fazer outro pagamento",
    notFound:
      "Este dispositivo não tem registro deste pagamento. Confira sua atividade antes de enviá-lo de novo.",
    goHome: "Ir para o Início",
  },
  "settings/signing": {
    title: "Assinatura offline",
    intro:
      "Guarde sua chave de gasto em um dispositivo que nunca se conecta à internet. Uma conta de consulta em outro dispositivo prepara os pagamentos, e você transfere arquivos entre os dois para assiná-los.",
    fileHint: "Cole o conteúdo do arquivo ou arraste o arquivo para cá.",
    chooseFile: "Escolher arquivo",
    sign: "Assinar pedido",
    signText: "Abra um pedido da sua conta de consulta. Você pode revisar antes de assinar.",
    requestFile: "Arquivo do pedido",
    invalidRequest:
      "Este pedido não é válido para esta conta. Mude para a conta correspondente e use o arquivo de pedido mais recente.",
    syncRequest: (outputs) => `Pedido de sincronização de pagamentos recebidos (${outputs})`,
    syncRequestText:
      "A resposta mostra quais desses pagamentos já foram gastos. Ela não pode ser usada para movimentar dinheiro.",
    downloadResponse: "Baixar resposta",
    review: "Revisar pagamento",
    to: "Para",
    thisAccount: "Esta conta",
    amount: "Valor",
    fee: "Taxa de rede",
    total: "Total",
    expiry: "Expira no bloco",
    timeLeft: "Tempo restante estimado",
    unknownRecipient:
      "Não está nos seus contatos. Confirme este identificador de endereço com o destinatário:",
    swap: "Troca de tokens",
    unusualOutput: (index) => `Este pagamento transfere dinheiro para o subendereço ${index}`,
    unusualOutputText: (amount) =>
      `O valor de ${amount} não vai aparecer no seu saldo, a menos que sua carteira acompanhe esse subendereço. Só assine se você realmente o usa.`,
    holdToSign: "Segure para assinar",
    signReason: "Seus ajustes de segurança exigem a senha para um pagamento deste valor.",
    signed: "Pagamento assinado. Para enviá-lo, importe o arquivo baixado na sua conta de consulta.",
    responseSaved: "Resposta baixada. Importe o arquivo na sua conta de consulta.",
    exportKeys: "Exportar chave de visualização",
    exportKeysText:
      "Quem tiver este arquivo pode ver todos os pagamentos que esta conta já recebeu e vier a receber, e não é possível revogar esse acesso.",
    oldGiftsTitle: "Links de presente antigos podem pôr seu dinheiro em risco",
    oldGiftsText:
      "Se esta conta já criou um presente na versão 0.11 ou anterior, ou em outro aplicativo, quem tiver este arquivo junto com o link desse presente, mesmo já usado, pode levar todo o seu dinheiro. Nesse caso, transfira antes seu dinheiro para uma nova conta.",
    oldGiftFoundTitle: "Esta conta tem um link de presente antigo",
    oldGiftFoundText:
      "Quem tiver este arquivo junto com esse link, mesmo já usado, pode levar todo o seu dinheiro. Transfira seu dinheiro para uma nova conta antes de compartilhar o arquivo.",
    downloadAnyway: "Baixar mesmo assim",
    exportKeysReason: "A chave de visualização permite ver para sempre os pagamentos recebidos nesta conta.",
    downloadKeys: "Baixar chave de visualização",
    addViewOnly: "Adicionar conta de consulta",
    addViewOnlyText:
      "Importe uma chave de visualização para ver o saldo de uma conta e preparar pagamentos para assinatura. A primeira sincronização analisa a blockchain e pode demorar. Você pode pausá-la.",
    name: "Nome da conta",
    nameRequired: "Digite um nome para esta conta.",
    keysFile: "Arquivo da chave de visualização",
    invalidKeys: "Este arquivo de chave de visualização não é válido.",
    accountExists: "Esta conta já está na sua carteira.",
    addAccount: "Adicionar conta",
    viewOnly: "Esta é uma conta de consulta",
    viewOnlyText:
      "Aqui você pode ver os pagamentos recebidos e preparar novos pagamentos, que precisam ser assinados no seu dispositivo de assinatura.",
    sync: "Sincronizar com o dispositivo de assinatura",
    synced: "Seu saldo está atualizado. Não há nada para sincronizar.",
    unsynced: (amount) =>
      `Você recebeu ${amount}, mas esse valor ainda não está no seu saldo. Só o dispositivo de assinatura pode confirmar que ele não foi gasto.`,
    downloadSyncRequest: "Baixar pedido de sincronização",
    prepare: "Preparar pagamento",
    recipient: "Endereço do destinatário",
    invalidRecipient: "Informe um endereço MobileCoin válido.",
    preparePayment: "Preparar pagamento",
    prepareFailed: "Não foi possível preparar o pagamento",
    errors: {
      other: "Confira sua conexão e tente de novo.",
    },
    prepared: "Pagamentos preparados",
    awaitingSignature: (amount) => `${amount}, aguardando assinatura`,
    readyToSend: (amount) => `${amount}, assinado e pronto para enviar`,
    downloadRequest: "Baixar pedido de assinatura",
    cancelPayment: "Cancelar pagamento",
    reviewAndSend: "Revisar e enviar",
    importResponse: "Importar resposta",
    responseFile: "Arquivo do dispositivo de assinatura",
    invalidResponse: "Este arquivo não corresponde a nenhum pedido desta conta.",
    responseImported: "Resposta importada",
  },
  spend: {
    fee: "Taxa de rede",
    total: "Total",
    youReceive: "Você recebe",
    remaining: "Saldo restante",
    account: "Conta",
    sending: "Enviando…",
    cannotPrepare: "Não foi possível preparar o pagamento",
    tryAgain: "Tentar de novo",
    passwordRequired: (amount) => `Senha obrigatória a partir de ${amount}.`,
    unusualFee: {
      title: "A taxa de rede está muito acima do normal",
      advice:
        "Isso pode ser temporário, ou um servidor pode estar informando uma taxa falsa. Tente de novo mais tarde, a menos que você tenha certeza de que quer pagá-la.",
      usual: "Taxa normal",
      allow: "Permitir esta taxa",
    },
    repeats: {
      alreadyPaid: "Você já enviou um pagamento para esta cobrança",
      alreadyPaidAddress: "Você já enviou um pagamento para este endereço",
      alreadyPaidAdvice: "Só continue se quiser enviar outro pagamento.",
      invoiceAdvice:
        "Antes de pagar de novo, abra a página de pagamento para ver a situação atual da fatura.",
      paidInFull: "Você já pagou esta cobrança integralmente",
      paidInFullAdvice: "Só continue se quiser pagá-la de novo.",
      sentInTotal: (amount) => `Você enviou ${amount} no total.`,
      sentInBatch:
        "Um pagamento para vários destinatários incluiu esta cobrança, mas a parte dela não é conhecida neste dispositivo.",
      includesAccounts: (names) => `Isso inclui pagamentos das suas outras contas: ${names}.`,
      lastPaidOn: (day) => `Seu último pagamento foi em ${day}.`,
      justPaid: "Você acabou de pagar este destinatário",
      justPaidText: (amount) =>
        `Seu pagamento de ${amount} foi confirmado. Se você continuar, enviará outro pagamento.`,
      earlierPayment: "Você já iniciou um pagamento para este destinatário",
      earlierPaymentText: (amount) =>
        `Seu pagamento de ${amount} ainda não foi confirmado. Se você continuar, os dois pagamentos podem ser concluídos.`,
      viewPayment: "Ver pagamento",
      fromAccount: (name) => `O pagamento anterior é da sua conta “${name}”.`,
      earlierGift: "Você já iniciou um presente deste valor",
      morePayments: (count) =>
        count === 1 ? "Há mais 1 pagamento semelhante." : `Há mais ${count} pagamentos semelhantes.`,
      notSent: "Este pagamento não foi enviado porque pode repetir outro",
    },
  },
};
