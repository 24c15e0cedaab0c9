import type { Catalog } from "../catalog.ts";

export const accounts: Pick<Catalog, "settings/accounts"> = {
  "settings/accounts": {
    title: "Contas e backup",
    continue: "Continuar",
    phraseVerified: (date) => `Frase de recuperação verificada em ${date}`,
    phraseDue: (date) => `Verifique sua frase de recuperação de novo. Última verificação em ${date}`,
    phraseUnverified: "Frase de recuperação não verificada",
    viewOnly: "Conta de consulta. A chave de gasto está em outro dispositivo",
    addAccount: "Adicionar conta",
    notFound: "Conta não encontrada",
    notFoundText: "Esta conta pode ter sido removida.",
    allAccounts: "Ver todas as contas",
    backup: "Arquivo de backup",
    backupText:
      "O backup contém todas as suas contas e os dados que a frase de recuperação não restaura: contatos, anotações, lembretes de presentes e ajustes. Ele é criptografado com a sua senha atual.",
    wallet: "Esta carteira",
    changePassword: "Alterar senha",
    changePasswordDetail: "Usada para desbloquear a carteira neste navegador",
    currentPassword: "Digite sua senha atual.",
    newPassword: "Nova senha",
    passwordChanged: "Senha alterada",
    passwordChangedText:
      "Os arquivos de backup que você já tem continuam com a senha antiga. Se você usava uma chave de acesso, configure-a de novo em Segurança.",
    erase: "Apagar carteira",
    eraseDetail: "Remova todos os dados da carteira deste navegador",
    eraseText:
      "Isso remove deste navegador todas as contas, contatos, anotações e ajustes, exceto o idioma e o tema. Seu dinheiro continua na rede, e você vai precisar das frases de recuperação ou de um backup para acessá-lo.",
    eraseWarningTitle: "Você pode perder seu dinheiro",
    eraseWarning: (accounts) =>
      `Você não verificou a frase de recuperação de ${accounts}. Sem a frase ou um backup, esse dinheiro será perdido para sempre.`,
    eraseAcknowledge: (accounts) =>
      `Consigo restaurar ${accounts} de outra forma ou não há dinheiro a perder`,
    holdToErase: "Segure para apagar a carteira",
    name: "Nome da conta",
    nameHint: "Só você pode ver este nome.",
    nameRequired: "Digite um nome para esta conta.",
    phrase: "Frase de recuperação",
    viewPhrase: "Ver frase de recuperação",
    viewPhraseDetail: "Exige sua senha",
    verifyPhrase: "Verificar frase de recuperação",
    accountLabel: (name) => `Conta: ${name}`,
    remove: "Remover conta",
    removeText:
      "Isso remove a conta e os dados dela deste navegador. O dinheiro continua na rede, e você pode restaurar a conta com a frase de recuperação.",
    removeViewOnlyText: "Isso remove a conta deste navegador. O dispositivo de assinatura não é afetado.",
    openPayments: "Pagamentos em andamento ainda podem ser confirmados",
    openPaymentsText:
      "Remover esta conta não cancela os pagamentos dela. Confira o status deles antes de removê-la para não pagar duas vezes.",
    removePassword: "Digite sua senha para remover esta conta.",
    removeLastText: "Esta é sua única conta. Para removê-la, apague a carteira.",
    addText:
      "Cada conta tem seu próprio endereço, saldo e frase de recuperação. A blockchain não vincula suas contas entre si.",
    addNameHint: "Por exemplo, Reserva ou Aluguel. Só você pode ver este nome.",
    createAccount: "Criar conta",
    restoreAccount: "Restaurar conta",
    importBackupName: (name) =>
      `Se o backup adicionar uma conta, ela se chamará “${name}”. Se adicionar várias, elas manterão seus nomes.`,
    importBackupText:
      "Digite a senha deste backup. As contas e os dados que ainda não estão nesta carteira serão adicionados. Seus ajustes não vão mudar.",
    move: {
      title: "Mover o saldo recuperado",
      intro:
        "Mova esses valores para o endereço desta conta, e eles aparecerão sem busca sempre que você restaurá-la. Você paga apenas a taxa de rede.",
      several: (count) =>
        `São necessários ${count} pagamentos, cada um com sua taxa. Volte a esta página após cada um.`,
      action: (amount) => `Mover ${amount}`,
      hold: "Segure para mover",
      otherWallet:
        "Os valores continuam nesta conta, mas outra carteira com a mesma frase de recuperação pode deixar de mostrá-los.",
      waiting: "Aguardando a conclusão de um pagamento pendente",
      checking: "Verificando se há saldo para mover…",
      failed: "Não foi possível verificar se há saldo para mover. Tente de novo mais tarde.",
      done: "Se você restaurar esta conta, o saldo disponível aparecerá sem busca.",
      dust: "O saldo recuperado restante não cobre a taxa para movê-lo.",
    },
    subaddressSearch: {
      offer:
        "Esta conta recebeu saldo em um endereço criado por outra carteira. A busca pode levar alguns minutos.",
      start: "Buscar endereços",
      stop: "Parar a busca",
      complete: "Busca de endereços concluída",
      incomplete:
        "A busca terminou e seu saldo inclui os valores encontrados. Pelo menos um endereço continua desconhecido. Se outra carteira mostrar mais saldo, envie-o de lá para esta carteira. Se esta conta recebeu pagamentos de faturas, recupere-os com o serviço de carteira.",
    },
    scan: {
      title: "Busca de saldo",
      detail: "Encontre valores recebidos em outra carteira",
      offerTitle: "Já usou esta frase de recuperação em outra carteira?",
      offerText:
        "Valores recebidos na carteira para computador ou por outro provedor Fog podem não aparecer até você fazer uma busca de saldo.",
      providerTitle: "Seu provedor Fog mudou",
      providerText:
        "Valores enviados ao seu endereço antigo podem não aparecer até você fazer uma busca de saldo.",
      missingTitle: "Seu saldo pode estar incompleto",
      missingText:
        "Seu provedor Fog não entregou um dos seus pagamentos. Faça uma busca em todos os blocos para encontrá-lo.",
      offerAction: "Buscar saldo",
      dismiss: "Dispensar",
      view: "Ver busca",
      intro:
        "Os pagamentos para o endereço desta carteira aparecem automaticamente. A busca de saldo analisa a blockchain para encontrar valores recebidos em outras carteiras com a mesma frase de recuperação. Ela também pode corrigir um saldo incorreto.",
      cost: "A busca pode demorar bastante e consumir muitos dados, então prefira usar o Wi-Fi.",
      privacy: "Quem pode ver esta busca",
      server: "Servidor",
      pausing:
        "Você pode usar a carteira durante a busca. Se bloquear a carteira, a busca é interrompida, e a próxima continua de onde parou.",
      start: "Iniciar busca",
      starting: "Iniciando a busca…",
      progress: (blocks, total) => `Blocos analisados: ${blocks} de ${total}`,
      running: "Busca de saldo em andamento",
      paused: "Busca de saldo pausada",
      pause: "Pausar",
      resume: "Retomar",
      failed: "Busca de saldo interrompida",
      failedText: "Retome a busca quando a rede estiver acessível. Ela continua de onde parou.",
      complete: "Busca de saldo concluída",
      completeText: (blocks) =>
        `Blocos analisados: ${blocks}. Se algum valor foi encontrado, ele já está no seu saldo. Repita a busca se receber mais pagamentos em um endereço antigo.`,
      scanAgain: "Buscar nos novos blocos",
      repair: "Corrigir um saldo incorreto",
      notNeeded: "Não é preciso fazer a busca",
      notNeededText: "Esta conta já procura pagamentos em todos os blocos.",
    },
  },
};
