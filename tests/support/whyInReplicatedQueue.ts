import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Server } from '#worlds/raft/model/protocol/index.ts';
import { getParameterValues, lostContactVerifiers } from './whyLostContact.ts';
import {
  type AnswerContext,
  canTalk,
  findMatchingEntries,
  getProcessState,
  matchesDuration,
  type PatternGroups,
  parseAddresses,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for the sentences of "Why?" answers in the replicated queue world. */

const getQuorumSize = (server: Address, context: AnswerContext): number =>
  Math.floor(getProcessState<Server>(server, context).configuration.voters.length / 2) + 1;
const getMessage = ({ data }: TraceEntry) =>
  data.message as { readonly kind: string; readonly status?: string } | undefined;
const getTerm = ({ data }: TraceEntry): number => data.term as number;

/** The delivered messages that match a kind, receiver and sender. */
const getDeliveries = (
  kind: RegExp,
  to: string | undefined,
  from: string | readonly Address[] | undefined,
  context: AnswerContext,
) => {
  const senders = typeof from === 'string' ? parseAddresses(from, context) : from;
  const receivers = parseAddresses(to!, context);
  return context.entries.filter(
    (one) =>
      one.kind === 'messageDelivered' &&
      receivers.includes(one.address) &&
      (senders === undefined || senders.includes(one.data.from as Address)) &&
      kind.test(getMessage(one)?.kind ?? ''),
  );
};
const LEADERSHIP_STARTS = ['leaderElected', 'restarted', 'resumed', 'healed', 'linkMended', 'configurationChanged'];
const LEADER_MESSAGES = /^(appendEntries|installSnapshot)$/;

/** Whether no leader was elected in these terms. */
const hasNoWinner = (context: AnswerContext, from: string | undefined, to = from): boolean =>
  context.entries.every(
    (one) => one.kind !== 'leaderElected' || getTerm(one) < Number(from) || getTerm(one) > Number(to),
  );

/** The elections that nobody won. */
const getFailedElections = (context: AnswerContext) =>
  findMatchingEntries('electionStarted', context).filter(
    (one) => one.data.isPreVote !== true && hasNoWinner(context, String(getTerm(one))),
  );

/** Whether a server was elected, after enough others had voted for it to make a majority of some configuration. */
const hasWon = (context: AnswerContext, { who, at }: PatternGroups): boolean =>
  findMatchingEntries('leaderElected', context, { who, at }).some((elected) => {
    const votes = findMatchingEntries('voteGranted', context, { who }).filter(
      (one) => getTerm(one) === getTerm(elected),
    );
    const sizes = findMatchingEntries('configurationChanged', context).map(
      ({ data }) => (data.voters as Address[]).length,
    );
    return 2 * (votes.length + 1) > Math.min(Number(context.initialParameters.servers), ...sizes);
  });

/** The messages of a kind that a process sent. */
const getSent = (kind: string, who: string | undefined, context: AnswerContext) =>
  findMatchingEntries('messageSent', context).filter(
    (one) => parseAddresses(who!, context).includes(one.address) && getMessage(one)?.kind === kind,
  );

const hasRefused = (context: AnswerContext, { who }: PatternGroups): boolean =>
  getSent('reply', who, context).some((one) => getMessage(one)?.status === 'refused');

const hasCutOrStop = (context: AnswerContext): boolean =>
  findMatchingEntries(['partitioned', 'linkCut', 'crashed', 'paused'], context).length > 0;

const matchesOperation = (words: string | undefined, { data }: TraceEntry): boolean =>
  (words!.match(/\d+/g) ?? []).every((number) => JSON.stringify(data.operation).includes(number));

const wasElected = (who: string | undefined, term: string | undefined, context: AnswerContext): boolean =>
  findMatchingEntries('leaderElected', context, { who }).some(
    (one) => one.address === parseAddresses(who!, context)[0] && getTerm(one) === Number(term),
  );

/** Whether a log index is in the range of a commit or discard entry. */
const coversIndex = ({ data }: TraceEntry, index: string | undefined): boolean =>
  (data.from as number) <= Number(index) && Number(index) <= (data.to as number);

/** The other voters that a server can reach. */
const getReachableVoters = (server: Address, context: AnswerContext): readonly Address[] =>
  getProcessState<Server>(server, context).configuration.voters.filter(
    (one) => one !== server && context.view.process(one)?.status === 'up' && canTalk(one, server, context.view),
  );

const lacksMajority = (server: Address, context: AnswerContext): boolean =>
  getReachableVoters(server, context).length + 1 < getQuorumSize(server, context);

const isDiskHung = (server: Address, context: AnswerContext): boolean =>
  getProcessState<Server>(server, context).heldWrites !== undefined;

const matchesParameter = (span: string | undefined, name: string, context: AnswerContext): boolean =>
  getParameterValues(name, context).some((ms) => matchesDuration(span, Number(ms) * 1_000));

const readings: Vocabulary['readings'] = [
  templateVerifier('The request began before idempotency keys were switched on, so it had none', ({ entries }) =>
    entries.some(
      ({ kind, data }) => kind === 'parameterChanged' && data.name === 'idempotencyKeys' && data.value === true,
    ),
  ),
  ...lostContactVerifiers,

  // Disks.
  templateVerifier('The disk of {who} has hung {at}', (context, groups) =>
    findMatchingEntries('diskHung', context, groups).some(({ address }) => isDiskHung(address, context)),
  ),
  templateVerifier('The disk of {who} hung {at} until [{]{n}[}]', 'diskHung'),
  templateVerifier('The disks of {who} hang', (context, { who }) =>
    parseAddresses(who!, context).every((one) => isDiskHung(one, context)),
  ),
  templateVerifier('A disk write takes up to {span}', (context, { span }) =>
    getParameterValues('diskSyncMs', context).some((ms) =>
      getParameterValues('diskSyncJitterMs', context).some((jitterMs) =>
        matchesDuration(span, (Number(ms) + Number(jitterMs)) * 1_000),
      ),
    ),
  ),
  templateVerifier('a leader sends nothing while it waits for its disk', (context) =>
    getParameterValues('duringDiskWrites', context).includes('nothing'),
  ),
  templateVerifier(
    'So {who} can’t (?:commit anything|make sure that it still leads)',
    (context) =>
      context.view.parameters.messageLossProbability === 1 ||
      context.view.addresses().some((one) => isDiskHung(one, context)),
  ),

  // Timing.
  templateVerifier(
    'Collecting votes takes at least {length}, but an election timeout can run out after {span}',
    (context, { span }) => matchesParameter(span, 'electionTimeoutMinMs', context),
  ),
  templateVerifier(
    'A heartbeat is sent every {span}, and can be up to {length} late',
    (context, { span, length }) =>
      matchesParameter(span, 'heartbeatIntervalMs', context) && matchesParameter(length, 'linkJitterMs', context),
  ),

  // Waiting servers.
  templateVerifier('{who} (?:had )?stepped down {at}', 'steppedDown'),
  templateVerifier('{who} was told to start an election {at}', 'commanded'),
  templateVerifier(
    '{who} waits for a heartbeat from {other}, or for its election timeout',
    (context, { who, other }) =>
      getDeliveries(LEADER_MESSAGES, who, other, context).length > 0 &&
      parseAddresses(who!, context).every((one) =>
        getProcessState<Server>(one, context).configuration.voters.includes(one),
      ),
  ),
  templateVerifier('{who} voted for {other} {at}, and waits for its first heartbeat', 'voteGranted'),
  templateVerifier(
    '{who} stepped down {at}, and has not heard from a leader since',
    (context, groups) =>
      findMatchingEntries('steppedDown', context, groups).length > 0 &&
      getDeliveries(LEADER_MESSAGES, groups.who, undefined, context).every(
        (one) => one.atMicros <= Number(groups.at) || !isFromCurrentLeader(one, context),
      ),
  ),
  templateVerifier('{who} started {at}, and has not heard from a leader since', ['started', 'restarted']),
  templateVerifier(
    '{who} was removed, so its vote doesn’t count: {at}, the (?:only member is|members are) {other}[.]',
    (context, { who, at, other }) =>
      context.entries.some(
        ({ kind, atMicros, data }) =>
          kind === 'configurationChanged' &&
          atMicros === Number(at) &&
          String(data.voters) === String(parseAddresses(other!, context)) &&
          !(data.voters as string[]).includes(parseAddresses(who!, context)[0]!),
      ),
  ),
  templateVerifier('{who} believes that {other} has its log up to entry {n}, but that is wrong', (context, { n }) =>
    JSON.stringify(context.simulation.foldState('matchIndexIsTrue')).includes(`up to entry ${n}, but that is wrong`),
  ),
  templateVerifier('{who} is not a member of the cluster, and waits until somebody adds it', (context, { who }) =>
    parseAddresses(who!, context).every(
      (one) => !getProcessState<Server>(one, context).configuration.voters.includes(one),
    ),
  ),

  // Elections.
  templateVerifier('{who} timed out {at}', 'electionStarted'),
  templateVerifier('After an election timeout, {who} was elected {at}', (context, { who, at }) =>
    findMatchingEntries('electionStarted', context, { who }).some(
      ({ atMicros, causeId }) =>
        atMicros <= Number(at) && context.entries.some(({ id, kind }) => id === causeId && kind === 'timerFired'),
    ),
  ),
  templateVerifier(
    '(?:Nobody led|No leader had a quorum) {at} until [{]{n}[}]',
    (context, { n }) => findMatchingEntries(LEADERSHIP_STARTS, context, { at: n }).length > 0,
  ),
  templateVerifier('{who} had been removed from the cluster, so no server sent it heartbeats', (context, { who }) => {
    const { voters } = findMatchingEntries('configurationChanged', context).at(-1)!.data as {
      voters: readonly Address[];
    };
    return parseAddresses(who!, context).every((one) => !voters.includes(one));
  }),
  templateVerifier('No server had won term {n} when {who} timed out again', (context, { n }) =>
    hasNoWinner(context, n),
  ),
  templateVerifier('{who} timed out (?:again, )?after {span} without a heartbeat', (context, { who, span }) => {
    const heartbeats = getDeliveries(LEADER_MESSAGES, who, undefined, context);
    return findMatchingEntries('electionStarted', context, { who }).some((one) =>
      heartbeats.some(({ atMicros }) => matchesDuration(span, one.atMicros - atMicros)),
    );
  }),
  templateVerifier('{who} (?:was elected {at}|won a majority of the votes)', hasWon),
  templateVerifier('{who} has no majority, so it asks for votes after each election timeout', (context, { who }) =>
    parseAddresses(who!, context).every((one) => /candidate/i.test(context.view.process(one)!.state)),
  ),
  templateVerifier('{who} (?<equal>had equal timeouts and )?split the vote', (context, { who, equal }) => {
    const failed = getFailedElections(context);
    const ran = (term: number) => (server: Address) =>
      failed.some((one) => one.address === server && getTerm(one) === term);
    const canBeEqual =
      getParameterValues('randomisesTimeout', context).includes(false) ||
      getParameterValues('electionTimeoutMinMs', context).some((min) =>
        getParameterValues('electionTimeoutMaxMs', context).some((max) => Number(min) >= Number(max)),
      );
    return (!equal || canBeEqual) && failed.some((one) => parseAddresses(who!, context).every(ran(getTerm(one))));
  }),
  templateVerifier(
    '(?:One election|(?<several>Several) elections) had no winner',
    (context, { several }) => new Set(getFailedElections(context).map(getTerm)).size >= (several ? 2 : 1),
  ),
  templateVerifier('{who} was told to transfer the leadership to {other} {at}', 'transferStarted'),
  templateVerifier('{who} waits for the votes of the others', 'electionStarted'),

  // Leaders that lose their majority.
  templateVerifier(
    '{who} had a majority again {at}',
    (context, { at }) => findMatchingEntries(LEADERSHIP_STARTS, context, { at }).length > 0,
  ),
  templateVerifier('No server could reach a majority', hasCutOrStop),
  templateVerifier('No server can reach a majority', (context) => {
    const change = findMatchingEntries('configurationChanged', context).at(-1)?.data.voters as Address[] | undefined;
    return context.view.addresses().every((one) => {
      if (!one.startsWith('server-') || context.view.process(one)!.status !== 'up') return true;
      const { voters } = getProcessState<Server>(one, context).configuration;
      return !voters.includes(one) || change?.includes(one) === false || lacksMajority(one, context);
    });
  }),
  templateVerifier('{who} (?:was|were|had) (?<state>crashed|frozen)(?=[.,])', (context, { who, state }) =>
    parseAddresses(who!, context).every((server) =>
      findMatchingEntries(state === 'frozen' ? 'paused' : 'crashed', context).some(({ address }) => address === server),
    ),
  ),
  templateVerifier(
    '{who}, the leader, lost its majority',
    (context, { who }) => findMatchingEntries('leaderElected', context, { who }).length > 0 && hasCutOrStop(context),
  ),
  templateVerifier('The higher term deposed {who}, (?:the|(?<healthy>a healthy)) leader', (context, { who, healthy }) =>
    findMatchingEntries('leaderElected', context, { who }).some((elected) => {
      const later = context.entries.filter(({ id }) => id > elected.id);
      const rival = context.entries.find((one) => one.kind === 'electionStarted' && getTerm(one) > getTerm(elected));
      const crash = later.find(({ kind, address }) => kind === 'crashed' && address === elected.address);
      return rival !== undefined && (!healthy || crash === undefined || crash.id > rival.id);
    }),
  ),
  templateVerifier('{who} heard from no majority and stepped down {at}', (context, groups) =>
    findMatchingEntries('steppedDown', context, groups).some(({ data }) => data.because === 'quorumLost'),
  ),
  templateVerifier('{who} was no longer a member of the cluster, and stepped down {at}', (context, groups) =>
    findMatchingEntries('steppedDown', context, groups).some(({ data }) => data.because === 'removed'),
  ),
  templateVerifier(
    '{who} (?:missed its heartbeats and |was cut off {at} and )?started term {n}(?: before it heard from {other})?',
    (context, { who, at, n }) =>
      (at === undefined || findMatchingEntries('partitioned', context, { at }).length > 0) &&
      findMatchingEntries('electionStarted', context, { who }).some(
        (one) => getTerm(one) === Number(n) && one.atMicros >= Number(at ?? 0),
      ),
  ),
  templateVerifier('{who} timed out {at}, and each timeout raised its term', (context, { who, at }) => {
    const terms = findMatchingEntries('electionStarted', context, { who }).map(getTerm);
    return findMatchingEntries('electionStarted', context, { who, at }).length > 0 && new Set(terms).size > 1;
  }),
  templateVerifier(
    '{other} reached {who} {at}, and its term {n} deposed that leader',
    (context, { who, other, n }) =>
      findMatchingEntries('steppedDown', context, { who }).length > 0 &&
      findMatchingEntries('electionStarted', context, { who: other }).some((one) => getTerm(one) === Number(n)),
  ),
  templateVerifier('{who} had been elected in term {n} {at}', 'leaderElected'),
  templateVerifier(
    'Without a majority, {who} can’t (?:commit anything|make sure that it still leads)',
    (context, { who }) => lacksMajority(parseAddresses(who!, context)[0]!, context),
  ),
  templateVerifier(
    '{who} still hears? from {other} and votes? for nobody else',
    (context, { who, other }) => getDeliveries(LEADER_MESSAGES, who, other, context).length > 0,
  ),
  templateVerifier(
    '{who} reaches no majority, but doesn’t step down: check quorum is off',
    (context, { who }) =>
      parseAddresses(who!, context).every(
        (one) => getReachableVoters(one, context).length + 1 < getQuorumSize(one, context),
      ) && context.view.parameters.checkQuorum === false,
  ),
  templateVerifier('No server is up', ({ view }) =>
    view.addresses().every((one) => !one.startsWith('server-') || view.process(one)!.status !== 'up'),
  ),
  templateVerifier(
    '{who} (?:leads|was elected for) the newer term {n}, but {other} hasn’t heard of it yet',
    (context, { who, n, other }) =>
      findMatchingEntries('leaderElected', context, { who }).some((one) => getTerm(one) === Number(n)) &&
      parseAddresses(other!, context).every(
        (one) => getProcessState<Server>(one, context).disk.currentTerm < Number(n),
      ),
  ),

  templateVerifier(
    '{who} has started a membership change before it committed anything in term {n}',
    (context, { who, n }) =>
      findMatchingEntries('leaderElected', context, { who }).some((one) => getTerm(one) === Number(n)),
  ),

  // Invariants violated because a safety rule is off.
  templateVerifier(
    '{who} changed the membership too early, {at}: two quorums can then have no common member',
    'configurationChanged',
  ),
  templateVerifier(
    '{who} leads term {n} and has committed entry {m} of term {term} by counting copies',
    (context, { who, n, m }) =>
      wasElected(who, n, context) &&
      findMatchingEntries('committed', context, { who }).some((one) => coversIndex(one, m)),
  ),
  templateVerifier(
    '{who} leads term {n}, but lacks entry {m} of term {term}, which was committed',
    (context, { who, n, m }) =>
      wasElected(who, n, context) && findMatchingEntries('committed', context).some((one) => coversIndex(one, m)),
  ),
  templateVerifier(
    '{who} has truncated entry {n} of term {m}, which was committed',
    (context, { who, n }) =>
      findMatchingEntries('entriesDiscarded', context, { who }).some((one) => coversIndex(one, n)) &&
      findMatchingEntries('committed', context).some((one) => coversIndex(one, n)),
  ),
  templateVerifier(
    '{who} has applied entry {n} of term {m}, but {other} has applied an entry of term {term} there',
    (context, groups) =>
      [groups.m, groups.term].every((term) =>
        findMatchingEntries('entryAppended', context).some(
          (one) => one.data.index === Number(groups.n) && getTerm(one) === Number(term),
        ),
      ),
  ),
  templateVerifier(
    '{who} has restarted and has forgotten {words}[.]',
    (context, { who }) => findMatchingEntries('restarted', context, { who }).length > 0,
  ),
  templateVerifier(
    '{who} was elected in term {n}, and so was {other}',
    (context, { who, other, n }) => wasElected(who, n, context) && wasElected(other, n, context),
  ),
  templateVerifier('{who} has committed entry {n}, but no majority has it on disk', (context, { who, n }) =>
    findMatchingEntries('committed', context, { who }).some((one) => coversIndex(one, n)),
  ),
  templateVerifier(
    '{who} has voted twice in term {n}: for {other} and for {words}[.]',
    (context, { who, other, n }) =>
      findMatchingEntries('voteGranted', context, { who, other }).some((one) => getTerm(one) === Number(n)) ||
      parseAddresses(who!, context)[0] === parseAddresses(other!, context)[0],
  ),

  templateVerifier(
    '{who} counted copies of entry {n}, of an older term, and called it committed {at}',
    (context, { who, n, at }) =>
      findMatchingEntries('committed', context, { who, at }).some((one) => coversIndex(one, n)),
  ),

  // Requests.
  templateVerifier('{who} wants {words}[.]', (context, { who, words }) =>
    findMatchingEntries('operationInvoked', context, { who }).some((one) => matchesOperation(words, one)),
  ),
  templateVerifier(
    '{who} got its last answer {at}, and has no request in flight',
    (context, { who, at }) =>
      findMatchingEntries('operationReturned', context, { who }).at(-1)!.atMicros === Number(at),
  ),
  templateVerifier(
    '{who} has had no answer yet, and has no request in flight',
    (context, { who }) => findMatchingEntries('operationReturned', context, { who }).length === 0,
  ),
  templateVerifier('{who} has no request in flight', 'crashed'),
  templateVerifier('The queue was empty when {who} last asked for a job, {at}', (context, groups) =>
    findMatchingEntries('operationReturned', context, groups).some(
      ({ data }) => (data.result as { isEmpty?: boolean }).isEmpty,
    ),
  ),
  templateVerifier('The request (?:is|was still) on its way to {who}', (context, { who }) =>
    context.entries.some(
      (one) =>
        one.kind === 'messageSent' &&
        parseAddresses(who!, context).includes(one.data.to as Address) &&
        getMessage(one)?.kind === 'request',
    ),
  ),
  templateVerifier('The request never reached {who}', (context, { who }) =>
    findMatchingEntries('messageDropped', context, { who }).some((one) => getMessage(one)?.kind === 'request'),
  ),
  templateVerifier('{who} can’t read the request', (context, { who }) =>
    parseAddresses(who!, context).every((one) => context.view.process(one)!.status === 'paused'),
  ),
  templateVerifier(
    '{who} (?:sent no answer|(?:waits|was still waiting) for a quorum to confirm (?:the request|that it leads))',
    (context, { who }) =>
      getDeliveries(/^request$/, who, context.asked.length > 0 ? context.asked : undefined, context).length > 0,
  ),
  templateVerifier(
    'The reply of {who} (?:is|was still) on its way',
    (context, { who }) => getSent('reply', who, context).length > 0,
  ),
  templateVerifier('The reply of {who} never arrived', (context, { who }) =>
    findMatchingEntries('messageDropped', context, { who }).some((one) => getMessage(one)?.kind === 'reply'),
  ),
  templateVerifier('{who} (?:refused because it (?:didn’t lead|had no valid lease)|led, but refused)', hasRefused),
  templateVerifier(
    '{who} was left in a minority, so it didn’t lead and refused',
    (context, groups) => hasRefused(context, groups) && hasCutOrStop(context),
  ),
  templateVerifier('{who} gave up waiting', 'operationUnknown'),
  templateVerifier(
    '{who} stepped down before it could commit the request',
    (context, { who }) => findMatchingEntries('steppedDown', context, { who }).length > 0,
  ),

  // Reads.
  templateVerifier(
    '{who}(?:, without a quorum {at},)? answered from (?:its own copy, which was stale|memory, and still took itself for the leader)',
    (context, { who, at }) =>
      getDeliveries(/^request$/, who, undefined, context).length > 0 &&
      (at === undefined ||
        findMatchingEntries(['partitioned', 'linkCut', 'crashed', 'paused'], context, { at }).length > 0),
  ),
  templateVerifier(
    '{who}(?:, without a quorum {at},)? trusted its lease, because its clock was slow',
    (context, { who }) =>
      getParameterValues('readMode', context).includes('lease') &&
      findMatchingEntries('skewed', context, { who }).some(({ data }) => Number(data.ratePpm) < 1_000_000),
  ),
  templateVerifier('[a-z] = {n} had been confirmed before {who} asked', (context, { n, who }) => {
    const wrote = context.entries.find((one) => one.kind === 'operationInvoked' && matchesOperation(n, one))!;
    const confirmation = context.entries.find(
      (one) =>
        one.kind === 'operationReturned' && one.address === wrote.address && one.data.number === wrote.data.number,
    );
    return findMatchingEntries('operationInvoked', context, { who }).some(({ id }) => id > confirmation!.id);
  }),
  templateVerifier(
    '{who} was elected, and [a-z] = {n} was written there',
    (context, { who, n }) =>
      findMatchingEntries('leaderElected', context, { who }).length > 0 &&
      context.entries.some((one) => one.kind === 'operationInvoked' && matchesOperation(n, one)),
  ),

  templateVerifier('{who} was told that [a-z] = {n} is written', (context, { who, n }) =>
    findMatchingEntries('operationInvoked', context, { who }).some((one) => matchesOperation(n, one)),
  ),
  templateVerifier('{who} read [a-z] = {n}', (context, { who, n }) =>
    findMatchingEntries('operationReturned', context, { who }).some(
      (one) => (one.data.result as { value?: unknown } | undefined)?.value === Number(n),
    ),
  ),

  // Jobs.
  templateVerifier(
    '{who} got no confirmation and retried, so {job} was queued twice',
    (context, { who, job }) =>
      findMatchingEntries('operationRetried', context, { who }).length > 0 &&
      new Set(findMatchingEntries('workStarted', context, { job }).map(({ data }) => data.position)).size > 1,
  ),
  templateVerifier(
    'The queue had no report from {who} within the visibility timeout, so it delivered {job} again',
    (context, { job }) => findMatchingEntries('workStarted', context, { job }).length > 1,
  ),
  templateVerifier('{who} finished it {at}', 'workSucceeded'),
  templateVerifier('{who} failed it {at}: a transient failure', 'workFailed'),
  templateVerifier('{who} took it {at}', 'workStarted'),
  templateVerifier('It is in the queue: {who} was told so {at}', 'operationReturned'),
  templateVerifier('{who} was told {at} that it is in the queue', 'operationReturned'),
  templateVerifier('No worker has taken it yet', (context) => findMatchingEntries('workStarted', context).length === 0),
  templateVerifier('There are no workers here, so it stays there', ({ view }) => view.parameters.workers === 0),
];

/** Whether a message's term is at least its receiver's current term. */
const isFromCurrentLeader = (delivery: TraceEntry, context: AnswerContext): boolean =>
  getMessageTerm(delivery) >= getProcessState<Server>(delivery.address, context).disk.currentTerm;
const getMessageTerm = (one: TraceEntry): number => (getMessage(one) as { readonly term?: number }).term ?? 0;

const general: Vocabulary['general'] = [
  /The others can’t see that: each waits for its election timeout/g,
  /A server without this entry can still be elected, and overwrite it/g,
  /If it crashes before that, it forgets what others rely on/g,
  /At first, [a-z] was empty/g,
  /No candidate has got a majority of the votes|Its own log ends before that change/g,
  /The run doesn’t show why [^.]+/g,
  /Now each server waits for its election timeout/g,
  /the first one to time out asks the others for votes/g,
  /Then there can be two majorities that have no member in common/g,
  /That was its last delivery, so it goes to the dead-letter queue/g,
  /It goes back to the end of the queue, for another attempt/g,
];

export const replicatedQueue: Vocabulary = { readings, general };
