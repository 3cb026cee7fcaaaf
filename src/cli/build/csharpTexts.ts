import type { LevelGuide } from '../../grader/programs/servedFile.ts';

export type ApiEntry = { readonly signature: string; readonly sentence: string };

/** What differs from a program's texts in TypeScript. A name in backticks needs no override, if `api` has it. */
export type CSharpTexts = {
  /** By the TypeScript entry's name: its signature in C#, or the whole entry. */
  readonly api: { readonly [name: string]: string | ApiEntry };
  readonly levels: { readonly [level: string]: Partial<Omit<LevelGuide, 'solution'>> };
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
      'Every call takes its token as `ct`. Cancelling ends your wait, but not the request. With `(delay, time)`, it cancels itself.',
  },
  'console.log': { signature: 'Console.WriteLine(text)', sentence: 'Prints a line below the code.' },
};

const describeErrors = (sentence: string): ApiEntry => ({ signature: 'ServiceException.Code', sentence });

const worker: CSharpTexts = {
  api: {
    'queue.receive': 'queue.ReceiveAsync()',
    'queue.delete': 'queue.DeleteAsync(job)',
    'queue.release': 'queue.ReleaseAsync(job, delay?)',
    'queue.extend': 'queue.ExtendAsync(job, duration?)',
    'queue.deadLetter': 'queue.DeadLetterAsync(job, reason?)',
    'photos.resize': 'photos.ResizeAsync(job)',
    'album.save': {
      signature: 'album.SaveAsync(thumbnail, key?)',
      sentence: 'Saves it, unless the album has seen this key, which is a string.',
    },
    'job.id': 'job.Id',
    'job.deliveryCount': 'job.DeliveryCount',
    'error.name': describeErrors(
      '"ResizeFailed", "Unavailable" (an outage) or "ReceiptExpired" (the job is no longer yours). No answer in 5 s is a `TimeoutException`.',
    ),
  },
  levels: {},
};

const coordinator: CSharpTexts = {
  api: {
    'lock.acquire': 'locks.TryAcquireAsync(ttl)',
    'lock.renew': {
      signature: 'locks.RenewAsync(lease)',
      sentence: 'Restarts the lease’s time. Throws a `ServiceException` ("LeaseLost") if it has ended.',
    },
    'lock.release': 'locks.ReleaseAsync(lease)',
    'jobs.next': 'jobs.NextAsync()',
    'jobs.plan': 'jobs.PlanAsync(job)',
    'storage.write': {
      signature: 'storage.WriteAsync(plan, fencingToken?)',
      sentence:
        'Assigns the job, even a second time. Throws a `ServiceException` ("StaleToken") if storage has seen a higher fencing token.',
    },
    'lease.token': 'lease.Token',
    'error.name': describeErrors(
      '"LeaseLost" or "StaleToken". No answer in 30 s is a `TimeoutException`, and that call may have worked. If `RunAsync` throws, the process restarts in 5 s.',
    ),
  },
  levels: {
    'long-job': {
      hint: 'Renew in a second task, with a `PeriodicTimer`, about three times per lease. Start both tasks before you await either. `Task.WhenAny` tells you when one has ended.',
    },
    'bad-day': {
      hint: 'Once a renewal fails or your deadline passes, cancel both loops, await them, and acquire again. `Task.WhenAll` alone waits for the other loop, even after one has thrown. Never reuse an old plan.',
    },
  },
};

const balancer: CSharpTexts = {
  api: {
    'requests.next': 'requests.NextAsync()',
    'requests.reject': 'requests.RejectAsync(request)',
    'http.send': 'http.SendAsync(worker, request, timeout?)',
    'error.name': describeErrors(
      '"ServerError": the job or connection failed. No answer, by default in 10 s, is a `TimeoutException`, and the worker keeps the job.',
    ),
  },
  levels: {
    spread: {
      hint: 'Use the workers in turn. Write `_ = HandleAsync(request)`, without `await`, so that the loop takes the next request at once. Keep its `catch`: nothing else sees that task’s exceptions.',
    },
    'broken-worker': {
      brief:
        'One worker fails every job at once, and `http.SendAsync` throws a `ServiceException`. The client hears nothing of it, so you must retry or reject.',
    },
  },
};

const client: CSharpTexts = {
  api: {
    'app.next': {
      signature: 'app.NextAsync()',
      sentence:
        'Waits for your app’s next request, with its `Id` and `Kind`. It repeats an unanswered one only after a restart.',
    },
    'app.reply': 'app.ReplyAsync(request, value)',
    'cluster.send': {
      signature: 'cluster.SendAsync(server, request, …)',
      sentence:
        'Returns a response with `Ok` and `Value` once committed. In a refusal, `Ok` is false, and `Leader` is the leader that this server knows, or null.',
    },
    'options.timeoutMs': {
      signature: 'TimeSpan? timeout',
      sentence: 'How long `cluster.SendAsync` waits: by default 30 s. A commit takes 0.4 s.',
    },
    'options.key': 'string? key',
    'options.consistent': 'bool consistent',
    'request.id': 'request.Id',
    'request.kind': 'request.Kind',
    'error.name': describeErrors(
      '"LeaderChanged" if the leader steps down. No answer is a `TimeoutException`. Either way, the request may or may not take effect. If `RunAsync` throws, the process restarts in 5 s.',
    ),
  },
  levels: {},
};

export const CSHARP_TEXTS: { readonly [program: string]: CSharpTexts } = { worker, coordinator, balancer, client };

/** The code in backticks that is not the name of an API entry. */
export const OTHER_NAMES = {
  Timeout: 'TimeoutException',
  'performance.now()': 'time.GetTimestamp()',
  'response.ok': 'response.Ok',
  'response.leader': 'response.Leader',
  '{ timeoutMs }': 'timeout',
};
