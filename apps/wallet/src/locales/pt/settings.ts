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
    title: "Moeda local",
    disclosure: (provider) =>
      `As cotações vêm de ${provider}. Esse serviço vê seu endereço IP, sua moeda, o site desta carteira e quando ela está aberta. Ele nunca vê seus endereços, saldos ou pagamentos.`,
    currency: "Moeda",
    currencyOption: (code, name) => `${code} – ${name}`,
    turnOn: "Ativar",
    turnOff: "Desativar",
    saveFailed: "A carteira não conseguiu salvar este ajuste. Tente de novo.",
    approximately: (value) => `≈ ${value}`,
    testFunds: "(moedas de teste, sem valor real)",
  },
  settings: {
    title: "Ajustes",
    walletSection: "Carteira",
    privacySection: "Privacidade e rede",
    appSection: "App",
    titles: {
      accounts: "Contas e backup",
      lock: "Segurança",
      devices: "Outros dispositivos",
      signing: "Assinatura offline",
      programs: "Verificação de servidores",
      network: "Rede",
      learned: "Registro de privacidade",
      rates: "Moeda local",
      look: "Idioma e aparência",
      install: "Instalar app",
      about: "Sobre",
    },
    backupNeeded: (accounts) => `Anote a frase de recuperação de ${accounts}`,
    accountsDetail: "Frase de recuperação, senha e backups",
    lockDetail: "Chave de acesso, bloqueio automático e pagamentos de valor alto",
    devicesSeen: (count) =>
      count === 1 ? "1 transação de outro dispositivo" : `${count} transações de outros dispositivos`,
    devicesNone: "Nenhum pagamento de outro dispositivo detectado",
    signingDetail: "Guarde suas chaves em um dispositivo offline",
    verification: {
      verified: "Os servidores executam o software publicado",
      rejected: "Um servidor não passou na verificação",
      simulated: "Simulada nesta rede de desenvolvimento",
      unchecked: "Nenhum servidor verificado ainda",
    },
    privacyDetail: "Veja o que servidores e destinatários podem saber",
    ratesOff: "Veja os valores em reais, dólares e outras moedas",
    ratesUnfinished: (host) => `Conclua a configuração das cotações de ${host}`,
    ratesFrom: (currency, host) => `${currency}, com cotações de ${host}`,
    themes: { system: "Tema do sistema", light: "Tema claro", dark: "Tema escuro" },
    installDetail: "Adicione a carteira à tela inicial",
    installed: "Instalado neste dispositivo",
    aboutDetail: "Versão, licenças e dados armazenados",
    notFound: "Ajuste não encontrado",
    notFoundDetail: "Este link pode estar desatualizado.",
    allSettings: "Ir para os Ajustes",
    fileLoaded: (kilobytes) => `Arquivo carregado (${kilobytes} KB)`,
    removeFile: "Remover arquivo",
    restart: "Reiniciar carteira",
    restartDetail:
      "Você vai precisar desbloquear a carteira de novo. Os pagamentos pendentes não são afetados.",
  },
  "settings/about": {
    title: "Sobre",
    intro:
      "Uma carteira MobileCoin de código aberto que funciona no seu navegador. Qualquer pessoa pode examiná-la, modificá-la e hospedá-la.",
    version: "Versão",
    versionWithBuild: (version, build) => `${version} (build ${build})`,
    license: "Licença",
    licenses: "Licenças de terceiros",
    updateReady: "Atualização pronta",
    updateReadyDetail: "Ela será aplicada na próxima vez que você abrir a carteira.",
    storedData: "Onde seus dados ficam",
    locations: {
      encrypted: "Neste navegador, com criptografia",
      encryptedDetail:
        "Frases de recuperação, contatos, anotações, seus pagamentos, ajustes e o registro de privacidade.",
      unencrypted: "Neste navegador, sem criptografia",
      unencryptedDetail:
        "Idioma, tema, preferências do dispositivo, a rede selecionada, os servidores aos quais a carteira pode se conectar e o próprio app.",
      network: "Na rede",
      networkDetail:
        "Seu dinheiro, que só pode ser acessado com as suas chaves. Ele não depende deste navegador.",
      nowhere: "Em lugar nenhum",
      nowhereDetail:
        "Sua senha nunca é armazenada. Esta carteira não tem cadastro em nenhum servidor, então ninguém pode redefinir a senha para você.",
    },
    persistence: "Proteção do armazenamento",
    persistent: "Ativada. Este navegador não vai apagar os dados da carteira automaticamente.",
    notPersistent:
      "Desativada. Este navegador pode apagar os dados da carteira se faltar espaço ou se você ficar um tempo sem acessar. Guarde sua frase de recuperação ou um backup.",
    report: "Relatório de diagnóstico",
    reportDetail:
      "Compartilhe este relatório quando pedir ajuda. Ele descreve a carteira e as conexões dela e não contém frases de recuperação, endereços de carteira, valores nem nomes. Revise antes de compartilhar.",
    show: "Ver relatório",
    save: "Baixar relatório",
    fileName: "relatorio-da-carteira",
  },
  "settings/appearance": {
    title: "Idioma e aparência",
    theme: "Tema",
    system: "Sistema",
    systemDetail: "Acompanha o modo claro ou escuro do seu dispositivo.",
    light: "Claro",
    dark: "Escuro",
    storageNote:
      "Estas preferências ficam salvas neste navegador sem criptografia, por isso valem também com a carteira bloqueada.",
  },
  "settings/install": {
    title: "Instalar app",
    intro: "Instale a carteira para abri-la como qualquer outro app, em uma janela própria.",
    install: "Instalar",
    installed: "A carteira está instalada",
    installedDetail:
      "Remover o app pode apagar os dados dele. Guarde sua frase de recuperação em um lugar seguro.",
    manual:
      "Abra o menu do navegador e procure Instalar, Adicionar à tela inicial ou Adicionar ao Dock. Alguns navegadores não instalam apps da web.",
    backUpFirst: "Antes, faça o backup da carteira",
    iosStorage:
      "No iPhone e no iPad, os apps da Tela de Início não compartilham o armazenamento do Safari, então o app começa vazio. Você vai precisar da frase de recuperação ou de um arquivo de backup para restaurar a carteira nele. Só o arquivo de backup inclui seus contatos e anotações.",
    manualStorage:
      "Em alguns navegadores, o app instalado começa vazio, e você vai precisar da frase de recuperação ou de um arquivo de backup para restaurar a carteira.",
    backUp: "Fazer backup",
    iosTitle: "Adicionar à Tela de Início",
    iosSteps: {
      share: "No Safari, toque em Compartilhar (ou em ••• e depois em Compartilhar).",
      add: "Toque em Adicionar à Tela de Início e depois em Adicionar.",
      restore: "Abra o novo app e restaure sua carteira.",
    },
    iosEviction:
      "O Safari pode apagar os dados de um site se você ficar sete dias sem usá-lo. Esse limite não vale para os apps da Tela de Início.",
    hint: "Instale a carteira como app",
    dismiss: "Dispensar sugestão de instalação",
  },
  "settings/lock": {
    title: "Segurança",
    autoLock: "Bloqueio automático",
    autoLockText:
      "O bloqueio remove suas chaves da memória. Os pagamentos pendentes são retomados quando você desbloqueia a carteira.",
    lockAfter: "Bloquear após inatividade de",
    duration: (minutes) =>
      minutes === 0
        ? "Nunca bloquear"
        : minutes === 1
          ? "1 minuto"
          : minutes === 60
            ? "1 hora"
            : `${minutes} minutos`,
    neverLockWarning:
      "Qualquer pessoa que usar este dispositivo com a carteira aberta pode enviar seu dinheiro.",
    lockNow: "Bloquear agora",
    passwordReason: "Esta alteração deixa sua carteira menos segura, por isso exige sua senha.",
    passkey: "Chave de acesso",
    usePasskey: "Desbloquear com chave de acesso",
    passkeyHint:
      "Use sua digital, seu rosto, o PIN do dispositivo ou uma chave de segurança. Sua senha continua valendo, e você vai precisar dela para ver a frase de recuperação.",
    passkeyNeedsDomain:
      "Chaves de acesso não funcionam em um endereço IP. Elas exigem um nome de domínio ou localhost.",
    passkeyUnsupported: "Este navegador não permite desbloquear com chave de acesso.",
    passkeyReason:
      "Qualquer pessoa que consiga desbloquear este dispositivo ou usar a chave de acesso vai poder abrir sua carteira aqui.",
    passkeyRemoved: "Chave de acesso removida. Você também pode excluí-la do seu gerenciador de senhas.",
    largePayments: "Pagamentos de valor alto",
    requirePassword: "Exigir senha em pagamentos de valor alto",
    requirePasswordHint: "Também vale para presentes, trocas e assinatura offline.",
    limit: "Exigir senha a partir de",
    limitHint:
      "Sua senha será exigida em todo pagamento igual ou superior a este valor. Digite 0 para exigir sempre.",
    limitInvalid: "Digite um valor, como 100 ou 0,5.",
    networkReason:
      "Uma rede personalizada define as taxas e as unidades dos tokens, então poderia burlar a proteção para pagamentos de valor alto.",
    saveLimit: "Salvar valor",
    privacy: "Privacidade da tela",
    hideBalances: "Ocultar saldos",
    hideBalancesHint: "Mostra pontinhos até você tocar no saldo.",
  },
  "settings/network": {
    title: "Rede",
    intro: "Suas contas funcionam em todas as redes, mas cada rede tem suas próprias moedas e saldos.",
    current: (name) => `Rede atual: ${name}`,
    choose: "Escolha uma rede",
    main: "Rede principal",
    mainDetail: "As moedas têm valor real.",
    test: "Rede de teste",
    testDetail: "Para experimentar. As moedas não têm valor.",
    local: "Rede local",
    served: (name) => `${name} (padrão deste site)`,
    servedDetail: "Usa as configurações de rede fornecidas por este site.",
    custom: "Personalizada",
    customDetail: "Importe um arquivo de rede ou informe os endereços dos servidores.",
    next: (name) => `Reinicie para se conectar à rede “${name}”`,
    nextDetail:
      "Suas contas, contatos e anotações são mantidos. O dinheiro fica na rede em que foi recebido e aparece sempre que você se conecta a ela.",
    nodes: "Nós",
    fog: "Fog",
    noFog: "Nenhum. Sem o Fog, a carteira precisa analisar toda a blockchain para encontrar pagamentos.",
    asOf: "Última atualização",
    tokens: "Tokens",
    signedBy: "Assinado por",
    signedDetail:
      "Confirme esta chave por outro canal com quem publicou o arquivo. O dono da chave decide em quais servidores sua carteira confia.",
    connections: "Conexões permitidas",
    connectionsDetail:
      "O navegador só deixa a carteira acessar estes servidores, este site e as fontes de cotação ou os servidores de destinatários que você autorizou.",
    file: "Arquivo de rede",
    fileHint: "Cole o conteúdo do arquivo ou arraste o arquivo para cá.",
    chooseFile: "Escolher arquivo",
    invalidFile: (detail) => `Este arquivo de rede não é válido. Detalhes: ${detail}`,
    invalidServers: (detail) => `Confira os endereços dos servidores. Detalhes: ${detail}`,
    notSigned: "Este arquivo não tem uma assinatura válida. Peça uma nova cópia a quem o publicou.",
    expired: "Este arquivo expirou. Peça um novo a quem o publicou.",
    use: "Usar esta rede",
    servers: "Usar outros servidores",
    serversDetail: (name) =>
      `Os servidores precisam pertencer à rede “${name}” e executar o software publicado para ela. A carteira não envia nenhum dado a um servidor que não passe na verificação.`,
    consensus: "Nós de consenso",
    consensusHint: "Um endereço por linha, como mc://node.example/",
    fogView: "Fog view",
    fogViewHint: "Por exemplo, fog-view://fog.example/",
    fogLedger: "Fog ledger",
    fogLedgerHint: "Por exemplo, fog-ledger://fog.example/",
    withServers: (name) => `${name} (servidores personalizados)`,
    useServers: "Usar estes servidores",
    insecure: "Em sites HTTPS, os navegadores bloqueiam endereços que começam com “insecure-”.",
  },
  "settings/rates": {
    intro: "Veja quanto vale seu saldo em MOB e digite valores na sua moeda. Só há cotação para MOB.",
    price: (amount, value) => `${amount} ≈ ${value}`,
    priceTime: (time) =>
      `Horário da cotação: ${time}. Ela é atualizada a cada 5 minutos enquanto a carteira está aberta.`,
    waiting: "Ainda sem cotação",
    waitingAdvice: (provider) =>
      `A carteira não recebeu uma cotação recente de ${provider}. Ela tenta de novo a cada 5 minutos.`,
    custom: "Usar outra fonte de cotação",
    url: "URL da cotação",
    urlHint:
      "Uma URL que retorna a cotação do MOB em JSON. O servidor dela vê seu endereço IP e quando você usa a carteira.",
    urlInvalid: "Digite uma URL completa, que comece com https://",
    load: "Carregar cotações",
    reload: (host) => `Reinicie para se conectar a ${host}`,
    reloadAdvice:
      "É preciso reiniciar a carteira para usar um novo servidor. Depois, volte aqui para selecionar a cotação.",
    selectPrice: "Qual destes valores é a cotação de 1 MOB?",
    noNumbers: "A resposta não tem cotações. Confira a URL correta na documentação do provedor.",
    currencyCode: "Código da moeda",
    currencyHint: "Três letras, como BRL, USD ou EUR",
    currencyInvalid: "Digite um código de moeda válido",
    failed: "Não foi possível carregar as cotações",
    httpError: (status) =>
      `O servidor retornou o erro ${status}. Talvez ele exija uma chave de API na URL ou você tenha atingido o limite de consultas.`,
    errors: {
      Unreachable:
        "O servidor está inacessível ou não aceita solicitações de outros sites. Confira a URL e sua conexão.",
      TooLong: "A resposta é grande demais. Use uma URL que retorne só a cotação do MOB.",
      NoJson: "A resposta não está em JSON. Use a URL da API do provedor, não a de uma página da web.",
      NoNumber: "A resposta não tem mais a cotação que você selecionou. Selecione de novo.",
    },
  },
  "settings/verification": {
    title: "Verificação de servidores",
    howItWorks: "Como funciona a verificação",
    intro:
      "Os servidores da MobileCoin processam parte das suas solicitações dentro de enclaves seguros, projetados para ocultar os dados até do operador do servidor. A carteira verifica cada enclave antes de enviar qualquer dado a ele. O registro de privacidade mostra o que os operadores ainda podem ver.",
    verdict: {
      verified: "Servidores verificados",
      rejected: "Um servidor não passou na verificação",
      simulated: "A verificação é simulada",
      unchecked: "Nenhum servidor verificado ainda",
    },
    verdictDetail: {
      verified: "Todos os servidores acessados até agora executam o software publicado em um enclave seguro.",
      rejected:
        "O servidor não conseguiu provar que executa um software confiável, então a carteira não enviou seus dados a ele. Você pode continuar usando a carteira se houver outros servidores disponíveis.",
      simulated:
        "Esta rede de desenvolvimento não tem enclaves seguros, e os certificados são assinados pelo próprio operador. Ele pode ler suas solicitações e ver para quem você paga. Não guarde nada de valor aqui.",
      unchecked: "Os resultados aparecem assim que a carteira se conecta à rede.",
    },
    role: {
      fogView: "Encontra os pagamentos que você recebe",
      fogLedger: "Confere quais moedas foram gastas",
      consensus: "Processa os pagamentos que você envia",
      fogIngest: "Entrega os pagamentos aos destinatários",
    },
    name: {
      fogView: "Fog view",
      fogLedger: "Fog ledger",
      consensus: "Nó de consenso",
      fogIngest: "Fog ingest",
    },
    at: (name, host) => `${name} em ${host}`,
    verified: "Verificado",
    simulated: "Simulado",
    rejected: "Reprovado",
    unchecked: "Ainda não verificado",
    uncheckedDetail: {
      fogView: "Este servidor é verificado durante a sincronização da carteira.",
      fogLedger: "Este servidor é verificado durante a sincronização da carteira.",
      consensus: "Este servidor é verificado quando você envia um pagamento.",
      fogIngest: "Este servidor é verificado quando você paga alguém cuja carteira usa o Fog.",
    },
    measured: "Medido por",
    measuredBy: {
      intel: "Processador de cada servidor (Intel SGX)",
      development: "Autodeclaração de cada servidor",
    },
    issuer: "Emitido por",
    issuedBy: {
      intel: "Intel (certificado raiz integrado a esta carteira)",
      development: "Operador desta rede",
    },
    compared: "Comparado com",
    comparedWith: (network, day) => `Software publicado para “${network}” até ${day}`,
    checked: "Quando",
    checkedBefore: "A cada conexão, antes do envio de dados",
    software: "Software",
    exactRelease: "Corresponde à versão publicada",
    signedRelease: "Versão aceita, publicada pelo fornecedor confiável",
    hardware: "Hardware",
    upToDate: "Atualizado",
    mitigated: (count) =>
      count === 1
        ? "1 vulnerabilidade conhecida, mitigada por este software"
        : `${count} vulnerabilidades conhecidas, todas mitigadas por este software`,
    reasons: {
      software: "O software do servidor não corresponde a nenhuma versão publicada.",
      hardware: "O hardware do servidor tem vulnerabilidades que poderiam expor seus dados.",
      debug: "O enclave está em modo de depuração, então o operador do servidor poderia ler seus dados.",
      time: "O certificado expirou ou ainda não é válido. Confira a data e a hora deste dispositivo.",
      copied: "O servidor apresentou o certificado de outro servidor.",
      invalid: "O certificado do servidor é inválido.",
    },
    rejectionAdvice:
      "Isso pode acontecer durante a atualização dos servidores. Se durar mais de um dia, veja se há uma nova versão da carteira ou do seu arquivo de rede.",
    measurement: "Identificador do software (MRENCLAVE)",
    signer: "Identificador do fornecedor (MRSIGNER)",
    version: "ID do produto / versão de segurança",
    expected: "Identificador esperado",
    found: "Encontrado",
    step: "Etapa que falhou",
    advisories: "Avisos de segurança da Intel",
    address: "Endereço do servidor",
    ifFailed: "Se a verificação falhar",
    ifFailedDetail:
      "A carteira não envia nenhum dado a esse servidor e tenta outro. Se nenhum estiver disponível, seu saldo deixa de ser atualizado e não é possível enviar pagamentos. Um servidor não pode levar seu dinheiro: para gastá-lo, é preciso ter suas chaves, que nunca saem deste navegador.",
    retry: "Verificar agora",
  },
};
