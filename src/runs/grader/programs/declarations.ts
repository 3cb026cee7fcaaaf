import { capitalize } from '#common/utils/text.ts';
import { getApiName, type Program } from '#worlds/common/programs/program.ts';

type ProgramTypes = {
  /** By object, its members. The program's API documents `receive` of `queue` as `queue.receive`. */
  readonly interfaces: { readonly [object: string]: readonly string[] };
  readonly aliases?: readonly string[];
  /** For members that the API doesn't list, by the name that it would give them. */
  readonly sentences?: { readonly [name: string]: string };
};

/** It is both a global and one of the clients. */
const SLEEP = 'sleep(ms: number, signal?: AbortSignal): Promise<void>';

const OWN_FIELDS = '[ownField: string]: any';

const TYPES: { readonly [program: string]: ProgramTypes } = {
  worker: {
    interfaces: {
      clients: ['queue: Queue', 'photos: Photos', 'album: Album'],
      queue: [
        'receive(): Promise<Job>',
        'delete(job: Job): Promise<void>',
        'release(job: Job, delayMs?: number): Promise<void>',
        'extend(job: Job, ms?: number): Promise<void>',
        'deadLetter(job: Job, reason?: string): Promise<void>',
      ],
      photos: ['resize(job: Job): Promise<Thumbnail>'],
      album: ['save(thumbnail: Thumbnail, key?: string | number): Promise<void>'],
      job: ['id: number', 'deliveryCount: number', 'receipt: string'],
      thumbnail: ['source: string'],
    },
  },
  balancer: {
    interfaces: {
      clients: ['requests: Requests', 'http: Http', 'workers: [string, ...string[]]'],
      requests: ['next(): Promise<Request>', 'reject(request: Request): Promise<void>'],
      http: ['send(worker: string, request: Request, timeoutMs?: number): Promise<void>'],
      request: ['id: number'],
    },
  },
  coordinator: {
    interfaces: {
      clients: ['lock: Lock', 'jobs: Jobs', 'storage: Storage'],
      lock: [
        'acquire(ttlMs: number): Promise<Lease | null>',
        'renew(lease: Lease): Promise<void>',
        'release(lease: Lease): Promise<void>',
      ],
      jobs: ['next(): Promise<Job>', 'plan(job: Job): Promise<Plan>'],
      storage: ['write(plan: Plan, token?: number): Promise<void>'],
      lease: ['token: number'],
      job: ['id: number'],
      plan: ['jobId: number', 'worker: string'],
    },
  },
  client: {
    interfaces: {
      clients: ['app: App', 'cluster: Cluster', 'servers: [string, ...string[]]'],
      app: ['next(): Promise<Request>', 'reply(request: Request, value?: number | null): Promise<void>'],
      cluster: ['send(server: string, request: Request, options?: Options): Promise<Response>'],
      request: ['id: number', "kind: 'submit' | 'write' | 'read'"],
      options: ['timeoutMs?: number', 'key?: string | number', 'consistent?: boolean'],
    },
    aliases: [
      'Response =\n  | { ok: true; value: number | null; leader?: undefined }\n  | { ok: false; leader: string | null; value?: undefined }',
    ],
  },
  raft: {
    interfaces: {
      clients: ['me: string', 'peers: string[]', 'state: State', 'timer: Timer', 'rpc: Rpc', 'disk: Disk'],
      state: [
        "role: 'follower' | 'candidate' | 'leader'",
        'currentTerm: number',
        'votedFor: string | null',
        'log: Entry[]',
        'commitIndex: number',
      ],
      timer: ['reset(ms: number): void', 'stop(): void', 'onTimeout(handler: () => unknown): void'],
      rpc: [
        'requestVote(peer: string, request: Outgoing<VoteRequest>, timeoutMs?: number): Promise<VoteReply | null>',
        'onRequestVote(handler: Handler<VoteRequest, VoteReply>): void',
        'appendEntries(peer: string, request: Outgoing<AppendRequest>, timeoutMs?: number): Promise<AppendReply | null>',
        'onAppendEntries(handler: Handler<AppendRequest, AppendReply>): void',
        'onSubmit(handler: (command: string) => unknown): void',
        'preVote(peer: string, request: Outgoing<VoteRequest>, timeoutMs?: number): Promise<VoteReply | null>',
        'onPreVote(handler: Handler<VoteRequest, VoteReply>): void',
      ],
      disk: ['save(): void'],
      entry: ['term: number', 'command?: string | null', OWN_FIELDS],
      voteRequest: ['term: number', 'lastLogIndex: number', 'lastLogTerm: number', OWN_FIELDS],
      voteReply: ['term: number', 'voteGranted: boolean', OWN_FIELDS],
      appendRequest: [
        'term: number',
        'prevLogIndex: number',
        'prevLogTerm: number',
        'entries: Entry[]',
        'leaderCommit: number',
        OWN_FIELDS,
      ],
      appendReply: ['term: number', 'success: boolean', OWN_FIELDS],
    },
    aliases: [
      'Outgoing<Request> = Partial<Request> & { term: number }',
      'Handler<Request, Reply> = (request: Request, from: string) => Reply | Promise<Reply>',
    ],
    sentences: {
      timer: 'This server’s election timer.',
      rpc: 'Sends requests to the peers and handles theirs. A request has only the fields that your code sends. Requests and replies are copied as JSON when they’re sent, so later changes don’t reach the peer.',
      disk: 'Keeps the term, the vote and the log over a restart.',
      'entry.term': 'The term of the leader that created the entry.',
      'entry.command': 'A client’s command, such as `"job 7"`. An entry without one is a no-op.',
      ownField: 'You can add your own fields, with any JSON value.',
    },
  },
};

/** Tells our declaration file from a learner's. */
export const DECLARATIONS_HEADER = '// Generated by `lockstep build`, which replaces this file when it is outdated.';

/** The text of a declaration file, with the sentences of the page as its documentation. */
export function createDeclarations({ id, api }: Pick<Program, 'id' | 'api'>): string {
  const { interfaces: ownInterfaces, aliases = [], sentences: ownSentences = {} } = TYPES[id]!;
  const interfaces = { ...ownInterfaces, clients: [...ownInterfaces.clients!, SLEEP] };
  const sentences = new Map(Object.entries(ownSentences));
  for (const entry of api) sentences.set(getApiName(entry), entry.sentence);
  function formatMember(object: string, member: string): string {
    const name = /\w+/.exec(member)![0];
    // The API lists the fields of a `voteRequest` under `request`.
    const noun = object.replace(/^[a-z]+(?=[A-Z])/, '').toLowerCase();
    const sentence = sentences.get(`${noun}.${name}`) ?? sentences.get(name);
    return sentence === undefined ? `  ${member};\n` : `  /** ${sentence} */\n  ${member};\n`;
  }
  const blocks = [
    DECLARATIONS_HEADER,
    `// error.name: ${sentences.get('error.name')}`,
    ...Object.entries(interfaces).map(
      ([object, members]) =>
        `export interface ${capitalize(object)} {\n${members.map((member) => formatMember(object, member)).join('')}}`,
    ),
    ...aliases.map((alias) => `export type ${alias};`),
    `declare global {\n  /** ${sentences.get('sleep')} */\n  function ${SLEEP};\n}`,
  ];
  return `${blocks.join('\n\n')}\n`;
}
