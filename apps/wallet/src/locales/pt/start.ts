import type { Catalog } from "../catalog.ts";

export const start: Pick<
  Catalog,
  "credentials" | "errors" | "ledger-device" | "pay/return-link" | "shell" | "start"
> = {
  credentials: {
    continue: "Continuar",
    done: "Concluir",
    password: "Senha",
    confirmPassword: "Confirme a senha",
    passwordHint:
      "Desbloqueia a carteira neste dispositivo. Use pelo menos 8 caracteres, como quatro palavras aleatórias.",
    passwordTooShort: "Use pelo menos 8 caracteres.",
    passwordTooEasy: "Esta senha é fácil de adivinhar. Tente usar algumas palavras sem relação entre si.",
    passwordMismatch: "As senhas não são iguais.",
    show: "Mostrar",
    hide: "Ocultar",
    showPassword: "Mostrar senha",
    hidePassword: "Ocultar senha",
    capsLock: "O Caps Lock está ativado.",
    enterPassword: "Digite sua senha",
    downloadBackup: "Baixar backup",
    backupDownloaded: "Backup baixado",
    restoreText:
      "Digite sua frase de recuperação, uma palavra por vez, ou cole a frase inteira ou em partes.",
    wordLabel: (position) => `Palavra ${position}`,
    editWord: "Editar palavra",
    suggestions: "Palavras sugeridas",
    prefixHint: "Basta digitar as quatro primeiras letras de cada palavra.",
    enteredWords: "Palavras digitadas",
    wordCount: (count) => (count === 1 ? "1 palavra digitada" : `${count} palavras digitadas`),
    phraseValid: "Esta frase de recuperação é válida",
    shortPhrase: (count) => `Sua frase tem só ${count} palavras?`,
    shortPhraseAdvice:
      "A maioria das frases de recuperação tem 24 palavras. Parte de uma frase pode parecer válida, mas abre outra conta, que estará vazia. Se a sua cópia tiver mais palavras, digite as restantes.",
    useShortPhrase: (count) => `Continuar com ${count} palavras`,
    rootEntropy: "Não é possível detectar erros de digitação na entropia raiz",
    rootEntropyAdvice:
      "Um único caractere errado abre outra conta, que estará vazia. Compare cada caractere com a sua cópia.",
    invalidRootEntropy: "Esta entropia raiz não é válida",
    invalidRootEntropyAdvice: (count) =>
      `A entropia raiz tem 64 caracteres e usa apenas 0–9 e a–f. Caracteres digitados: ${count}.`,
    unknownWord: (position, word) => `A palavra ${position}, “${word}”, não é válida`,
    unknownWordAdvice: "Compare a grafia com o que você anotou.",
    wrongLength: (count) => (count === 1 ? "1 palavra encontrada" : `${count} palavras encontradas`),
    wrongLengthAdvice:
      "Uma frase de recuperação costuma ter 12 ou 24 palavras. Veja se há alguma faltando ou repetida.",
    wrongChecksum: "Esta frase de recuperação não é válida",
    wrongChecksumAdvice:
      "Todas as palavras são válidas, mas pode haver uma errada ou duas fora de ordem. Compare com o que você anotou.",
    partialPhraseAdvice:
      "A maioria das frases de recuperação tem 24 palavras. Se a sua cópia tiver mais palavras, digite as restantes. Caso contrário, confira cada palavra e a ordem.",
    corrections: "Só escolha uma correção se ela corresponder ao que você anotou:",
    useWord: (position, word) => `Trocar a palavra ${position} por “${word}”`,
    swapWords: (position) => `Inverter as palavras ${position} e ${position + 1}`,
    chooseFile: "Escolher arquivo de backup ou frase",
    dropFile: "Você também pode arrastar um arquivo para cá.",
    fileTooLarge: "Este arquivo é grande demais para ser um backup ou uma frase de recuperação.",
    otherWallets: {
      signalTitle: "Veio do Signal?",
      signalPhrase:
        "No Signal, abra Configurações, toque em Pagamentos e escolha Frase de recuperação no menu. Digite essas 24 palavras. O PIN e a chave de backup do Signal não funcionam aqui.",
      signalBalance:
        "O Signal usa o serviço Fog da MobileCoin. Se esta carteira também usar esse serviço, os dois apps mostram o mesmo saldo, e você não precisa fazer uma busca de saldo.",
      signalLimits:
        "Os nomes e as anotações do Signal não vão aparecer. O Signal para Android mostra outro endereço para a mesma conta. Você pode usar qualquer um dos dois.",
      desktopTitle: "Veio da carteira para computador?",
      desktopPhrase:
        "Digite a frase de 24 palavras da sua conta. Se a conta for antiga, cole a entropia de 64 caracteres. Nunca digite a frase de uma carteira de hardware.",
      desktopScan:
        "A menos que tenha ativado o serviço Fog da MobileCoin nessa conta, você terá um novo endereço aqui, e seu saldo só vai aparecer depois de uma busca de saldo. Se receber mais pagamentos no endereço antigo, será preciso repetir a busca.",
      desktopLimits:
        "Os contatos e os códigos de presente não resgatados não vão aparecer. Antes de continuar, cancele esses códigos na carteira para computador.",
    },
    phraseTitle: "Sua frase de recuperação",
    phraseText: (count) =>
      `Com estas ${count} palavras, você restaura sua conta em qualquer dispositivo se este for perdido ou danificado. Qualquer pessoa que tiver as palavras pode levar seu dinheiro.`,
    phrasePrivate: "Confira se ninguém consegue ver sua tela.",
    phrasePaper:
      "Anote as palavras em papel. Outras pessoas conseguem acessar fotos e apps de notas com mais facilidade.",
    phraseNeverShare: "Nunca compartilhe as palavras. Nenhuma equipe de atendimento jamais vai pedi-las.",
    holdToReveal: "Segure para mostrar",
    hidePhrase: "Ocultar frase",
    phraseHidden: "Frase de recuperação oculta",
    phraseWritten: "Já anotei",
    passwordManager: "Salvar no gerenciador de senhas",
    clipboardWarning:
      "Outros apps deste dispositivo podem ler sua área de transferência. Quando terminar, copie qualquer outro texto.",
    copyPhrase: "Copiar frase",
    legacyPhrase: "Esta conta antiga usa 16 grupos de 4 caracteres em vez de palavras.",
    quizText:
      "Digite estas três palavras da frase que você anotou para confirmar que consegue restaurar a conta.",
    quizMissing: "Digite esta parte da sua frase de recuperação.",
    quizWrong:
      "Essas palavras não correspondem à sua frase de recuperação. Confira o número de cada palavra e tente de novo.",
    verify: "Verificar",
    phraseLost: "Não encontro minha frase",
    groupLabel: (position) => `Grupo ${position}`,
    quizDone: "Frase de recuperação verificada",
    quizDoneText: (date) =>
      `Guarde a frase em um lugar seguro, que só você acesse. Recomendamos verificá-la de novo em ${date}.`,
  },
  errors: {
    errors: {
      WrongPassphrase: "Senha incorreta. Tente de novo.",
      WrongPasskey: "Esta chave de acesso não desbloqueia mais a carteira. Use sua senha.",
      PasskeyCanceled:
        "A solicitação da chave de acesso foi cancelada ou não pôde ser verificada. Tente de novo.",
      PasskeyUnsupported:
        "Este navegador ou provedor de chaves de acesso não consegue desbloquear a carteira. Use sua senha.",
      NoVault:
        "Não há mais nenhuma carteira neste navegador. Recarregue a página para criar ou restaurar uma.",
      VaultExists:
        "Outra carteira foi criada neste navegador, então nada foi alterado. Abra a carteira em uma nova aba para desbloqueá-la.",
      Locked: "A carteira está bloqueada. Desbloqueie e tente de novo.",
      AccountExists: "Esta conta já está na sua carteira.",
      NameTaken: "Outra conta já tem este nome. Escolha um diferente.",
      AccountsChanged:
        "Uma conta foi adicionada em outra aba, então nada foi alterado. Guarde a frase de recuperação dela ou baixe um novo backup. Depois, volte e comece de novo.",
      UnknownAccount: "Esta conta foi removida.",
      InvalidPhrase: "Esta frase de recuperação não é válida.",
      UnsupportedAccountIndex:
        "Este arquivo de chaves é de uma conta adicional de uma frase de recuperação, e esta carteira só restaura a primeira conta. Envie o dinheiro pela carteira que gerou o arquivo.",
      InvalidBackup: "Este arquivo não é um backup de carteira ou está danificado. Tente outra cópia.",
      Damaged:
        "Parte dos dados da carteira neste navegador está danificada. Isso não afeta seu dinheiro. Restaure a carteira com sua frase de recuperação ou um backup.",
      TooNew:
        "Estes dados foram salvos por uma versão mais recente da carteira. Recarregue a página para atualizar.",
      StorageFull: "Este dispositivo está sem espaço de armazenamento. Libere espaço e tente de novo.",
      StorageUnavailable:
        "O navegador não está permitindo que a carteira salve dados. Permita os dados deste site ou use uma janela que não seja anônima.",
      WorkerUnavailable: "Não foi possível iniciar a carteira. Recarregue a página ou atualize o navegador.",
    },
    partFailed: {
      gifts: "Não foi possível abrir seus presentes",
      requests: "Não foi possível abrir suas solicitações de pagamento",
      archive: "Não foi possível abrir seus pagamentos anteriores à ressincronização",
      scans: "Não foi possível verificar se você precisa de uma busca de recuperação",
    },
    tryAgain: "Tentar novamente",
    notTextFile:
      "Não foi possível ler este arquivo como texto. Escolha outro arquivo ou salve-o com a codificação UTF-8.",
    unexpectedError: "Algo deu errado. Tente de novo.",
  },
  "ledger-device": {
    connect: "Conectar uma Ledger",
    connectText: "Sua chave de gasto fica na sua Ledger, e você aprova cada pagamento nela.",
    steps: {
      plugIn: "Conecte sua Ledger e desbloqueie-a.",
      openApp: "Abra nela o app MobileCoin e feche o Ledger Live.",
      allow: "Selecione Conectar, escolha sua Ledger e permita a sincronização no dispositivo.",
    },
    connectNote: "Este navegador guarda uma chave de visualização que mostra seu saldo e sua atividade.",
    startText:
      "Sua Ledger está conectada. A carteira examina os blocos para encontrar os fundos desta conta.",
    options: {
      title: "Opções avançadas",
      index: "Índice da conta",
      indexHint: "Cada índice é uma conta separada. Sua Ledger só mostra o endereço da conta 0.",
      indexInvalid: "Digite um número inteiro, como 0 ou 1",
      fog: "Usar um endereço Fog",
      fogHint:
        "Permite que carteiras móveis encontrem seus fundos se você restaurar esta conta nelas. Criar o endereço expõe brevemente sua chave de gasto a este computador, então use apenas um de confiança.",
    },
    connectAction: "Conectar",
    connectFailed: "Não foi possível conectar à sua Ledger",
    unsupported: "Este navegador não consegue se conectar a uma Ledger",
    passwordText: "Sua senha criptografa a chave de visualização da sua conta neste navegador.",
    prompts: {
      connecting: "Conectando à sua Ledger",
      keyImages: "Verificando seus fundos na sua Ledger",
      approveSync: "Permita a sincronização na sua Ledger",
      approveTransaction: "Revise o pagamento na sua Ledger",
      signing: "Assinando. Mantenha sua Ledger conectada.",
    },
    progress: (current, total) => `${current} de ${total}`,
    blindAdvice:
      "Nesta rede, sua Ledger não consegue mostrar o valor nem o destinatário. Ela mostra apenas este hash, então só aprove o pagamento se confiar neste computador.",
    hash: "Hash da transação",
    alteredAddress: (address) =>
      `Sua Ledger não conhece o servidor Fog do destinatário, por isso mostra o endereço como ${address}.`,
    ownFundsAdvice: (address) =>
      `Estes fundos ficam na sua conta, então sua Ledger mostra “Receive” com seu endereço, ${address}. Confira a taxa antes de aprovar.`,
    reviewAdvice: "Só aprove se o valor, o destinatário e a taxa no dispositivo estiverem corretos.",
    cancel: "Cancelar",
    confirm: "Confirmar na Ledger",
    notSent: "Não enviado. Nenhum valor saiu da sua conta.",
    address: {
      title: "Verificar na Ledger",
      setFog: (setting) =>
        `No app MobileCoin da sua Ledger, abra “Settings”, escolha “${setting}” e pressione os dois botões.`,
      compare: "Abra “Address” e compare todas as páginas.",
      mismatch: "Se algo for diferente, não use este endereço.",
      unknownFog: "Sua Ledger não conhece este servidor Fog, então só mostra seu endereço sem Fog.",
      otherIndex:
        "Sua Ledger só mostra o endereço da conta 0. Para verificar esta conta, conecte-a a outro computador e compare os endereços.",
    },

    unverifiedTitle: "Seu saldo pode estar incompleto",
    unverified: (amounts) =>
      `Esta conta recebeu ${amounts}, incluindo troco, que ainda não estão no seu saldo. Sua Ledger precisa verificar se esse valor já foi gasto.`,
    unverifiedHidden:
      "Esta conta recebeu valores que ainda não estão no seu saldo. Sua Ledger precisa verificar se eles já foram gastos.",
    verify: "Verificar com a Ledger",
    verifyFailed: "Não foi possível verificar seu saldo",
    account: "Conta Ledger",
    accountText:
      "A frase de recuperação é a que você anotou ao configurar sua Ledger. Nunca a digite nesta carteira.",
    removeText: "Isso remove a conta deste navegador. Você pode adicioná-la de novo com sua Ledger.",
    unavailable:
      "Presentes, trocas e assinatura offline não estão disponíveis em uma conta Ledger. Mude para outra conta.",
  },
  "pay/return-link": {
    returnTo: (host) => `Voltar para ${host}`,
  },
  shell: {
    home: "Início",
    send: "Enviar",
    receive: "Receber",
    contacts: "Contatos",
    settings: "Ajustes",
    pending: "pagamentos pendentes",
    lock: "Bloquear",
    notFound: "Página não encontrada",
    notFoundDetail: "Este link pode estar incompleto ou desatualizado.",
    accountRemoved: {
      title: (name) => `A conta “${name}” foi removida desta carteira`,
      detail:
        "Confira qual conta está selecionada antes de enviar ou receber. Um pagamento que você já confirmou ainda pode ser concluído.",
      dismiss: "Dispensar",
    },
    goHome: "Ir para o Início",
    loadFailed: "Não foi possível carregar a página",
    loadFailedDetail: "Confira sua conexão e tente de novo.",
    crashed: "Algo deu errado",
    crashedDetail:
      "Não foi possível exibir esta página. Se você estava enviando um pagamento, confira o status no Início antes de enviar de novo.",
    retry: "Tentar de novo",
    updateReady: "Há uma atualização pronta. Ela será aplicada na próxima vez que você abrir a carteira.",
    openFailed: "Não foi possível abrir a carteira",
    openFailedDetail:
      "Confira sua conexão e tente de novo. Não limpe os dados deste site, a menos que você tenha sua frase de recuperação ou um backup.",
    accountFailedDetail:
      "Não foi possível abrir suas contas. Seus fundos não são afetados. Baixe um backup e anote suas frases de recuperação antes de limpar os dados deste site.",
    phraseOf: (name) => `Frase de recuperação de “${name}”`,
    technicalDetails: "Detalhes técnicos",
    networks: {
      main: "Rede principal",
      test: "Rede de teste",
      development: "Rede de teste local",
      custom: "Rede personalizada",
    },
    noValue: "Moedas sem valor",
    notMain: "Confira antes de pagar",
    networkUnknown: "Não foi possível carregar as configurações de rede",
    networkUnknownDetail:
      "A carteira não conseguiu identificar qual rede este site usa. Confira sua conexão e tente de novo. Em um Wi-Fi público, pode ser preciso fazer login antes.",
    stillFailing: "Ainda não funcionou?",
    useMainDetail:
      "Talvez este site não forneça configurações de rede. Você pode se conectar direto à rede principal, onde as moedas têm valor real, e mudar isso depois nos Ajustes.",
    useMain: "Usar a rede principal",
    networkChange: {
      title: "Este site mudou de rede",
      detail:
        "Cada rede tem seus próprios saldos. Se você mudar, suas contas continuam as mesmas e seu dinheiro fica na rede anterior. Se você não esperava essa mudança, fale com o responsável pelo site.",
      previous: "Rede anterior",
      next: "Nova rede",
      accept: "Mudar de rede",
    },
    fogChange: {
      title: "Este site mudou de provedor Fog",
      detail:
        "O provedor Fog encontra seus pagamentos e faz parte do seu endereço. Se você mudar, terá um novo endereço, e o dinheiro enviado ao antigo pode aparecer só depois de uma busca de saldo. Se você não esperava essa mudança, fale com o responsável pelo site.",
      previous: "Provedor anterior",
      next: "Novo provedor",
      provider: "Provedor",
      previousReportId: "ID de relatório anterior",
      nextReportId: "Novo ID de relatório",
      previousKey: "Impressão digital da chave anterior",
      nextKey: "Impressão digital da nova chave",
      accept: "Mudar de provedor",
    },
    otherFog: {
      backup: "Seu backup usa outro provedor Fog",
      vault: "Sua carteira usou outro provedor Fog da última vez",
    },
    noFog: "Nenhum",
    cutOff: "Este site não se conecta mais aos seus servidores anteriores",
    cutOffDetail:
      "Se você não mudar, a carteira pode não conseguir atualizar seu saldo nem enviar pagamentos aqui. Seu dinheiro não é afetado, e você ainda pode ver sua frase de recuperação e baixar um backup. Dá para mudar depois em Ajustes.",
    customChain: (chainId) => `Rede personalizada (ID “${chainId}”)`,
    networkNotSaved: "Não foi possível salvar suas configurações de rede. Elas podem faltar nos backups.",
    keepNetwork: "Não mudar",
    keepNetworkDetail:
      "Se você não mudar, a carteira também deixa de receber as atualizações de rede deste site. Após uma atualização dos servidores, ela pode não se conectar até você selecionar a rede deste site em Ajustes.",
    rescueBackup:
      "Você tem uma carteira neste endereço. Baixe o backup e use sua senha para restaurá-la no endereço seguro.",
    browser: {
      insecure: {
        title: "É preciso usar uma conexão segura",
        detail:
          "Esta página foi carregada sem HTTPS. Outras pessoas na sua rede podem adulterá-la, e o navegador desativa recursos de que a carteira precisa para enviar pagamentos.",
        advice:
          "Abra a carteira em um endereço que comece com https:// ou em localhost, no computador que a hospeda.",
      },
      storageBlocked: {
        title: "Os dados do site estão bloqueados",
        detail:
          "A carteira precisa guardar suas chaves criptografadas neste navegador, mas ele não está permitindo.",
        advice: "Permita cookies e dados deste site nas configurações do navegador e recarregue a página.",
      },
      unsupported: {
        title: "Este navegador não é compatível",
        detail: "A carteira precisa de recursos que não existem ou estão desativados neste navegador.",
        advice:
          "Use a versão mais recente do Chrome, Edge, Firefox ou Safari. Se o Modo de Isolamento ou uma proteção parecida estiver em uso, adicione uma exceção para este site.",
      },
    },
    missing: (features) => `Recursos indisponíveis: ${features}`,
  },
  start: {
    accountName: "Minha conta",
    back: "Voltar",
    continue: "Continuar",
    tryAgain: "Tentar de novo",
    welcomeTitle: "Boas-vindas à MobileCoin",
    welcomeText:
      "Envie e receba pagamentos com privacidade. Não precisa de cadastro, e suas chaves ficam neste navegador.",
    createWallet: "Criar carteira",
    haveWallet: "Já tenho uma carteira",
    offer: "Oferta de troca",
    offerLocked: "Desbloqueie sua carteira para ver a oferta. Nada é trocado até você confirmar.",
    offerNoWallet:
      "Este link contém uma oferta de troca de tokens. Para ver os detalhes, restaure sua carteira ou crie uma. Uma carteira nova começa vazia, então é preciso adicionar saldo antes de aceitar.",
    request: "Cobrança",
    requestLocked: "Desbloqueie sua carteira para ver os detalhes. Nada é enviado até você confirmar.",
    requestNoWallet:
      "Este navegador ainda não tem uma carteira. Restaure a sua ou pague com outro app. Uma carteira nova começa vazia, então é preciso adicionar saldo primeiro.",
    unlockTitle: "Que bom ter você de volta",
    unlock: "Desbloquear",
    unlockWithPasskey: "Usar chave de acesso",
    orPassword: "ou use sua senha",
    forgotPassword: "Esqueci minha senha",
    forgotTitle: "Esqueceu sua senha?",
    forgotText:
      "Não é possível redefinir sua senha, porque só você a conhece. Você pode restaurar a carteira com sua frase de recuperação ou com um arquivo de backup e a senha dele.",
    forgotWarningTitle: "A restauração substitui esta carteira",
    forgotWarning:
      "Todas as contas, contatos e anotações deste navegador serão substituídos. Baixe um backup antes, para o caso de você se lembrar da senha depois.",
    restoreWallet: "Restaurar carteira",
    restoreTitle: "Restaure sua carteira",
    newPasswordTitle: "Crie uma senha",
    newPasswordText: "A senha criptografa sua frase de recuperação neste navegador.",
    backupTitle: "Restaurar backup",
    backupText: (name) => `Digite a senha que você usava quando salvou “${name}”.`,
    noAccountTitle: "Adicione uma conta",
    noAccountText: "Esta carteira ainda não tem nenhuma conta.",
    createAccount: "Criar conta",
    restoreAccount: "Usar frase de recuperação",
    failedTitle: "Não foi possível abrir a carteira",
    quizTitle: "Verifique sua frase de recuperação",
    storageCleared: {
      title: "Não feche nem recarregue esta aba",
      text: "O navegador apagou os dados da sua carteira. Esta aba pode ter a única cópia das suas chaves, então salve a carteira agora.",
      locked:
        "O navegador apagou os dados da sua carteira, e esta aba pode ter a única cópia das suas chaves. Desbloqueie a carteira para salvá-la de novo.",
      save: "Salvar carteira de novo",
      viewPhrase: "Ver frase de recuperação",
      saved: "Carteira salva. Se havia um pagamento pendente, confira o Extrato antes de enviar de novo.",
      saveFirst: "Salve a carteira de novo antes de recarregar.",
      otherWallet:
        "Outra carteira, ou outra cópia desta, agora está salva neste navegador. Baixe um backup, abra a carteira em uma nova aba e importe o backup em Ajustes. Essa carteira mantém a própria senha e as opções de segurança.",
    },
    damagedWarning: "Todas as contas, os contatos e as anotações deste navegador serão substituídos.",
  },
};
