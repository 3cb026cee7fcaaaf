import { spellRaftInCSharp } from './raftSpelling.ts';
import type { LevelGuide } from './servedFile.ts';

export type ApiEntry = { readonly signature: string; readonly sentence: string };

/** What differs from a program's texts in TypeScript. A name in backticks needs no override, if `api` has it. */
export type CSharpTexts = {
  /** By the TypeScript entry's name: its signature in C#, or the whole entry. */
  readonly api: { readonly [name: string]: string | ApiEntry };
  readonly levels: { readonly [level: string]: Partial<Omit<LevelGuide, 'solution'>> };
  /** Other code in backticks, such as a function of the starter that a workshop's notes name. */
  readonly names?: { readonly [name: string]: string };
  /** A rule for the names that have no override. */
  readonly respell?: (text: string) => string;
};

/** The entries that every program has, by the name of their counterpart in TypeScript. */
export const COMMON_API: { readonly [name: string]: ApiEntry } = {
  sleep: { signature: 'Task.Delay(delay, time)', sentence: 'Waits in simulated time. Every duration is a `TimeSpan`.' },
  'performance.now': {
    signature: 'time.GetTimestamp()',
    sentence: 'Reads a clock that never jumps. `time.GetElapsedTime(timestamp)` is the time since then.',
  },
  setInterval: {
    signature: 'new PeriodicTimer(period, time)',
    sentence: 'Ticks in simulated time. Await its `WaitForNextTickAsync` in a loop.',
  },
  clearInterval: {
    signature: 'new CancellationTokenSource()',
    sentence:
      'Pass its token to any call as `ct`. Cancelling stops your code from waiting, but the call may still take effect. A source created with `(delay, time)` cancels itself after the delay.',
  },
  'console.log': { signature: 'Console.WriteLine(text)', sentence: 'Prints a line below the code.' },
};

const describeErrors = (sentence: string): ApiEntry => ({ signature: 'ServiceException.Code', sentence });

const worker: CSharpTexts = {
  names: { 'retryAfter(2000)': 'Decision.RetryAfter(TimeSpan.FromSeconds(2))', 'retryNow()': 'Decision.RetryNow' },
  api: {
    'queue.receive': 'queue.ReceiveAsync()',
    'queue.delete': 'queue.DeleteAsync(job)',
    'queue.release': 'queue.ReleaseAsync(job, delay?)',
    'queue.extend': 'queue.ExtendAsync(job, duration?)',
    'queue.deadLetter': 'queue.DeadLetterAsync(job, reason?)',
    'photos.resize': 'photos.ResizeAsync(job)',
    'album.save': {
      signature: 'album.SaveAsync(thumbnail, key?)',
      sentence: 'Saves the thumbnail. If the album has already seen this key (a string), nothing is saved.',
    },
    'job.id': 'job.Id',
    'job.deliveryCount': 'job.DeliveryCount',
    'error.name': describeErrors(
      '"ResizeFailed", "Unavailable" (an outage) or "ReceiptExpired" (the job is no longer yours). If there’s no answer in 5 s, the call throws a `TimeoutException` instead.',
    ),
  },
  levels: {},
};

const coordinator: CSharpTexts = {
  names: { lock: 'locks', setInterval: 'PeriodicTimer' },
  api: {
    'lock.acquire': 'locks.TryAcquireAsync(ttl)',
    'lock.renew': {
      signature: 'locks.RenewAsync(lease)',
      sentence:
        'Restarts the lease’s countdown. Throws a `ServiceException` ("LeaseLost") if the lease has already ended.',
    },
    'lock.release': 'locks.ReleaseAsync(lease)',
    'jobs.next': 'jobs.NextAsync()',
    'jobs.plan': 'jobs.PlanAsync(job)',
    'storage.write': {
      signature: 'storage.WriteAsync(plan, fencingToken?)',
      sentence:
        'Assigns the job, even if it’s already assigned. Throws a `ServiceException` ("StaleToken") if storage has seen a higher fencing token.',
    },
    'lease.token': 'lease.Token',
    'error.name': describeErrors(
      '"LeaseLost" or "StaleToken". After 30 s without an answer, a call throws a `TimeoutException`, but it may still have worked. If `RunAsync` throws, your process restarts 5 s later.',
    ),
  },
  levels: {
    'long-job': {
      hint: 'Renew the lease in a second task, with a `PeriodicTimer`. Aim for about three renewals per lease duration. Start both tasks before you await either of them, and use `Task.WhenAny` to find out when one has ended.',
    },
    'bad-day': {
      hint: 'When a renewal fails or your deadline passes, cancel both loops, await them and acquire a new lease. `Task.WhenAll` isn’t enough by itself, because it keeps waiting for one loop after the other has thrown. Never reuse an old plan.',
    },
  },
};

const balancer: CSharpTexts = {
  names: { forward: 'HandleAsync' },
  api: {
    'requests.next': 'requests.NextAsync()',
    'requests.reject': 'requests.RejectAsync(request)',
    'http.send': 'http.SendAsync(worker, request, timeout?)',
    'error.name': describeErrors(
      '"ServerError" means that the job or the connection failed. If there’s no answer in time (10 s by default), the call throws a `TimeoutException` instead, and the worker still keeps the job.',
    ),
  },
  levels: {
    spread: {
      hint: 'Use the workers in turn. Write `_ = HandleAsync(request)` without `await`, so that the loop takes the next request immediately. Keep the `catch` in `HandleAsync`, because nothing else sees that task’s exceptions.',
    },
    'broken-worker': {
      brief:
        'One worker fails every job immediately, so `http.SendAsync` throws a `ServiceException`. The client doesn’t see that error and keeps waiting, so you have to retry or reject its request. Make sure most jobs still succeed.',
    },
  },
};

const client: CSharpTexts = {
  api: {
    'app.next': {
      signature: 'app.NextAsync()',
      sentence:
        'Waits for your app’s next request, with its `Id` and `Kind`. If your process restarts before replying, the app repeats the request. Otherwise, it never does.',
    },
    'app.reply': 'app.ReplyAsync(request, value)',
    'cluster.send': {
      signature: 'cluster.SendAsync(server, request, …)',
      sentence:
        'Returns a response with `Ok` and `Value` once the request is committed. If the server refuses it, `Ok` is false and `Leader` names the leader, or is null if the server doesn’t know of one.',
    },
    'options.timeoutMs': {
      signature: 'TimeSpan? timeout',
      sentence: 'How long `cluster.SendAsync` waits for an answer. The default is 30 s, and a commit takes 0.4 s.',
    },
    'options.key': 'string? key',
    'options.consistent': 'bool consistent',
    'request.id': 'request.Id',
    'request.kind': 'request.Kind',
    'error.name': describeErrors(
      '"LeaderChanged" if the leader steps down. A call that gets no answer throws a `TimeoutException`. Either way, the request may or may not take effect. If `RunAsync` throws, your process restarts 5 s later.',
    ),
  },
  levels: {},
};

const raft: CSharpTexts = {
  respell: spellRaftInCSharp,
  api: {
    'state.log': {
      signature: 'state.Log',
      sentence:
        'Works like a `List<LogEntry>`, and `RemoveFrom(index)` cuts off its end. Index 0 holds a placeholder with term 0, so the first entry has index 1.',
    },
    'timer.reset': 'timer.Reset(timeout)',
    'rpc.requestVote': {
      signature: 'rpc.RequestVoteAsync(peer, request, timeout?)',
      sentence:
        'Sends a `new VoteRequest(term)`. Returns a `VoteReply`, or `null` after 5 s without a reply. A round trip normally takes up to 0.2 s.',
    },
    'rpc.appendEntries': {
      signature: 'rpc.AppendEntriesAsync(peer, request, timeout?)',
      sentence: 'Sends a `new AppendRequest(term)`. Returns an `AppendReply`, or `null` after 5 s without a reply.',
    },
    'request.term': {
      signature: 'request.Term',
      sentence:
        'The sender’s current term. The other properties are 0 or empty until you set them in an object initializer. To add your own, derive a record from a request or reply.',
    },
    'error.name': {
      signature: 'Exception',
      sentence:
        'If your code throws and nothing catches the exception, the run fails, even in a task that you’ve discarded.',
    },
  },
  levels: {
    majority: {
      hint: 'Set a counter field to 1, and start an async method for each peer without awaiting it: `_ = AskForVoteAsync(peer, request)`. In there, await the reply, skip it if it’s `null`, and count it if `reply.VoteGranted` is true.',
    },
    heartbeats: {
      hint: 'Make `RunAsync` async, and end it with a loop over a `PeriodicTimer` that sends only while the server leads. Write an async method that sends to one peer and handles its reply, and start it for each peer with `_ = ReplicateAsync(peer)`.',
    },
    replicate: {
      hint: '`state.Log[nextIndex..]` gives the entries to send. The log can grow while you wait, so compute the new `nextIndex` as `PrevLogIndex + Entries.Count + 1`. An entry may be sent twice, so the follower needs `RemoveFrom` before `AddRange`.',
    },
    repair: {
      hint: 'The follower’s log may be too short, so compare `request.PrevLogIndex` with `state.Log.Count` before you read that entry’s term. Check it after you reset the timer, and before you change the log or the commit index.',
    },
  },
};

export const CSHARP_TEXTS: { readonly [program: string]: CSharpTexts } = {
  worker,
  coordinator,
  balancer,
  client,
  raft,
};

/** The code in backticks that is not the name of an API entry. */
export const OTHER_NAMES = {
  Timeout: 'TimeoutException',
  'performance.now()': 'time.GetTimestamp()',
  'response.ok': 'response.Ok',
  'response.leader': 'response.Leader',
  '{ timeoutMs }': 'timeout',
  requestVote: 'VoteRequest',
  appendEntries: 'AppendRequest',
  'Math.random()': 'Random.Shared.Next',
  '{ term, command }': 'new LogEntry(term, command)',
  '{ term, voteGranted }': 'VoteReply(Term, VoteGranted)',
  '{ term, success }': 'AppendReply(Term, Success)',
  '{ term, prevLogIndex, entries }': 'new AppendRequest(term) { PrevLogIndex = …, Entries = … }',
};
