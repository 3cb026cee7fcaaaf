import type { Address, TraceEntry } from '../../src/simulation/kernel/types.ts';
import type { Server } from '../../src/worlds/replicated-queue/protocol/index.ts';
import { canTalk, lasts, mindOf, noted, says, type Told, type Vocabulary, whoIn } from './whyWords.ts';

/* What the answers in a Raft cluster claim. */

const needs = (server: Address, told: Told): number =>
  Math.floor(mindOf<Server>(server, told).configuration.voters.length / 2) + 1;
const messageIn = ({ data }: TraceEntry) =>
  data.message as { readonly kind: string; readonly number?: number } | undefined;
const termIn = ({ data }: TraceEntry): number => data.term as number;

/** Messages of a kind that somebody got from somebody. */
const got = (kind: RegExp, to: string | undefined, from: string | readonly Address[] | undefined, told: Told) => {
  const senders = typeof from === 'string' ? whoIn(from, told) : from;
  const receivers = whoIn(to!, told);
  return told.entries.filter(
    (one) =>
      one.kind === 'messageDelivered' &&
      receivers.includes(one.address) &&
      (senders === undefined || senders.includes(one.data.from as Address)) &&
      kind.test(messageIn(one)?.kind ?? ''),
  );
};
const SIGNS = /^(appendEntries|installSnapshot)$/;

/** Nobody won these terms. */
const isLost = (told: Told, from: string | undefined, to = from): boolean =>
  told.entries.every((one) => one.kind !== 'leaderElected' || termIn(one) < Number(from) || termIn(one) > Number(to));

const asksFor = (words: string | undefined, { data }: TraceEntry): boolean =>
  (words!.match(/\d+/g) ?? []).every((number) => JSON.stringify(data.operation).includes(number));

const wasElected = (who: string | undefined, term: string | undefined, told: Told): boolean =>
  noted('leaderElected', told, { who }).some(
    (one) => one.address === whoIn(who!, told)[0] && termIn(one) === Number(term),
  );

/** An entry of the log is among those that were committed, or deleted. */
const spans = ({ data }: TraceEntry, index: string | undefined): boolean =>
  (data.from as number) <= Number(index) && Number(index) <= (data.to as number);

/** The other voters that a server can talk to. */
const reachOf = (server: Address, told: Told): readonly Address[] =>
  mindOf<Server>(server, told).configuration.voters.filter(
    (one) => one !== server && told.view.process(one)?.status === 'up' && canTalk(one, server, told.view),
  );

const readings: Vocabulary['readings'] = [
  // Servers that wait.
  says('{who} last heard from the leader, {other}, {span} ago', (told, { who, other, span }) =>
    got(SIGNS, who, other, told).some(({ atMicros }) => lasts(span, told.view.nowMicros - atMicros)),
  ),
  says('(?:If its timer runs out first|When its timer runs out), {who} asks for votes', (told, { who }) =>
    whoIn(who!, told).every((one) => mindOf<Server>(one, told).configuration.voters.includes(one)),
  ),
  says('A heartbeat comes every {span}, and each one restarts the timer', ({ view }, { span }) =>
    lasts(span, (view.parameters.heartbeatIntervalMs as number) * 1_000),
  ),
  says('{who} voted for {other} {at}, and waits for its first heartbeat', 'voteGranted'),
  says(
    '{who} stepped down {at}, and has not heard from a leader since',
    (told, said) =>
      noted('steppedDown', told, said).length > 0 &&
      got(SIGNS, said.who, undefined, told).every((one) => one.atMicros <= Number(said.at) || !leads(one, told)),
  ),
  says('{who} started {at}, and has not heard from a leader since', ['started', 'restarted']),
  says('{who} is not a member of the cluster, and waits until somebody adds it', (told, { who }) =>
    whoIn(who!, told).every((one) => !mindOf<Server>(one, told).configuration.voters.includes(one)),
  ),

  // Elections.
  says('{who}’s timer ran out(?: first)?,? {at}', 'electionStarted'),
  says('{who}’s timer ran out(?: first)?, {span} later', 'electionStarted'),
  says('its timer ran out {at}', 'electionStarted'),
  says('{who} had been removed from the cluster, so nobody sent it heartbeats', (told, { who }) => {
    const { voters } = noted('configurationChanged', told).at(-1)!.data as { voters: readonly Address[] };
    return whoIn(who!, told).every((one) => !voters.includes(one));
  }),
  says('{who} had not heard from a leader yet', (told, { who }) => noted('electionStarted', told, { who }).length > 0),
  says('{who} had stepped down {at}', 'steppedDown'),
  says('Nobody had won term {n} when {who}’s timer ran out again', (told, { n }) => isLost(told, n)),
  says('{who} heard nothing from {other}, the leader, for {span}', (told, { who, other, span }) => {
    const signs = got(SIGNS, who, other, told);
    return noted('electionStarted', told, { who }).some((one) =>
      signs.some(({ atMicros }) => lasts(span, one.atMicros - atMicros)),
    );
  }),
  says(
    '{who} had a majority {span} later: its own vote(?: and (?:that|those) of {other})?',
    (told, { who, span, other }) =>
      noted('leaderElected', told, { who }).some((elected) => {
        const votes = noted('voteGranted', told, { who }).filter((one) => termIn(one) === termIn(elected));
        const began = noted(['electionStarted', 'transferStarted'], told, { who });
        return (
          began.some(({ atMicros }) => lasts(span, elected.atMicros - atMicros)) &&
          whoIn(other ?? '', told).every((voter) => votes.some(({ address }) => address === voter))
        );
      }),
  ),
  says(
    '{who} won term {n} {at}, with the votes of {other}',
    (told, { who, n, at, other }) =>
      noted('leaderElected', told, { who, at }).some((one) => termIn(one) === Number(n)) &&
      whoIn(other!, told).every((voter) =>
        noted('voteGranted', told, { who }).some((one) => one.address === voter && termIn(one) === Number(n)),
      ),
  ),
  says(
    '{who} has {n} of the {m} votes that it needs for term {term}, its own included',
    (told, { who, n, m, term }) => {
      const [server] = whoIn(who!, told);
      const { candidacy } = mindOf<Server>(server, told);
      const isSo = candidacy?.term === Number(term) && new Set([...candidacy.granted, server]).size === Number(n);
      return isSo && needs(server!, told) === Number(m);
    },
  ),
  says('{who} first asks who would vote for it: {n} of the {m} that it needs would, itself included', (told, said) => {
    const [server] = whoIn(said.who!, told);
    const { candidacy } = mindOf<Server>(server, told);
    return new Set([...candidacy!.granted, server]).size === Number(said.n) && needs(server!, told) === Number(said.m);
  }),
  says(
    '{who} (?:asked for votes at the same time, each for itself|waited equally long and asked for votes together): nobody won terms? {n}(?: to {m})?',
    (told, { who, n, m }) =>
      isLost(told, n, m) &&
      whoIn(who!, told).every((one) => told.entries.some((it) => it.kind === 'electionStarted' && it.address === one)),
  ),
  says('{who} asked for votes in terms? {n}(?: to {m})?, but got no majority', (told, { n, m }) => isLost(told, n, m)),
  says('{who} was told to hand over to {other} {at}', 'transferStarted'),
  says('{who} waits for the votes of the others', 'electionStarted'),

  // Leaders that lose their majority.
  says(
    '{who}, the leader, was left with {n} of {m} servers: no majority',
    (told, { who, n, m }) => noted('leaderElected', told, { who }).length > 0 && Number(n) * 2 <= Number(m),
  ),
  says('{who} had no answers from a majority any more, and stepped down {at}', (told, said) =>
    noted('steppedDown', told, said).some(({ data }) => data.because === 'quorumLost'),
  ),
  says('{who} was no longer a member of the cluster, and stepped down {at}', (told, said) =>
    noted('steppedDown', told, said).some(({ data }) => data.because === 'removed'),
  ),
  says('{who}, the leader, heard of the newer term {n} {at}, and stepped down', 'steppedDown'),
  says(
    '{who} had started it after {span} without a sign(?:: a heartbeat (?:was still on its way|had got lost))?',
    'electionStarted',
  ),
  says(
    '{who} had started it before it heard from {other}(?:: a heartbeat (?:was still on its way|had got lost))?',
    (told, { who }) => noted('electionStarted', told, { who }).length > 0,
  ),
  says('{who} had been elected in that term {at}', 'leaderElected'),
  says(
    '{who} had been cut off {at}, and had started (?:a new term|{n} new terms) on its own',
    (told, { who, at, n = '1' }) => {
      const tries = told.entries.filter(({ kind, data }) => kind === 'electionStarted' && data.isPreVote !== true);
      return (
        tries.filter(({ address, atMicros }) => whoIn(who!, told).includes(address) && atMicros > Number(at)).length >=
        Number(n)
      );
    },
  ),
  says(
    '{who} reaches (?:nobody|only {other}), and without a majority it can’t (?:commit anything|make sure that it still leads)',
    (told, { who, other = '' }) => {
      const [server] = whoIn(who!, told);
      return String(reachOf(server!, told).toSorted()) === String(whoIn(other, told).toSorted());
    },
  ),
  says('No server reaches another one, and {n} are needed for a majority', (told) =>
    told.view.addresses().every((one) => {
      if (!one.startsWith('server-') || told.view.process(one)!.status !== 'up') return true;
      return !mindOf<Server>(one, told).configuration.voters.includes(one) || reachOf(one, told).length === 0;
    }),
  ),
  says(
    '{who} still hears? from {other}, the old leader, and votes? for nobody else',
    (told, { who, other }) => got(SIGNS, who, other, told).length > 0,
  ),
  says(
    '{who} reaches no majority, but doesn’t step down: check quorum is off',
    (told, { who }) =>
      whoIn(who!, told).every((one) => reachOf(one, told).length + 1 < needs(one, told)) &&
      told.view.parameters.checkQuorum === false,
  ),
  says('No server is up', ({ view }) =>
    view.addresses().every((one) => !one.startsWith('server-') || view.process(one)!.status !== 'up'),
  ),
  says(
    '{who} (?:leads|was elected for) the newer term {n}, but {other} hasn’t heard of it yet',
    (told, { who, n, other }) =>
      noted('leaderElected', told, { who }).some((one) => termIn(one) === Number(n)) &&
      whoIn(other!, told).every((one) => mindOf<Server>(one, told).disk.currentTerm < Number(n)),
  ),

  says('{who} has started to change the members before it committed anything in term {n}', (told, { who, n }) =>
    noted('leaderElected', told, { who }).some((one) => termIn(one) === Number(n)),
  ),

  says('Nobody else can reach a majority either, so nobody can be elected', (told) =>
    told.view
      .addresses()
      .every(
        (one) =>
          !one.startsWith('server-') ||
          told.view.process(one)!.status !== 'up' ||
          reachOf(one, told).length + 1 < needs(one, told),
      ),
  ),

  // Promises that are broken where a rule is off.
  says(
    '{who} changed the members too early, {at}: two majorities can then have no common member',
    'configurationChanged',
  ),
  says(
    '{who} leads term {n} and has committed entry {m} of term {term} by counting copies',
    (told, { who, n, m }) => wasElected(who, n, told) && noted('committed', told, { who }).some((one) => spans(one, m)),
  ),
  says(
    '{who} leads term {n}, but lacks entry {m} of term {term}, which was committed',
    (told, { who, n, m }) => wasElected(who, n, told) && noted('committed', told).some((one) => spans(one, m)),
  ),
  says(
    '{who} has deleted entry {n} of term {m}, which was committed',
    (told, { who, n }) =>
      noted('entriesDiscarded', told, { who }).some((one) => spans(one, n)) &&
      noted('committed', told).some((one) => spans(one, n)),
  ),
  says('{who} has applied entry {n} of term {m}, but {other} has applied an entry of term {term} there', (told, said) =>
    [said.m, said.term].every((term) =>
      noted('entryAppended', told).some((one) => one.data.index === Number(said.n) && termIn(one) === Number(term)),
    ),
  ),
  says(
    '{who} has restarted and has forgotten {words}[.]',
    (told, { who }) => noted('restarted', told, { who }).length > 0,
  ),
  says(
    '{who} was elected in term {n}, and so was {other}',
    (told, { who, other, n }) => wasElected(who, n, told) && wasElected(other, n, told),
  ),
  says('{who} has committed entry {n}, but no majority has it on disk', (told, { who, n }) =>
    noted('committed', told, { who }).some((one) => spans(one, n)),
  ),
  says(
    '{who} has voted twice in term {n}: for {other} and for {words}[.]',
    (told, { who, other, n }) =>
      noted('voteGranted', told, { who, other }).some((one) => termIn(one) === Number(n)) ||
      whoIn(who!, told)[0] === whoIn(other!, told)[0],
  ),

  says('{who} counted copies of entry {n}, of an older term, and called it committed {at}', (told, { who, n, at }) =>
    noted('committed', told, { who, at }).some((one) => spans(one, n)),
  ),

  // Requests.
  says('{who} wants {words}, and has waited for {span}', (told, { who, words, span }) =>
    noted('operationInvoked', told, { who }).some(
      (one) => lasts(span, told.view.nowMicros - one.atMicros) && asksFor(words, one),
    ),
  ),
  says(
    '{who} got its last answer {at}, and has not asked for anything since',
    (told, { who, at }) => noted('operationReturned', told, { who }).at(-1)!.atMicros === Number(at),
  ),
  says(
    '{who} has not asked for anything yet',
    (told, { who }) => noted('operationReturned', told, { who }).length === 0,
  ),
  says('The queue was empty when {who} last asked for a job, {at}', (told, said) =>
    noted('operationReturned', told, said).some(({ data }) => (data.result as { isEmpty?: boolean }).isEmpty),
  ),
  says('Its request (?:is|was still) on its way to {who}', (told, { who }) =>
    told.entries.some(
      (one) =>
        one.kind === 'messageSent' &&
        whoIn(who!, told).includes(one.data.to as Address) &&
        messageIn(one)?.kind === 'request',
    ),
  ),
  says('Its request went to {who}, (?:and got lost on the way|which (?=had crashed))', (told, { who }) =>
    noted('messageDropped', told, { who }).some((one) => messageIn(one)?.kind === 'request'),
  ),
  says('Its request went to {who}, which can’t read it yet', (told, { who }) =>
    whoIn(who!, told).every((one) => told.view.process(one)!.status === 'paused'),
  ),
  says('After {span} without an answer, {who} (?:asks another server|gives up)', ({ view }, { span }) =>
    lasts(span, (view.parameters.clientTimeoutMs as number) * 1_000),
  ),
  says(
    '{who} (?:has|had) its request, (?:but sent no answer|and answers as soon as a majority has confirmed (?:it|that it still leads)|but no majority had confirmed (?:it|that it still leads) yet)',
    (told, { who }) => got(/^request$/, who, told.asked.length > 0 ? told.asked : undefined, told).length > 0,
  ),
  says('{who} (?:has answered, and its reply is|had answered, but its reply was still) on the way', (told, { who }) =>
    told.entries.some(
      (one) =>
        one.kind === 'messageSent' && whoIn(who!, told).includes(one.address) && messageIn(one)?.kind === 'reply',
    ),
  ),
  says('{who} answered, but the reply got lost {at}', (told, { who, at }) =>
    noted('messageDropped', told, { who, at }).some((one) => messageIn(one)?.kind === 'reply'),
  ),
  says(
    '{who} (?:doesn’t|didn’t) lead, and turned its request away',
    (told, { who }) => got(/^request$/, who, undefined, told).length > 0,
  ),
  says('Nobody led at that moment', (told) => told.entries.length > 0),
  says(
    '{who} stepped down before it could commit the request',
    (told, { who }) => noted('steppedDown', told, { who }).length > 0,
  ),

  // Reads.
  says(
    '{who}(?:, cut off {at},)? answered from (?:its own copy, which was out of date|memory, and still took itself for the leader)',
    (told, { who, at }) =>
      got(/^request$/, who, undefined, told).length > 0 &&
      (at === undefined || noted(['partitioned', 'linkCut', 'crashed', 'paused'], told, { at }).length > 0),
  ),
  says('[a-z] = {n} had been confirmed before {who} asked', (told, { n, who }) => {
    const wrote = told.entries.find((one) => one.kind === 'operationInvoked' && asksFor(n, one))!;
    const told2 = told.entries.find(
      (one) =>
        one.kind === 'operationReturned' && one.address === wrote.address && one.data.number === wrote.data.number,
    );
    return noted('operationInvoked', told, { who }).some(({ id }) => id > told2!.id);
  }),
  says(
    'Meanwhile {who} was elected, and [a-z] = {n} was written there',
    (told, { who, n }) =>
      noted('leaderElected', told, { who }).length > 0 &&
      told.entries.some((one) => one.kind === 'operationInvoked' && asksFor(n, one)),
  ),

  says('{who} was told that [a-z] = {n} is written', (told, { who, n }) =>
    noted('operationInvoked', told, { who }).some((one) => asksFor(n, one)),
  ),
  says('{who} read [a-z] = {n}', (told, { who, n }) =>
    noted('operationReturned', told, { who }).some(
      (one) => (one.data.result as { value?: unknown } | undefined)?.value === Number(n),
    ),
  ),

  // Jobs.
  says(
    '{job} was in the queue, but the reply to {who} got lost {at}',
    (told, { who, at }) => noted('messageDropped', told, { who, at }).length > 0,
  ),
  says('So {who} asked again after {span}, and the job was put into the queue a second time', (told, { who, span }) =>
    noted('operationRetried', told, { who }).some((again) =>
      noted('operationInvoked', told, { who }).some(
        (one) => one.data.number === again.data.number && lasts(span, again.atMicros - one.atMicros),
      ),
    ),
  ),
  says(
    '{who} had no answer in time, although {job} was in the queue',
    (told, { who }) => noted('operationRetried', told, { who }).length > 0,
  ),
  says(
    'The queue heard nothing from {who} for {span}, and delivered {job} again',
    (told, { job }) => noted('workStarted', told, { job }).length > 1,
  ),
  says('{who} finished it {at}', 'workSucceeded'),
  says('{who} failed it {at}, by chance', 'workFailed'),
  says('{who} took it {at}', 'workStarted'),
  says('It is in the queue: {who} was told so {at}', 'operationReturned'),
  says('{who} was told {at} that it is in the queue', 'operationReturned'),
  says('No worker has taken it yet', (told) => noted('workStarted', told).length === 0),
  says('There are no workers here, so it stays there', ({ view }) => view.parameters.workers === 0),
];

/** Whoever sent this led the newest term that its receiver knew. */
const leads = (sign: TraceEntry, told: Told): boolean =>
  termOfMessage(sign) >= mindOf<Server>(sign.address, told).disk.currentTerm;
const termOfMessage = (one: TraceEntry): number => (messageIn(one) as { readonly term?: number }).term ?? 0;

const general: Vocabulary['general'] = [
  /The others can’t see that: each waits until its timer runs out/g,
  /A server without this entry can still be elected, and overwrite it/g,
  /If it crashes before that, it forgets what others rely on/g,
  /At first, [a-z] was empty/g,
  /Now each server waits until its timer runs out/g,
  /the first one whose timer runs out asks the others for votes/g,
  /Then there can be two majorities that have no member in common/g,
  /That was its last delivery, so it goes to the dead-letter queue/g,
  /It goes back to the end of the queue, for another attempt/g,
];

export const replicatedQueue: Vocabulary = { readings, general };
